/** Maps volumes to the paths by which commands name them, and paths back to LUNs. */
import { guidOf } from '../text/guid.ts';
import type { LunId } from '../ids.ts';
import type { Host, Lun } from '../records/hardware.ts';
import { sharedFolder } from '../clusters/resource-names.ts';

type Volume = Pick<
  Lun,
  'id' | 'name' | 'kind' | 'letter' | 'mountedUnder' | 'cluster' | 'mountedOn' | 'volumeNumber'
>;
type Volumes = ReadonlyMap<LunId, Volume>;
/** The host on which a path is resolved; null: any host. */
type Viewer = Pick<Host, 'id' | 'cluster'> | null;

const guidPath = ({ id }: Volume): string => `\\\\?\\Volume{${guidOf(id)}}\\`;

/** Returns the root folder of a volume, with a backslash at its end. */
export const folderOfVolume = (lun: Volume, luns: Volumes): string => {
  if (lun.kind === 'csv') return `${sharedFolder(lun)}\\`;
  if (lun.kind === 'smb') return `\\\\FileServer\\${lun.name}\\`;
  if (lun.kind === 'vmfs') return `[${lun.name}]\\`;
  if (lun.letter !== null) return `${lun.letter}:\\`;
  const root = lun.mountedUnder === null ? undefined : luns.get(lun.mountedUnder);
  return root ? `${folderOfVolume(root, luns)}${lun.name}\\` : guidPath(lun);
};

const isSeenBy = (lun: Volume, host: Viewer): boolean =>
  host === null || lun.mountedOn === host.id || (lun.cluster !== null && lun.cluster === host.cluster);

/**
 * Returns the volume that holds a file or folder; undefined if there is none, or more than one. A drive letter means
 * another volume in each cluster, and the longest match wins because of mount points.
 */
export const volumeAt = (path: string, luns: Volumes, host: Viewer): LunId | undefined => {
  const wanted = `${path}\\`.toLowerCase();
  const lengthOf = (folder: string) => (wanted.startsWith(folder.toLowerCase()) ? folder.length : 0);
  const matches = [...luns.values()].map((lun) => {
    const folder = folderOfVolume(lun, luns);
    const own = isSeenBy(lun, host) || !(lun.volumeNumber || /^[D-Z]:/.test(folder)) ? lengthOf(folder) : 0;
    return { id: lun.id, length: own || (wanted.startsWith('\\\\?') ? lengthOf(guidPath(lun)) : 0) };
  });
  const longest = matches.reduce((max, { length }) => Math.max(max, length), 1);
  const found = matches.filter(({ length }) => length === longest);
  return found.length === 1 ? found[0].id : undefined;
};

/** Returns a path that leads a host to this volume: its root folder, or its GUID path if that folder would not. */
export const pathToVolume = (lun: Volume, luns: Volumes, host: Viewer): string => {
  const folder = folderOfVolume(lun, luns);
  return volumeAt(folder, luns, host) === lun.id ? folder : guidPath(lun);
};
