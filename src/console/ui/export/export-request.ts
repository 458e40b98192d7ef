/** Describes a pending export: how to build it as it is, and without real names and entered money. */
import { amountMask } from '../../../lib/format/amount-mask.ts';
import { renamer, type Rename, type Replacement } from '../../../lib/format/renamer.ts';
import type { ExportKind } from './exports.ts';
import { currentExportSource } from './export-source.ts';

/**
 * The exported file, text or printout. `print` is applied to the texts and links of the printed page, which `draw` first
 * puts into the document if it is not there.
 */
export type ExportContent = (
  | { file: Blob; title: string; extension?: string }
  | { text: string }
  | { print: Rename; draw?: () => Promise<void> }
) & {
  /** A warning that the user must see before exporting. */
  warning?: string | undefined;
};

export type NeutralExportContent = ExportContent & { names: readonly Replacement[] };

export type ExportRequest = {
  kind: ExportKind;
  /** Whether the export is made from data with real names or entered money. */
  isReal: boolean;
  /** The export goes back to the sender of these names, so neutral names are offered, but not selected. */
  isReply?: boolean;
  /** Describes any content beyond what its `kind` normally contains. */
  also?: string | undefined;
  real: () => ExportContent | Promise<ExportContent>;
  /** Missing if the content cannot be read, so that no name can be replaced. */
  neutral?: () => Promise<NeutralExportContent>;
};

const unchanged: Rename = (text) => text;

/** Creates a request for an export that consists of texts. `pack` must pass each text through `rename`. */
export const textExportRequest = (
  kind: ExportKind,
  pack: (rename: Rename, isNeutral: boolean) => ExportContent | Promise<ExportContent>,
  source = currentExportSource,
  renamerOf = renamer,
): ExportRequest => ({
  kind,
  isReal: source.isReal(),
  real: () => pack(unchanged, false),
  neutral: async () => {
    const { names, others, currencies = [] } = await source.table();
    const [rename, mask] = [renamerOf([...names, ...others]), amountMask(currencies)];
    return { ...(await pack((text) => mask(rename(text)), true)), names };
  },
});
