import type { CauseId, HostId } from '../../domain/ids.ts';
import type { HostEnd } from '../../domain/records/hardware.ts';
import { SECOND } from '../../domain/units.ts';
import { noteActivity } from '../kernel/activity-log.ts';
import { timingOf } from '../kernel/timing.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { mount, unmount } from './lun.ts';
import { reachesLun } from './lun-access.ts';
import { updateSharesOn } from './witness-share.ts';
import { endTemporarySessions } from './iscsi.ts';
import { finishSetup, rollBackSetup } from './setup.ts';

/** The pause between a shutdown and the next boot, so that the consequences of the host being off happen first. */
const RESET_MS = SECOND;

/** Clears a host's running state and unmounts its LUNs. Reservations outlive their holder. */
const goDark = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  const host = ctx.edit('hosts', id);
  host.timer = null;
  host.goingDown = null;
  host.pathStallUntil = null;
  for (const lun of host.mounted.slice()) unmount(ctx, lun);
  endTemporarySessions(ctx, id, cause);
};

/** Must be called before the power state of a host changes, or may change. */
const logPower = (ctx: Ctx, id: HostId): void =>
  noteActivity(ctx.world as World, id, null, ctx.world.hosts[id].power.kind === 'off' ? 'none' : 'working');

/** Both power supplies fail at once: memory is lost and volumes are unmounted. */
export const losePower = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  const because = ctx.emit('hostPowerLost', { host: id }, { cause });
  rollBackSetup(ctx, id, because);
  goDark(ctx, id, because);
  logPower(ctx, id);
  ctx.edit('hosts', id).power = { kind: 'off', since: ctx.world.now, because };
  updateSharesOn(ctx, id, because);
};

/** The operating system stops with an error, writes a dump unless `dumpMs` is 0, and restarts automatically. */
export const crashHost = (
  ctx: Ctx,
  id: HostId,
  { code, why, dumpMs }: { code: string; why: string; dumpMs: number },
  cause: CauseId,
): void => {
  const eventId = ctx.emit('hostStopError', { host: id }, { data: { code, why }, cause });
  rollBackSetup(ctx, id, eventId);
  goDark(ctx, id, eventId);
  if (dumpMs === 0) return boot(ctx, id, 'stopError', ctx.world.now, eventId);
  const host = ctx.edit('hosts', id);
  const until = ctx.world.now + dumpMs + timingOf(ctx.world).hostBoot[host.install];
  host.power = { kind: 'booting', since: ctx.world.now, until, after: 'stopError' };
  updateSharesOn(ctx, id, eventId);
  ctx.after(
    dumpMs,
    'hardware.dumpWritten',
    { host: id },
    { class: PRIORITY.fault, owner: { kind: 'hosts', id }, cause: eventId },
  );
};

/** Turns a host off after its operating system has ended, as described by `eventId`. */
export const turnOffHost = (ctx: Ctx, id: HostId, eventId: CauseId): void => {
  const restarts = ctx.world.hosts[id].goingDown?.restart === true;
  goDark(ctx, id, eventId);
  logPower(ctx, id);
  ctx.edit('hosts', id).power = { kind: 'off', since: ctx.world.now, because: eventId };
  updateSharesOn(ctx, id, eventId);
  if (restarts)
    ctx.after(
      RESET_MS,
      'hardware.restartGoesOn',
      { host: id },
      { class: PRIORITY.fault, owner: { kind: 'hosts', id }, cause: eventId },
    );
};

/** Rule: boots a restarting host after its shutdown, unless it was turned on or lost power meanwhile. */
export const continueRestart: Rule<'host'> = (ctx, ids) => {
  if (ctx.world.hosts[ids.host].power.kind === 'off')
    boot(ctx, ids.host, 'shutdown', ctx.world.now, ctx.emit('hostReboots', { host: ids.host }));
};

/** An administrator turns the host on again. */
export const turnOnHost = (ctx: Ctx, id: HostId, cause: CauseId): void =>
  boot(ctx, id, 'shutdown', ctx.world.now, ctx.emit('hostTurnedOn', { host: id }, { cause }));

/** Rule: boots the host once its memory dump is written to the system disk. */
export const dumpWritten: Rule<'host'> = (ctx, ids) => {
  const { power } = ctx.world.hosts[ids.host];
  if (power.kind === 'booting')
    boot(ctx, ids.host, 'stopError', power.since, ctx.emit('hostRestarts', { host: ids.host }));
};

/** Power is back: POST, boot, services. */
export const powerOn = (ctx: Ctx, id: HostId, cause: CauseId): void =>
  boot(ctx, id, 'powerLoss', ctx.world.now, ctx.emit('hostPoweredOn', { host: id }, { cause }));

const boot = (ctx: Ctx, id: HostId, after: HostEnd, since: number, cause: CauseId): void => {
  const host = ctx.edit('hosts', id);
  const ms = timingOf(ctx.world).hostBoot[host.install] + (host.upgrade?.ms ?? 0);
  logPower(ctx, id);
  host.power = { kind: 'booting', since, until: ctx.world.now + ms, after };
  updateSharesOn(ctx, id, cause);
  ctx.after(
    ms,
    'hardware.bootEnds',
    { host: id },
    { class: PRIORITY.fault, owner: { kind: 'hosts', id }, cause },
  );
};

/**
 * Rule: the parent partition is up and mounts its own volumes. Anything that starts automatically subscribes to the
 * event.
 */
export const bootEnds: Rule<'host'> = (ctx, ids) => {
  const { power } = ctx.world.hosts[ids.host];
  ctx.edit('hosts', ids.host).power = { kind: 'on', since: ctx.world.now };
  finishSetup(ctx, ids.host);
  // Clustered disks wait for the cluster service; the host mounts only its own LUNs.
  for (const lun of allOf(ctx.world.luns))
    if (lun.cluster === null && lun.reservedBy === ids.host && reachesLun(ctx.world, ids.host, lun))
      mount(ctx, lun.id, ids.host);
  const clean = power.kind === 'booting' && power.after === 'shutdown';
  updateSharesOn(ctx, ids.host, ctx.emit(clean ? 'hostStarted' : 'hostBooted', { host: ids.host }));
  if (power.kind === 'booting' && power.after === 'stopError')
    ctx.emit('stopErrorReported', { host: ids.host });
};

/** Sets whether this host has different updates than the others. Running workloads are not affected. */
export const setUpdateDifference = (ctx: Ctx, id: HostId, differs: boolean, cause: CauseId): void => {
  ctx.edit('hosts', id).otherUpdates = differs;
  if (differs) ctx.emit('updatesDiffer', { host: id }, { cause });
};
