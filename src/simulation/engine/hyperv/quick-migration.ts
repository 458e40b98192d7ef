/**
 * Quick migration: save, change owner, restore. The group and the VM perform the steps; the migration record only
 * tracks them.
 */
import type { CauseId, HostId, JobId, MigrationId, VmId } from '../../domain/ids.ts';
import type { Migration, Vm } from '../../domain/records/virtual-machines.ts';
import { beginOffline } from '../cluster/groups/group.ts';
import { vmsOf } from '../cluster/resources/resource.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { noteEnded } from '../kernel/ended.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { ownerJitter, transferJitter } from '../kernel/random.ts';
import type { World } from '../kernel/world.ts';
import { newMigration } from '../records/virtual-machines.ts';
import { predictMigrations, vmsMovingWith } from './migration-forecast.ts';
import { UNDRAWN } from './saved-state.ts';

const draw = (ctx: Ctx, vm: VmId): Migration['drawn'] =>
  ctx.world.timing.jitter && ctx.world.timing.profile === 'calibrated'
    ? {
        save: transferJitter(ctx.draw('saveJitter', vm)),
        owner: ownerJitter(ctx.draw('ownerJitter', vm)),
        restore: transferJitter(ctx.draw('restoreJitter', vm)),
      }
    : { ...UNDRAWN };

/**
 * Begins a quick migration whose preconditions the caller has checked. Machines that share a LUN with this one move too
 * (rule R-83).
 */
export const beginMigration = (ctx: Ctx, id: VmId, to: HostId, job: JobId, cause: CauseId): MigrationId => {
  const { group: groupId, lastHost: from, name } = ctx.world.vms[id];
  const all = vmsMovingWith(ctx.world, id);
  const drawn = all.map((vm) => draw(ctx, vm));
  const idle = predictMigrations(ctx.world, all, from, to);
  const shown = ctx.world.jobs[job].forecast?.parts;
  const records = all.map((vm, i) =>
    newMigrationRecord(ctx, {
      vm,
      group: groupId!,
      job,
      from,
      to,
      live: null,
      drawn: drawn[i],
      predicted: i === 0 && shown !== undefined ? { ...shown } : idle[i],
    }),
  );
  const group = ctx.edit('groups', groupId!);
  group.pace = drawn[0].owner;
  group.cameFrom = group.owner;
  const eventId = ctx.emit(
    'migrationStarted',
    { vm: id, host: to, migration: records[0] },
    { data: { from: ctx.world.hosts[from].name }, cause },
  );
  for (let i = 1; i < all.length; i += 1)
    ctx.emit(
      'migrationGoesAlong',
      { vm: all[i], host: to, migration: records[i] },
      { data: { with: name }, cause: eventId },
    );
  beginOffline(ctx, groupId!, ctx.world.hosts[to].node!, 'quickMigration', eventId);
  return records[0];
};

export const newMigrationRecord = (
  ctx: Ctx,
  of: Pick<Migration, 'vm' | 'group' | 'job' | 'from' | 'to' | 'drawn' | 'predicted' | 'live'>,
): MigrationId => {
  const id: MigrationId = `migration:${ctx.newNumber('migration')}`;
  ctx.add(
    'migrations',
    newMigration({
      id,
      vm: of.vm,
      group: of.group,
      job: of.job,
      from: of.from,
      to: of.to,
      live: of.live,
      drawn: of.drawn,
      predicted: of.predicted,
      startedAt: ctx.world.now,
      phase: { kind: of.live === null ? 'saving' : 'preparing', since: ctx.world.now },
    }),
  );
  ctx.edit('vms', of.vm).migration = id;
  return id;
};

/** Rule: advances or ends a quick migration after an event of its VM or group. */
export const updateMigration: Rule = (ctx, ids) => {
  const vms = ids.vm ? [ids.vm] : ids.group ? vmsOf(ctx.world, ids.group) : [];
  for (const id of vms) advanceMigration(ctx, ctx.world.vms[id] as Vm);
};

