/** Derives what the disks of a picture show at the store's current time. */
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { pictureLunRowOf, type LunRow } from '../../view-models/picture/luns.ts';
import { tileAppearance } from '../../view-models/picture/tile-appearance.ts';
import { transferOf } from '../../view-models/picture/transfers.ts';
import { isRecovering } from './node-rows.ts';
import type { DiskPlace } from './places.ts';

export type DiskRow = LunRow & {
  host: HostId | null;
  vms: VmId[];
  /** The fraction of a virtual machine's memory that is on the disk. */
  saved: number;
  /** Memory passes through the disk, and nothing is wrong with it. One that `moves` with its machine stands apart from the others of its host. */
  transfer: 'moves' | 'stays' | null;
  /** The texts of its label, the longest first. */
  captions: string[];
};

const savedShare = (vm: Vm, lun: Lun, state: DatacenterState): number =>
  vm.luns[0] === lun.id ? (transferOf(vm, state)?.inLun ?? Number(vm.phase.kind === 'saved')) : 0;

const captionsOf = (lun: Lun, row: LunRow, vms: readonly Vm[]): string[] => {
  if (row.isForward || lun.blank || row.state === 'failed') return [`${lun.name}: ${row.brief}`, lun.name];
  const names = vms.map(({ name }) => name).join(' + ');
  return lun.kind === 'plain' && vms.length > 1 ? [`${lun.name}: ${names}`, lun.name] : [lun.name];
};

/** Returns no row for the witness disk, which is drawn on the quiet line. */
export const diskRowOf = ({ id, host, resource, move }: DiskPlace, state: DatacenterState): DiskRow[] => {
  const { tables } = state;
  const lun = tables.luns.get(id);
  if (!lun || lun.witness) return [];
  const row = pictureLunRowOf(lun, resource && tables.resources.get(resource), tables);
  const vms = lun.vms.flatMap((vm) => tables.vms.get(vm) ?? []);
  const moves = (vm: Vm) =>
    (vm.migration !== null && lun.kind === 'plain' && transferOf(vm, state)?.way !== 'live') ||
    (row.tone === 'idle' && tileAppearance(vm, state).tone === 'busy') ||
    isRecovering(vm, move, state);
  const isMoving = (row.tone === 'ok' || row.tone === 'idle') && vms.some(moves);
  const passing = vms
    .map((vm) => transferOf(vm, state))
    .find((one) => one?.way === 'quick' && one.lun === id);
  return [
    {
      ...row,
      ...(isMoving && { tone: 'busy', state: 'moving' }),
      host,
      transfer:
        passing && row.tone !== 'error' && row.tone !== 'warning'
          ? passing.movesDisk
            ? 'moves'
            : 'stays'
          : null,
      captions: captionsOf(lun, row, vms),
      vms: lun.vms,
      saved: Math.max(0, ...vms.map((vm) => savedShare(vm, lun, state))),
    },
  ];
};
