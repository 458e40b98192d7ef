/** The system disk and the further disks of a virtual machine, each with its type. */
import { FIRST_SCSI_SLOT, createSlotAllocator } from './disk-slots.ts';
import { LARGEST } from '../versions/versions.ts';

export const DISK_TYPES = {
  fixed: 'Fixed',
  dynamic: 'Dynamic',
  differencing: 'Differencing',
  'pass-through': 'Pass-through',
} as const;
export type DiskType = keyof typeof DISK_TYPES;

/** The types of virtual hard disk that have no parent. */
export type OwnDiskType = Extract<DiskType, 'fixed' | 'dynamic'>;
export const OWN_DISK_TYPES = ['fixed', 'dynamic'] as const satisfies readonly OwnDiskType[];

/**
 * A disk in a datacenter file. The list begins with one disk per LUN of the machine (fixed, if omitted), followed by
 * additional disks.
 */
export type DiskPlan = {
  type: DiskType;
  /** Default: derived from the machine's name and the position in the list. */
  name?: string;
  /** The slot. Default: the next free one on SCSI. */
  place?: string;
  /** Only for additional disks, which need `sizeMB`. `lun` defaults to the first LUN. */
  sizeMB?: number;
  lun?: string;
  /** The initial file size; null: the default share of the disk's size. */
  usedMB?: number | null;
  growMBPerHour?: number;
  /** The LUN with the parent of a differencing disk. */
  parent?: string | null;
};

export const canGrow = (type: DiskType): boolean => type === 'dynamic' || type === 'differencing';

/** The default size of a growing file, as a share of its disk's size. */
const DEFAULT_USED_SHARE = { dynamic: 0.5, differencing: 0.1 };

type Planned = {
  generation?: 1 | 2 | undefined;
  name: string;
  diskMB: number;
  luns: readonly string[];
  disks?: readonly DiskPlan[];
};
type LaidOutDisk = {
  type: DiskType;
  lun: string;
  sizeMB: number;
  usedMB: number;
  growMBh: number;
  name?: string;
  place?: string;
};

/**
 * Returns the name and slot of each disk. The first is the system disk, whose name and slot are implied; only
 * generation 2 stores its slot.
 */
const namesAndSlots = ({ name: machine, generation }: Planned, plans: readonly DiskPlan[]) => {
  const system = generation === 2 ? { place: FIRST_SCSI_SLOT } : {};
  const next = createSlotAllocator([system, ...plans].flatMap(({ place }) => place ?? []));
  return plans.map(({ name, place }, i) =>
    i === 0 ? system : { name: name ?? `${machine}_disk_${i + 1}`, place: place ?? next() },
  );
};

/** The LUNs that a virtual machine uses as pass-through disks. They hold none of its files. */
export const passThroughLuns = <Lun>(vm: {
  readonly disks: readonly { type: DiskType; lun: Lun }[];
}): Lun[] => vm.disks.filter(({ type }) => type === 'pass-through').map(({ lun }) => lun);

/** Whether every disk states its LUN and size, so that the disks need not follow the order of the LUNs. */
export const hasListedDisks = ({ disks = [] }: Pick<Planned, 'disks'>): boolean =>
  disks.at(0)?.lun !== undefined && disks[0].sizeMB !== undefined;

/**
 * Returns the machine's LUNs that each have a disk. If it boots from a pass-through disk, the first LUN holds only the
 * configuration and is left out.
 */
export const diskLuns = ({ luns, disks = [] }: Pick<Planned, 'luns' | 'disks'>): readonly string[] =>
  disks.at(0)?.type === 'pass-through' ? luns.slice(1) : luns;

/**
 * Lays out the disks of a virtual machine. `diskMB` is split among the LUNs with a virtual hard disk, a pass-through
 * disk fills its LUN, and additional disks have their own sizes.
 */
export const layDisks = (planned: Planned, sizeOf: (lun: string) => number): LaidOutDisk[] => {
  const { diskMB, disks = [] } = planned;
  const luns = hasListedDisks(planned) ? [] : diskLuns(planned);
  const ofLuns = luns.map((_, i): DiskPlan => disks[i] ?? { type: 'fixed' });
  const files = ofLuns.filter(({ type }) => type !== 'pass-through').length;
  const plans = [...ofLuns, ...disks.slice(luns.length)];
  const names = namesAndSlots(planned, plans);
  return plans.map(({ type, usedMB, growMBPerHour, ...plan }, i) => {
    const lun = luns[i] ?? plan.lun ?? planned.luns[0];
    const where = { type, lun, ...names[i] };
    if (type === 'pass-through') return { ...where, sizeMB: sizeOf(lun), usedMB: sizeOf(lun), growMBh: 0 };
    const sizeMB = plan.sizeMB ?? Math.round(diskMB / files);
    const defaultUsedMB = type === 'fixed' ? sizeMB : Math.round(sizeMB * DEFAULT_USED_SHARE[type]);
    const grows = canGrow(type);
    return {
      ...where,
      sizeMB,
      usedMB: grows ? (usedMB ?? defaultUsedMB) : sizeMB,
      growMBh: grows ? (growMBPerHour ?? 0) : 0,
    };
  });
};

type OfDisk = { type: DiskType; sizeMB: number; usedMB: number };

/**
 * Returns the file size of a converted disk. The contents of fixed disks and parents are not simulated, so
 * `DEFAULT_USED_SHARE` of the size is assumed to be used. A differencing disk absorbs its parent.
 */
export const convertedMB = ({ type, sizeMB, usedMB }: OfDisk, to: OwnDiskType): number => {
  if (to === 'fixed') return sizeMB;
  const defaultUsedMB = Math.round(sizeMB * DEFAULT_USED_SHARE.dynamic);
  return type === 'differencing' ? Math.min(sizeMB, defaultUsedMB + usedMB) : defaultUsedMB;
};

/** Returns how much a disk's file grows immediately when the disk is expanded. */
export const expansionMB = ({ type, sizeMB }: OfDisk, to: number): number =>
  type === 'fixed' ? to - sizeMB : 0;

/** The maximum size of a .vhdx. Versions that have only .vhd allow less. */
export const LARGEST_DISK_MB = LARGEST.diskMB;

type OfMachine = {
  checkpoint: number | null;
  changesMBh: number;
};

/** The default rate at which a guest changes a disk, MiB per hour. */
export const DEFAULT_CHANGES_MB = 512;

/** Returns how fast a disk's file grows while its guest runs. After a checkpoint, every virtual hard disk grows. */
export const growthMBh = (
  { checkpoint, changesMBh }: OfMachine,
  { type, growMBh }: { type: DiskType; growMBh: number },
): number => {
  // A disk that was converted to a fixed one stops growing.
  const own = canGrow(type) ? growMBh : 0;
  return checkpoint === null || type === 'pass-through' ? own : Math.max(own, changesMBh);
};
