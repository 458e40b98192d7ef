/** How a volume is reached on the nodes: by a drive letter, by a folder on another clustered disk, or by its GUID path. */
import type { LunId } from '../ids.ts';

/** A and B are floppy drives, C is the system and D the DVD drive of every node. */
export const LETTERS = 'EFGHIJKLMNOPQRSTUVWXYZ'.split('') as [string, ...string[]];
/** The limit for each cluster, since a letter must be free on every node. One letter is kept for the witness. */
export const MAX_DRIVE_LETTERS = LETTERS.length - 1;

/** The path of a new LUN. With neither field, it is its GUID path. */
export type PathChoice = {
  /** The LUN gets the next free letter. */
  driveLetter?: boolean | undefined;
  mountedUnder?: LunId | undefined;
};

type Volume = { name: string; letter: string | null; mountedUnder: string | null };

/** Returns the path for display. `root` is the disk that the volume is mounted under. */
export const volumePath = ({ letter, name }: Pick<Volume, 'letter' | 'name'>, root: string | null): string =>
  letter !== null ? `${letter}:` : root === null ? 'GUID path' : `${root}\\${name}`;

type Above = (lun: string) => string | null | undefined;

/** Returns the disk at the top of a chain of mount points. `of` returns the disk that another is mounted under. */
export const rootDiskOf = (lun: string, of: Above): string => {
  const seen = new Set<string>();
  let at = lun;
  for (let next = of(at); next && !seen.has(at); next = of(at)) {
    seen.add(at);
    at = next;
  }
  return at;
};

/** Returns a `rootDiskOf` with a cache, which follows each chain only once. */
export const rootFinder = (of: Above): ((lun: string) => string) => {
  const roots = new Map<string, string>();
  return (lun) => {
    const way = new Set<string>();
    let at = lun;
    for (let next = of(at); next && !roots.has(at) && !way.has(at); next = of(at)) {
      way.add(at);
      at = next;
    }
    const root = roots.get(at) ?? at;
    for (const disk of way) roots.set(disk, root);
    return root;
  };
};
