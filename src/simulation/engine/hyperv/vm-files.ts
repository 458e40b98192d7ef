/**
 * Shared helpers for a virtual machine's files: its checkpoint tree, the space they take, and which host can work on
 * them.
 */
import type { CauseId, FlowId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { Checkpoint, Vm, VmDisk } from '../../domain/records/virtual-machines.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import type { Ctx, DeepReadonly, ReadWorld } from '../kernel/context.ts';
import { endFlow, startFlow, type FlowStart } from '../kernel/flows.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { streamRate, transferPath } from '../hardware/links.ts';
import { isStalled } from '../hardware/lun-access.ts';
import { accessOf } from '../hardware/shared-volume.ts';
import { settleGrowth } from './disk-growth.ts';
import { homeLun } from './virtual-machine.ts';
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import { versionOn } from '../hardware/version.ts';

type Tree = DeepReadonly<Pick<Vm, 'checkpoints' | 'checkpoint'>>;

/** Counts the children of a checkpoint: other checkpoints, and the machine's current state. */
export const branches = ({ checkpoints, checkpoint }: Tree, number: number): number =>
  checkpoints.filter(({ parent }) => parent === number).length + Number(checkpoint === number);

export const checkpointNamed = (vm: Tree, name: string) =>
  vm.checkpoints.find((it) => it.name === name && !it.deleted);

/**
 * Returns the host that manages a machine's files: the host that runs it, else the owner of its group, or for an
 * unclustered machine its last host.
 */
export const owningHostOf = (world: ReadWorld, id: VmId): HostId | null => {
  const { phase, group, lastHost } = world.vms[id];
  if (group === null) return vmHost(phase) ?? lastHost;
  const { owner } = world.groups[group];
  return vmHost(phase) ?? (owner === null ? null : world.nodes[owner].host);
};

/** The version of Windows Server that decides what can be done with a virtual machine. */
export const versionOf = (world: ReadWorld, id: VmId): ClusterOs =>
  versionOn(world, owningHostOf(world, id) ?? world.vms[id].lastHost);

/** Returns the first of the LUNs that a host cannot access, or null. */
export const lunOutOfReach = (world: ReadWorld, luns: readonly LunId[], host: HostId): LunId | null =>
  luns.find((lun) => {
    const { kind, mountedOn, frozen } = world.luns[lun];
    if (kind === 'plain') return mountedOn !== host || frozen?.removed === true;
    return (accessOf(world.luns[lun], host)?.how ?? 'lost') === 'lost';
  }) ?? null;

export const canWork = (world: ReadWorld, id: VmId, host: HostId): boolean => {
  const { power, vmms } = world.hosts[host];
  return power.kind === 'on' && vmms === 'running' && lunOutOfReach(world, world.vms[id].luns, host) === null;
};

/**
 * Applies a change to a machine's files. Disk growth is recorded before it, and the growth rates are recalculated after
 * it.
 */
export const changeFiles = (ctx: Ctx, id: VmId, cause: CauseId, change: (vm: Vm) => void): void => {
  const { luns } = ctx.world.vms[id];
  for (const lun of luns) settleGrowth(ctx, lun);
  const vm = ctx.edit('vms', id);
  change(vm);
  for (const lun of luns) {
    if (vm.checkpoint !== null)
      ctx.edit('luns', lun).growth ??= { rateMBh: 0, at: ctx.world.now, nextAt: null };
    settleGrowth(ctx, lun);
    ctx.after(0, 'hyperv.watchSpace', { lun }, { class: PRIORITY.vm, cause });
  }
};

/** Adds each disk's amount to the used space of its LUN, or subtracts it with `sign` -1. */
export const occupySpace = (
  ctx: Ctx,
  disks: readonly Pick<VmDisk, 'lun'>[],
  amounts: readonly number[],
  sign: 1 | -1,
): void => {
  disks.forEach(({ lun }, i) => {
    if (amounts[i] > 0) ctx.edit('luns', lun).usedMB += sign * amounts[i];
  });
};

/** Starts a flow that writes files over a host's path to the LUN. */
export const writeFiles = (ctx: Ctx, work: Omit<FlowStart, 'links' | 'cap' | 'stalled'>): FlowId => {
  const lun = ctx.world.luns[work.lun];
  return startFlow(ctx, {
    ...work,
    links: transferPath(ctx.world, work.host, lun, 'write'),
    cap: streamRate(ctx.world, work.host),
    stalled: isStalled(ctx.world, work.host, lun),
  });
};

export const dropMemory = (ctx: Ctx, vm: Vm, checkpoint: Checkpoint): void => {
  if (checkpoint.memory === null) return;
  ctx.edit('luns', homeLun(vm)).usedMB -= checkpoint.memory.ramMB;
  checkpoint.memory = null;
};

/** Removes deleted checkpoints that have no children, and frees their files. */
export const prune = (ctx: Ctx, vm: Vm): void => {
  const gone = vm.checkpoints.find((it) => it.deleted && branches(vm, it.number) === 0);
  if (gone === undefined) return;
  occupySpace(ctx, vm.disks, gone.files, -1);
  vm.checkpoints = vm.checkpoints.filter((it) => it !== gone);
  prune(ctx, vm);
};

/** Abandons the work in progress on a machine's files, and frees the space that it reserved. */
export const dropWork = (ctx: Ctx, id: VmId): void => {
  const vm = ctx.edit('vms', id);
  if (vm.fileWork === null) return;
  const { flow, extra } = vm.fileWork;
  if (flow in ctx.world.flows) endFlow(ctx, flow);
  occupySpace(ctx, vm.fileWork.kind === 'create' ? [vm.fileWork.adds] : vm.disks, extra, -1);
  vm.fileWork = null;
};
