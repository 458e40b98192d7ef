/** The open datacenter as the source of exports. This is the only export module that the first view loads. */
import type { Replacement } from '../../../lib/format/renamer.ts';

/**
 * `names` covers the names of objects. `others` covers the user's remaining texts, such as addresses and descriptions.
 * Amounts in `currencies` may follow from entered money, and are left out.
 */
export type NameTable = { names: Replacement[]; others: Replacement[]; currencies?: string[] };

/** The data that an export is made from. `isReal`: it has real names or entered money. */
export type ExportSource = { isReal: () => boolean; table: () => Promise<NameTable> };

/** The source for a list that contains no datacenter data. */
export const NO_DATACENTER: ExportSource = {
  isReal: () => false,
  table: async () => ({ names: [], others: [] }),
};

/** The app fills this in at startup. */
export const currentExportSource: ExportSource = { ...NO_DATACENTER };