const advanceMigration = (ctx: Ctx, vm: Vm): void => {
  if (vm.migration === null) return;
  if (ctx.world.migrations[vm.migration].live) return;
  const migration = ctx.edit('migrations', vm.migration);
  const { now } = ctx.world;
  switch (triggeringEvent(ctx).kind) {
    case 'vmSaved':
      migration.phase = { kind: 'changingOwner', since: now };
      migration.savedAt = now;
      return;
    case 'vmRestoring':
      if (migration.restoringAt === null) migration.restoringAt = now;
      migration.phase = { kind: 'restoring', since: now };
      return;
    case 'vmRestored':
      return vm.lastHost === migration.to
        ? complete(ctx, migration)
        : failElsewhere(ctx, migration, vm.lastHost);
    case 'vmDied':
      return fail(ctx, migration, whyDied(ctx, migration.from));
    case 'vmWorkerCrashed':
      return fail(ctx, migration, 'its worker process crashed');
    case 'vmVolumeLost':
      return fail(ctx, migration, 'its host can no longer reach the volume with its files');
    case 'vmTerminated':
      return fail(ctx, migration, 'the virtual machine was forced to stop');
    case 'vmStateKept':
      return fail(ctx, migration, 'the target failed while the state was being restored');
    case 'groupTakenOver':
      return fail(
        ctx,
        migration,
        ctx.world.hosts[migration.to]?.power.kind === 'on'
          ? 'its owner node failed during the move'
          : 'the target failed',
      );
    case 'groupNotStarted':
      return fail(ctx, migration, 'its group is not set to start automatically');
    default:
      return fail(ctx, migration, 'no node could start the virtual machine');
  }
};

/** Names the host only if the host itself failed. */
const whyDied = (ctx: Ctx, from: HostId): string =>
  ctx.world.hosts[from].power.kind === 'on'
    ? `the virtual machine went down while its state was being saved (${triggeringEvent(ctx).data!.how})`
    : 'its host failed while the state was being saved';

/** Rule: the cluster is down, so all its quick migrations fail. */
export const migrationsStop: Rule<'cluster'> = (ctx, ids) => {
  for (const group of ctx.world.clusters[ids.cluster].groups)
    for (const vm of vmsOf(ctx.world, group)) {
      const { migration } = ctx.world.vms[vm];
      if (migration !== null && !ctx.world.migrations[migration].live)
        fail(ctx, ctx.edit('migrations', migration), 'the cluster went down');
    }
};

export const endRecord = (ctx: Ctx, migration: Migration): void => {
  migration.endedAt = ctx.world.now;
  ctx.edit('vms', migration.vm).migration = null;
  noteEnded(ctx, 'migrations', (ctx.world as World).endedMigrations, migration.id);
};

const complete = (ctx: Ctx, migration: Migration): void => {
  migration.phase = { kind: 'completed', at: ctx.world.now };
  endRecord(ctx, migration);
  const seconds = Math.round((ctx.world.now - migration.startedAt) / 100) / 10;
  ctx.emit(
    'migrationCompleted',
    { vm: migration.vm, host: migration.to, migration: migration.id },
    { data: { seconds } },
  );
};

/**
 * Fails a migration whose machine was restored on another node than the target. If the target was lost, that loss is
 * given as the cause, rather than the later restore.
 */
const failElsewhere = (ctx: Ctx, migration: Migration, on: HostId): void => {
  const { name } = ctx.world.hosts[migration.to];
  const lostBy = stopCauseOf(ctx, migration.to);
  const why =
    lostBy === null
      ? `${name} could not accept the virtual machine, so it`
      : `${name} was no longer available, so the virtual machine`;
  fail(ctx, migration, `${why} was restored on ${ctx.world.hosts[on].name}`, lostBy ?? ctx.cause);
};

/** Returns the event that took a host's node out of its cluster, or null while the node is active. */
const stopCauseOf = ({ world }: Ctx, host: HostId): CauseId | null => {
  const { power, node } = world.hosts[host];
  if (power.kind === 'off') return power.because;
  const phase = node === null ? null : world.nodes[node].phase;
  return phase?.kind === 'stopped' ? phase.because : null;
};

const fail = (ctx: Ctx, migration: Migration, reason: string, cause: CauseId = ctx.cause): void => {
  const eventId = ctx.emit(
    'migrationFailed',
    { vm: migration.vm, host: migration.to, migration: migration.id },
    { data: { reason }, cause },
  );
  migration.phase = { kind: 'failed', at: ctx.world.now, because: eventId };
  endRecord(ctx, migration);
};
