/** Building blocks of actions: running checks in sequence, refusing, and accepting with a new job. */
import { jobLabel, type JobKind } from '../../domain/actions/job-labels.ts';
import type { ClusterId, HostId, Ids } from '../../domain/ids.ts';
import type { Refusal, RefusalCode } from '../../domain/refusals.ts';
import { lunOfVolume } from '../../domain/storage/lun-sharing.ts';
import type { Args, CommandName, Reply } from '../../protocol/commands.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { openJob, type JobSubject } from '../vmm/job.ts';
import { noteStop } from './stops.ts';

export type CheckResult = Refusal | null;
export type CommandRule<N extends CommandName> = (ctx: Ctx, args: Args<N>) => Reply<N>;
export type CommandRules = { readonly [N in CommandName]: CommandRule<N> };

export const refuse = (because: RefusalCode, field: string, facts: Refusal['facts']): Refusal => ({
  ok: false,
  because,
  field,
  facts,
});

/** Returns the first refusal of several checks. Later checks may rely on the earlier ones having passed. */
export const checkInOrder = (...checks: (() => CheckResult)[]): CheckResult => {
  for (const check of checks) {
    const refusal = check();
    if (refusal) return refusal;
  }
  return null;
};

export const checkRange = (
  field: string,
  what: string,
  value: number,
  [least, most]: readonly [number, number],
): CheckResult =>
  Number.isInteger(value) && value >= least && value <= most
    ? null
    : refuse('amount-out-of-range', field, { what, value, least, most });

export const checkKnownHost = (world: ReadWorld, host: HostId, field: string): CheckResult =>
  Object.hasOwn(world.hosts, host) ? null : refuse('unknown-host', field, { id: host });

export const checkKnownCluster = (world: ReadWorld, cluster: ClusterId): CheckResult =>
  Object.hasOwn(world.clusters, cluster) ? null : refuse('unknown-cluster', 'cluster', { id: cluster });

export const checkAtField = (field: string, refusal: CheckResult): CheckResult =>
  refusal && { ...refusal, field };

const nameOf = (world: ReadWorld, { vm, group, guestCluster, host, cluster, lun }: JobSubject): string => {
  if (vm !== undefined) return world.vms[vm].name;
  if (group !== undefined) return world.groups[group].name;
  if (guestCluster !== undefined) return world.guestClusters[guestCluster].name;
  if (host !== undefined) return world.hosts[host].name;
  return cluster !== undefined ? world.clusters[cluster].name : world.luns[lun!].name;
};

const subjectOf = (world: ReadWorld, on: JobSubject): string =>
  (on.subject ?? nameOf(world, on)) + (on.target === undefined ? '' : ` to ${world.hosts[on.target].name}`);

/** A shared volume has a group of its own, but an administrator does not think of it as a service or application. */
const ON_VOLUME: Partial<Record<JobKind, string>> = {
  onlineGroup: 'Bring shared volume online',
  offlineGroup: 'Take shared volume offline',
  moveGroup: 'Move shared volume',
};

/** Emits the event that an action was accepted, and opens its job. */
export const accept = (
  ctx: Ctx,
  kind: JobKind,
  on: JobSubject,
  /** Replaces the name of the job's subject in the event. */
  subject?: string,
) => {
  const ids: Ids = { vm: on.vm, group: on.group, guestCluster: on.guestCluster, host: on.host ?? on.target };
  if (on.cluster) ids.cluster = on.cluster;
  if (on.lun) ids.lun = on.lun;
  const name = subject ?? subjectOf(ctx.world, on);
  const volume = on.group && lunOfVolume(name);
  const command = volume && ON_VOLUME[kind];
  const data = command ? { command, subject: volume } : { command: jobLabel(kind), subject: name };
  const cause = ctx.emit('ordered', ids, { data });
  noteStop(ctx, kind, on);
  return { cause, job: openJob(ctx, kind, on, cause) };
};
