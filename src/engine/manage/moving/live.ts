/** Storage migration: the files of a running virtual machine move to another LUN, without downtime (R-1382). */
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import { clusterRolesOf } from '../../../domain/roles/settings.ts';
import { can } from '../../../domain/versions.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { resourcesOf, setState } from '../../cluster/resource.ts';
import { versionOn } from '../../hardware/version.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { numberOf } from '../../kernel/world.ts';

type Machine = ReadWorld['vms'][string];

export const movesRunning = (world: ReadWorld, vm: Machine, { from, to }: { from: HostId; to: HostId }) =>
  from === to && isActive(vm.phase) && !vm.esx && can(versionOn(world, from), 'liveStorageMigration');

export const storageLimit = (world: ReadWorld, host: HostId): number => {
  const { cluster } = world.hosts[host];
  return clusterRolesOf(cluster === null ? { os: versionOn(world, host) } : world.clusters[cluster])
    .storageMigrations;
};

/** In the order of their jobs. */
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
    if (move!.stage === 'queued') ctx.after(0, 'vmm.moveGoesOn', { vm: id }, { class: 8, cause });
};

/** It got new resources with its new disk, and has been running all the time. */
export const keepOnline = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { group } = ctx.world.vms[id];
  for (const resource of group === null ? [] : resourcesOf(ctx.world, ctx.world.groups[group]))
    if (resource.vm === id) setState(ctx, resource.id, 'Online', cause).wanted = true;
};
