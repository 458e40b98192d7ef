/** Moves without downtime: the files of a running virtual machine to another LUN (R-1382), or all of it to another host (R-1405). */
import { runningMs } from '../../../domain/connect/uptime.ts';
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import { clusterRolesOf } from '../../../domain/roles/settings.ts';
import { can, newestVersionOf } from '../../../domain/versions/versions.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { resourcesOf, setState } from '../../cluster/resources/resource.ts';
import { versionOn } from '../../hardware/version.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { numberOf } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { Transfer } from '../../../domain/machines/vm-move.ts';
import { freezeGuest, thawGuest } from '../../hyperv/guest.ts';
import { setPhase } from '../../hyperv/virtual-machine.ts';

type Machine = ReadWorld['vms'][string];

type Way = { from: HostId; to: HostId; transfer: Transfer };

/** Whether a shared-nothing live migration is possible. The target must run the same or a later version. */
const sharesNothing = (source: ClusterOs, target: ClusterOs): boolean =>
  can(source, 'sharedNothing') && newestVersionOf([{ os: source }, { os: target }]) === target;

export const movesRunning = (
  world: ReadWorld,
  { phase, esx, liveMigration }: Machine,
  { from, to, transfer }: Way,
): boolean => {
  if (esx || transfer === 'san') return false;
  const os = versionOn(world, from);
  return from === to
    ? isActive(phase) && can(os, 'liveStorageMigration')
    : phase.kind === 'running' && liveMigration !== false && sharesNothing(os, versionOn(world, to));
};

/**
 * Continues the virtual machine on the target, where its memory arrived with its files. The pause of under a second is
 * not simulated.
 */
export const continueOn = (ctx: Ctx, id: VmId, on: HostId, cause: CauseId): void => {
  const vm = ctx.edit('vms', id);
  const { phase } = vm;
  if (phase.kind === 'paused') setPhase(ctx, id, { ...phase, on }, cause);
  if (phase.kind !== 'running') return;
  // The phase begins again, but the uptime goes on.
  vm.ranMs = runningMs(vm, ctx.world.now);
  setPhase(ctx, id, { ...phase, on, since: ctx.world.now, guest: freezeGuest(ctx, phase.guest) }, cause);
  thawGuest(ctx, id, cause);
};

export const storageLimit = (world: ReadWorld, host: HostId): number => {
  const { cluster } = world.hosts[host];
  return clusterRolesOf(cluster === null ? { os: versionOn(world, host) } : world.clusters[cluster])
    .storageMigrations;
};

/** Returns the virtual machines that are moving live on a host, in job order. */
const migratingOn = (world: ReadWorld, host: HostId): Machine[] =>
  world.hosts[host].vms
    .map((id) => world.vms[id])
    .filter(({ move }) => move?.live)
    .toSorted((a, b) => numberOf(a.move!.job) - numberOf(b.move!.job));

export const hasItsTurn = (world: ReadWorld, id: VmId): boolean => {
  const { from } = world.vms[id].move!;
  return migratingOn(world, from).findIndex((vm) => vm.id === id) < storageLimit(world, from);
};

export const wakeQueued = (ctx: Ctx, host: HostId, cause: CauseId): void => {
  for (const { id, move } of migratingOn(ctx.world, host))
    if (move!.stage === 'queued')
      ctx.after(0, 'vmm.moveGoesOn', { vm: id }, { class: PRIORITY.action, cause });
};

/** Sets the new resources of a virtual machine that kept running directly to Online. */
export const keepOnline = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { group } = ctx.world.vms[id];
  for (const resource of group === null ? [] : resourcesOf(ctx.world, ctx.world.groups[group]))
    if (resource.vm === id) setState(ctx, resource.id, 'Online', cause).wanted = true;
};
