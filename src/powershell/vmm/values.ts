/** Converts parameter values to those of the API. */
import type { HostId, LunId } from '../../simulation/domain/ids.ts';
import { volumeAt } from '../../simulation/domain/storage/volume-paths.ts';
import type { Connection } from '../connection/connection.ts';
import { ShellError } from '../language/errors.ts';

export const BYTES_PER_MB = 1_048_576;
export const MB_PER_GB = 1_024;

/** Returns a parameter's allowed values from a table that maps settings to their PowerShell names. */
export const allowedValuesOf = (names: Record<string, string>): string[] => [
  ...new Set(Object.values(names)),
];

/** Returns the first setting with this PowerShell name. */
export const settingFor = <K extends string>(
  names: Record<K, string>,
  value: string | undefined,
): K | undefined => (Object.keys(names) as K[]).find((key) => names[key] === value);

/** Leaves out the fields whose parameter was not given. */
export const definedFields = <T extends object>(fields: T): Partial<T> =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Partial<T>;

export const isEmpty = (fields: object): boolean => Object.keys(fields).length === 0;

/**
 * Returns the LUN that holds a path, as a host sees it. This includes a disk that was formatted by hand and has no
 * owner yet.
 */
export async function findLun(c: Connection, path: string, host: HostId | null): Promise<LunId | undefined> {
  const [luns, viewer] = [await c.table('luns'), host && (await c.table('hosts')).get(host)!];
  const unowned = [...luns].filter(([, it]) => it.diskNumber && (it.cluster ?? it.reservedBy) === null);
  return volumeAt(path, luns, viewer) ?? volumeAt(path, new Map(unowned), null);
}

/** Like `findLun`, but throws if there is no such LUN. */
export async function lunAt(c: Connection, path: string, host: HostId | null): Promise<LunId> {
  const lun = await findLun(c, path, host);
  if (lun) return lun;
  const viewer = host && (await c.table('hosts')).get(host)!;
  const where = viewer ? ` of ${viewer.name}` : '';
  throw new ShellError(
    `'${path}' is not on a volume${where} for virtual machines. List the volumes with Get-VMHostVolume.`,
    {
      category: 'ObjectNotFound',
      id: 'PathNotFound',
      target: path,
    },
  );
}
