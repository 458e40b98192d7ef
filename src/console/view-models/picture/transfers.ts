/**
 * Where the memory of a moving virtual machine is. A quick migration writes it down into the LUN, hands the LUN over, and
 * reads it up into the other host. A live migration copies it across the network, and the source keeps all of it.
 */
import type { ArrayId, HostId, LunId, NetworkId, VmId } from '../../../simulation/domain/ids.ts';
import type { Migration, Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { activityOf, type Activity } from '../../store/selectors/vms/vm-activity.ts';
import { hostOfNode, whereIs } from './moves.ts';

/** The fractions of the machine's memory in each location, from 0 to 1. */
type Shares = { inSource: number; inLun: number; inTarget: number };
type Step = Shares & { step: 'down' | 'handover' | 'up' | 'across'; text: string };

/** `from` and `to` are the same host while a virtual machine is only saved or restored. */
export type MemoryTransfer = Step & {
  vm: VmId;
  way: 'quick' | 'live';
  from: HostId;
  to: HostId;
  lun: LunId;
  lunName: string;
  /** Other machines have their files on the LUN, too. */
  isLunShared: boolean;
  array: ArrayId;
  /** The LUN changes hosts with the machine. A shared volume stays where it is. */
  movesDisk: boolean;
  /** The rate at which the memory flows now. */
  rateMBs: number;
  /** The network of a live migration; null if the datacenter has none for it. */
  network: NetworkId | null;
};

const rateIn = (activity: Activity): number => ('rateMBs' in activity && activity.rateMBs) || 0;

/** Returns a rate as the end of a label, or nothing while no memory flows. */
export const rateText = (rateMBs: number): string => (rateMBs ? `, ${Math.round(rateMBs)} MB/s` : '');

const liveStep = (activity: Activity): Step => {
  const common = { step: 'across', inSource: 1, inLun: 0 } as const;
  if (activity.kind === 'preparing') return { ...common, inTarget: 0, text: 'Reserving memory' };
  if (activity.kind !== 'copying') return { ...common, inTarget: 1, text: 'Switching' };
  const inTarget = activity.round > 1 ? 1 : activity.fraction;
  return { ...common, inTarget, text: `Memory, round ${activity.round}${rateText(rateIn(activity))}` };
};

const quickStep = (activity: Activity): Step => {
  const rate = rateText(rateIn(activity));
  if (activity.kind === 'saving') {
    const { fraction } = activity;
    return {
      step: 'down',
      inSource: 1 - fraction,
      inLun: fraction,
      inTarget: 0,
      text: `Memory to disk${rate}`,
    };
  }
  if (activity.kind !== 'restoring')
    return { step: 'handover', inSource: 0, inLun: 1, inTarget: 0, text: 'Disk changes owner' };
  const { fraction } = activity;
  return {
    step: 'up',
    inSource: 0,
    inLun: 1 - fraction,
    inTarget: fraction,
    text: `Memory from disk${rate}`,
  };
};

/** Returns the machine's own migration, or that of another machine on the same LUN, which takes it along. */
export const migrationOf = (vm: Vm, { migrations, luns, vms }: Tables): Migration | undefined => {
  const lun = luns.get(vm.luns[0]);
  const along = vm.migration === null && lun?.kind === 'plain' ? lun.vms : [];
  const id = vm.migration ?? along.map((other) => vms.get(other)?.migration).find(Boolean);
  const migration = id ? migrations.get(id) : undefined;
  return migration?.endedAt === null && (migration.vm === vm.id || !migration.live) ? migration : undefined;
};

/** Returns the host that the cluster is moving the machine's group to, without a migration. */
const targetOf = ({ group }: Vm, tables: Tables): HostId | null => {
  const work = group && tables.groups.get(group)?.work;
  return work && 'to' in work ? hostOfNode(tables, work.to) : null;
};

/** Returns null for a virtual machine whose memory is not being transferred. */
export const transferOf = (vm: Vm, { tables, at }: DatacenterState): MemoryTransfer | null => {
  const { kind } = vm.phase;
  const isOnDisk = kind === 'saving' || kind === 'saved' || kind === 'restoring';
  if ((!isOnDisk && vm.migration === null) || vm.move !== null) return null;
  const migration = migrationOf(vm, tables);
  const target = migration?.to ?? targetOf(vm, tables);
  if (!migration?.live && (!isOnDisk || (kind === 'saved' && target === null))) return null;
  const activity = activityOf(vm, tables, at);
  const here = whereIs(vm, tables);
  const lun = tables.luns.get(vm.luns[0])!;
  return {
    ...(migration?.live ? liveStep(activity) : quickStep(activity)),
    vm: vm.id,
    way: migration?.live ? 'live' : 'quick',
    from: migration?.from ?? (kind === 'saved' ? vm.lastHost : here),
    to: target ?? here,
    lun: lun.id,
    lunName: lun.name,
    isLunShared: lun.vms.length > 1,
    array: lun.array,
    movesDisk: lun.kind === 'plain' && !migration?.live,
    rateMBs: rateIn(activity),
    network: migration?.live?.network ?? null,
  };
};
