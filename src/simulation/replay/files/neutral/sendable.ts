/** A datacenter with neutral names, as the bytes of its file and of its link. */
import type { Scenario } from '../../../domain/scenario.ts';
import type { Saved } from '../../../protocol/saved.ts';
import { writeBytes } from '../file-bytes.ts';
import { linkText } from '../link-text.ts';
import { savedFile } from '../to-saved-file.ts';
import type { SavedHistory } from './renamed-design.ts';
import { withoutNames, type WithoutNames } from './without-names.ts';

export type Sendable = Pick<WithoutNames, 'isSame' | 'names'> & {
  /** What the file is named after. */
  title: string;
  file: Blob;
  /** The hash of the link; null if it would be too long. */
  hash: string | null;
};

export const sendable = async (file: Scenario, original: Saved, whole?: SavedHistory): Promise<Sendable> => {
  const { scenario, past, isSame, names } = withoutNames(file, original, whole);
  const { branches: _, ...current } = past;
  return {
    isSame,
    names,
    title: scenario.name,
    file: await writeBytes(savedFile(scenario, past)),
    hash: await linkText(await writeBytes(savedFile(scenario, { ...current, state: null }))),
  };
};
