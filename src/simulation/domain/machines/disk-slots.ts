/**
 * The slots for disks in a virtual machine: two IDE channels with two slots each, and four SCSI controllers with 64.
 * Generation 1 boots only from IDE, and generation 2 has only SCSI. Source: Dell, Solutions Guide for Microsoft
 * Hyper-V, "Disk Interface Summary".
 */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { Vm, VmDisk, VmPhase } from '../records/virtual-machines.ts';
import { can } from '../versions/versions.ts';

const slotsOn = (bus: string, channels: number, slots: number): string[] =>
  Array.from({ length: channels * slots }, (_, i) => `${bus} ${Math.floor(i / slots)}:${i % slots}`);

const SYSTEM_SLOT = 'IDE 0:0';
export const DVD_SLOT = 'IDE 1:0';

const IDE_SLOTS = slotsOn('IDE', 2, 2);
/** A machine has all four controllers from the start, so the ban on adding one while it runs is not simulated. */
const SCSI_SLOTS = slotsOn('SCSI', 4, 64);

/** The maximum number of disks: every slot except that of the DVD drive. */
export const MAX_DISKS = IDE_SLOTS.length + SCSI_SLOTS.length - 1;

const isScsi = (slot: string): boolean => slot.startsWith('SCSI');
export const isDiskSlot = (slot: string): boolean => IDE_SLOTS.includes(slot) || SCSI_SLOTS.includes(slot);

/** The slot of the system disk in generation 2. */
export const FIRST_SCSI_SLOT = SCSI_SLOTS[0];

export const hasDiskSlot = ({ generation }: { generation?: number | undefined }, slot: string): boolean =>
  generation !== 2 || isScsi(slot);

type Disks = {
  generation?: number | undefined;
  name: string;
  disks: readonly Pick<VmDisk, 'name' | 'place'>[];
};

export const diskSlotOf = ({ place }: Pick<VmDisk, 'place'>): string => place ?? SYSTEM_SLOT;
/** Returns a disk's file name, without the extension. */
export const diskName = ({ name }: Pick<Vm, 'name'>, disk: Pick<VmDisk, 'name'>): string => disk.name ?? name;

/** Ignores case, as Windows does for file names. */
export const diskNamed = <D extends Pick<VmDisk, 'name'>>(
  vm: { name: string; disks: readonly D[] },
  name: string,
): D | undefined => vm.disks.find((disk) => diskName(vm, disk).toLowerCase() === name.toLowerCase());

/** Returns the name of the device in a slot, or undefined if it is free. */
export const slotOccupant = (vm: Disks, slot: string): string | undefined => {
  if (slot === DVD_SLOT) return 'its DVD drive';
  const disk = vm.disks.find((it) => diskSlotOf(it) === slot);
  return disk && diskName(vm, disk);
};

/**
 * Returns the free slots in the console's order. SCSI comes first, because it is faster and takes disks while the
 * machine runs.
 */
export const freeDiskSlots = (vm: Disks): string[] =>
  [...SCSI_SLOTS, ...IDE_SLOTS].filter(
    (slot) => hasDiskSlot(vm, slot) && slotOccupant(vm, slot) === undefined,
  );

/** Returns the first free SCSI slot, or the last slot if all are taken. */
export const nextDiskSlot = (taken: readonly string[]): string =>
  SCSI_SLOTS.find((slot) => !taken.includes(slot)) ?? SCSI_SLOTS.at(-1)!;

/** Returns a function that allocates slots like `nextDiskSlot`, without rescanning them each time. */
export const createSlotAllocator = (taken: Iterable<string>): (() => string) => {
  const used = new Set(taken);
  let next = 0;
  return () => {
    while (used.has(SCSI_SLOTS[next])) next += 1;
    const slot = SCSI_SLOTS[next] ?? SCSI_SLOTS.at(-1)!;
    used.add(slot);
    return slot;
  };
};

type Machine = { phase: { kind: VmPhase['kind'] }; integrationServices: boolean };

/**
 * Returns why a disk cannot be attached or detached, or null. Hot-plugging needs 2008 R2 or later and SCSI, whose
 * synthetic controllers need the integration components.
 */
export const plugObstacle = ({ phase, integrationServices }: Machine, os: ClusterOs, slot: string) => {
  if (phase.kind === 'off') return null;
  if (phase.kind !== 'running') return 'disk-in-use';
  if (!can(os, 'hotPlug')) return 'disk-needs-off';
  if (!isScsi(slot)) return 'disk-needs-scsi';
  return integrationServices ? null : 'disk-needs-components';
};

/**
 * Returns why a disk cannot be expanded, or null. From 2012 R2, every virtual hard disk counts as a VHDX, which can
 * grow online on SCSI (R-1402).
 */
export const expansionObstacle = (vm: Machine, os: ClusterOs, slot: string) =>
  vm.phase.kind === 'off' || can(os, 'liveExpansion') ? plugObstacle(vm, os, slot) : 'disk-in-use';

/** Returns the values for the refusal to change the disks of a virtual machine with checkpoints. */
export const checkpointRefusalValues = (vm: string, count: number, os: ClusterOs) => ({
  vm,
  count,
  wait: can(os, 'liveMerge') ? 'wait' : `leave ${vm} off`,
});
