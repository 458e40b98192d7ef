/** The GUIDs by which Windows identifies objects. The simulation stores none, so they are derived from the ids. */
import { FNV_START, fold, mix } from './text-hash.ts';

/** Returns the GUID of an id, in lower case. It looks like a random one, and is the same in every run. */
export const guidOf = (id: string): string => {
  const digits = [0, 1, 2, 3]
    .map((part) =>
      mix(fold(id, FNV_START + part))
        .toString(16)
        .padStart(8, '0'),
    )
    .join('');
  return digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-8$4-');
};
