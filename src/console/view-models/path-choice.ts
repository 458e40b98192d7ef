/** The choices for the path of a new LUN, which the dialogs for LUNs and for virtual machines both offer. */
import type { PathChoice } from '../../simulation/domain/storage/drive-letters.ts';
import type { LunId } from '../../simulation/domain/ids.ts';
import type { Lun } from '../../simulation/domain/records/hardware.ts';
import { useAll } from '../store/hooks.tsx';

export const pathKey = ({ driveLetter, mountedUnder }: PathChoice): string =>
  mountedUnder ?? (driveLetter ? 'letter' : 'guid');

export const pathChoiceOf = (key: string): PathChoice => {
  if (key === 'guid') return {};
  return key === 'letter' ? { driveLetter: true } : { mountedUnder: key as LunId };
};

export const pathHint = ({ driveLetter, mountedUnder }: PathChoice): string => {
  if (mountedUnder)
    return 'A mount point needs no drive letter, but its virtual machine moves and fails over together with the one on that disk.';
  return driveLetter
    ? 'A cluster has only 21 drive letters.'
    : 'A GUID path is hard to read, but never runs out.';
};

/** `isNear` says which disks of highly available virtual machines are offered for a mount point. */
export const usePathOptions = (isNear: (lun: Lun) => boolean): (readonly [key: string, text: string])[] => [
  ['guid', 'GUID path'],
  ['letter', 'Next free drive letter'],
  ...useAll('luns')
    .filter(
      (lun) => lun.kind === 'plain' && lun.cluster && lun.vms.length > 0 && !lun.passThrough && isNear(lun),
    )
    .map(({ id, name, letter }) => [id, `Mount point on ${name}${letter ? ` (${letter}:)` : ''}`] as const),
];
