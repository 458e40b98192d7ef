/** The automatic start action: a host starts the unclustered virtual machines that are set to start with it. */
import type { HostId, VmId } from '../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { powerUp } from './boot.ts';
import { lunOutOfReach } from './vm-files.ts';

/** Whether a machine's automatic start action applies at its host's next boot. */
export const isSetToStart = ({
  startsWithHost,
  startsIfRunning,
  wasRunning,
}: ReadWorld['vms'][string]): boolean => startsWithHost || (startsIfRunning && wasRunning);

const startsOn = (world: ReadWorld, id: VmId, host: HostId): boolean => {
  const { group, lastHost, luns, loss } = world.vms[id];
  const isOwn = group === null && lastHost === host && lunOutOfReach(world, luns, host) === null;
  return isOwn && !loss && isSetToStart(world.vms[id]);
};

const start = (ctx: Ctx, id: VmId, host: HostId): void => {
  if (ctx.world.vms[id].wasRunning) ctx.edit('vms', id).wasRunning = false;
  powerUp(ctx, id, host, ctx.cause);
};

/** Rule: a host has booted and mounted its own LUNs. */
export const startWithHost: Rule<'host'> = (ctx, ids) => {
  const host = ids.host;
  const { esx, mounted } = ctx.world.hosts[host];
  const datastores = esx && allOf(ctx.world.luns).flatMap(({ id, kind }) => (kind === 'vmfs' ? id : []));
  for (const lun of datastores ?? mounted)
    for (const id of ctx.world.luns[lun].vms) startAsSet(ctx, id, host);
};

export const startAsSet = (ctx: Ctx, id: VmId, host: HostId): void => {
  if (!startsOn(ctx.world, id, host)) return;
  const { startDelayMs } = ctx.world.vms[id];
  if (startDelayMs === 0) return start(ctx, id, host);
  ctx.after(
    startDelayMs,
    'hyperv.startAfterDelay',
    { vm: id, host },
    { class: PRIORITY.vm, owner: { kind: 'vms', id } },
  );
};

/** Rule: the start delay has passed, and the virtual machine has not been started meanwhile. */
export const startAfterDelay: Rule<'host' | 'vm'> = (ctx, { vm, host }) => {
  if (ctx.world.hosts[host].goingDown === null && startsOn(ctx.world, vm, host)) start(ctx, vm, host);
};
