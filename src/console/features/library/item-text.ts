/** Short descriptions of library items. */
import { appLabel, GUESTS } from '../../../simulation/domain/machines/guests.ts';
import type {
  HardwareProfile,
  LibraryDisk,
  LibraryItem,
} from '../../../simulation/domain/records/library.ts';
import { DISK_TYPES } from '../../../simulation/domain/machines/virtual-disks.ts';
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';

export const hardwareText = ({ ramMB, vcpus, highlyAvailable }: HardwareProfile): string =>
  `${formatMB(ramMB)}, ${formatQuantity(vcpus, 'processor')}${highlyAvailable ? ', highly available' : ''}`;

export const diskText = ({ type, sizeMB, usedMB }: LibraryDisk): string =>
  `${DISK_TYPES[type]}, ${formatMB(sizeMB)}${type === 'dynamic' ? `, of which ${formatMB(usedMB)} is used` : ''}`;

/** Describes what a virtual machine gets from a template or a disk. */
export const itemContentText = ({ system, filesMB }: LibraryItem): string => {
  const { guest, app } = system!;
  return `${GUESTS[guest].label}${app === 'none' ? '' : `, ${appLabel({ app, guest })}`}; ${formatMB(filesMB)} to copy.`;
};
