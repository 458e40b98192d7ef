/**
 * Shuts a host down: its cluster service leaves, unclustered machines stop by their offline action, and then it powers
 * off.
 */
import type { CauseId, HostId, VmId } from '../../domain/ids.ts';
import { beginLeave } from '../cluster/membership/leave.ts';
import { turnOffHost } from '../hardware/host.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { noteRunning, shutDownAsSet, turnOff, turnOffInstead } from './power.ts';
import { abandonRestore, startSave } from './saved-state.ts';
import { activeOn } from './virtual-machine.ts';

/** Begins a host's shutdown, which takes as long as it needs, up to the operating system's grace period. */
export const beginShutdown = (ctx: Ctx, id: HostId, restart: boolean, cause: CauseId): void => {
  const host = ctx.edit('hosts', id);
  const until = ctx.world.now + host.shutdownGraceMs;
  host.goingDown = { since: ctx.world.now, until, ...(restart && { restart }) };
  const eventId = ctx.emit('hostShuttingDown', { host: id }, { cause });
  ctx.after(
    host.shutdownGraceMs,
    'hyperv.graceEnds',
    { host: id },
    { class: PRIORITY.fault, cause: eventId },
  );
  if (host.node !== null && ctx.world.nodes[host.node].phase.kind !== 'stopped')
    if (ctx.world.nodes[host.node].leaving === null) beginLeave(ctx, host.node, eventId);
};

/** Rule: a host begins to shut down, and stops its unclustered virtual machines. */
export const hostShutsDown: Rule<'host'> = (ctx, ids) => {
  noteRunning(ctx, ids.host);
  for (const id of activeOn(ctx, ids.host)) if (ctx.world.vms[id].group === null) stopHere(ctx, id);
  endIfEmpty(ctx, ids.host);
};

const stopHere = (ctx: Ctx, id: VmId): void => {
  const { phase, offlineAction, integration } = ctx.world.vms[id];
  if (phase.kind === 'starting') return turnOff(ctx, id, ctx.cause);
  if (phase.kind === 'restoring')
    return abandonRestore(ctx, id, ctx.emit('vmStateKept', { vm: id, host: phase.on }), true);
  if (phase.kind !== 'running' && phase.kind !== 'paused') return;
  if (offlineAction === 'save') return startSave(ctx, id, ctx.cause);
  if (offlineAction === 'turnOff') return turnOff(ctx, id, ctx.cause);
  const listens = phase.kind === 'running' && integration.shutdown;
  (listens ? shutDownAsSet : turnOffInstead)(ctx, id, ctx.cause);
};

/** Rule: stops a machine on a leaving node, when the cluster has its group elsewhere (rule R-35). */
export const stopStray: Rule<'vm'> = (ctx, ids) => stopHere(ctx, ids.vm);

/** Rule: a virtual machine has stopped, which may complete its host's shutdown. */
export const hostEmpties: Rule = (ctx, ids) => {
  const host = ids.host ?? ctx.world.vms[ids.vm!].lastHost;
  if (ctx.world.hosts[host].goingDown !== null) endIfEmpty(ctx, host);
};

/** Rule: the cluster service has stopped, which may complete the host's shutdown. */
export const continueShutdown: Rule<'host'> = (ctx, ids) => {
  if (ctx.world.hosts[ids.host].goingDown !== null) endIfEmpty(ctx, ids.host);
};

const endIfEmpty = (ctx: Ctx, id: HostId): void => {
  const { node, vms, power } = ctx.world.hosts[id];
  const serves = node !== null && ctx.world.nodes[node].phase.kind !== 'stopped';
  if (power.kind === 'on' && !serves && vms.length === 0)
    turnOffHost(ctx, id, ctx.emit('hostShutDown', { host: id }));
};

/** Rule: the grace period ends. Machines that still run are lost as in a crash. */
export const graceEnds: Rule<'host'> = (ctx, ids) => {
  const { goingDown } = ctx.world.hosts[ids.host];
  if (goingDown?.until === ctx.world.now)
    turnOffHost(ctx, ids.host, ctx.emit('hostForcedOff', { host: ids.host }));
};
