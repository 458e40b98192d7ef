/** The settings for isolation, quarantine and lost storage, which the actions for heartbeats and for groups change (R-1359). */
import type { CauseId, ClusterId, GroupId } from '../../../domain/ids.ts';
import {
  CLUSTER_SETTINGS,
  MACHINE_SETTINGS,
  RESILIENCY_RANGES,
} from '../../../domain/clusters/resiliency-settings.ts';
import {
  CLUSTER_RESILIENCY,
  clusterResiliency,
  givenOf,
  GROUP_RESILIENCY,
  type ClusterResiliency,
  type GroupResiliency,
  type Some,
} from '../../../domain/clusters/resiliency.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { Before } from '../../kernel/world.ts';
import { firstOf, refuse, type Check } from '../../checks/order.ts';
import { versionHas } from '../../checks/version-has.ts';

const inRange = (field: string, what: string, value: unknown): Check => {
  if (!Object.hasOwn(RESILIENCY_RANGES, field) || typeof value !== 'number') return null;
  const [least, most] = RESILIENCY_RANGES[field as keyof typeof RESILIENCY_RANGES];
  return Number.isInteger(value) && value >= least && value <= most
    ? null
    : refuse('amount-out-of-range', field, { what, value, least, most });
};

const check = (
  world: ReadWorld,
  cluster: ClusterId,
  settings: Record<string, { property: string }>,
  given: object | undefined,
): Check =>
  firstOf(
    ...Object.entries(given ?? {}).map(([field, value]) => () => {
      const { property } = settings[field];
      return (
        versionHas(world.clusters[cluster], 'isolation', field, property) ?? inRange(field, property, value)
      );
    }),
  );

export const checkClusterResiliency = (
  world: ReadWorld,
  id: ClusterId,
  given: Some<ClusterResiliency>,
): Check => check(world, id, CLUSTER_SETTINGS, givenOf(CLUSTER_RESILIENCY, given));

export const checkGroupResiliency = (world: ReadWorld, id: GroupId, given: Some<GroupResiliency>): Check =>
  check(world, world.groups[id].cluster, MACHINE_SETTINGS, givenOf(GROUP_RESILIENCY, given));

/** Returns each setting that differs, with its new value: "ResiliencyDefaultPeriod 10". */
export const resiliencyChanges = (
  world: ReadWorld,
  id: ClusterId,
  given: Some<ClusterResiliency>,
): string[] => {
  const present = clusterResiliency(world.clusters[id]);
  return (Object.keys(present) as (keyof ClusterResiliency)[]).flatMap((field) =>
    (given[field] ?? present[field]) === present[field]
      ? []
      : `${CLUSTER_SETTINGS[field].property} ${given[field]}`,
  );
};

export const setClusterResiliency = (
  ctx: Ctx,
  id: ClusterId,
  given: Some<ClusterResiliency>,
  cause: CauseId,
): void => {
  if (resiliencyChanges(ctx.world, id, given).length === 0) return;
  const cluster = ctx.edit('clusters', id);
  cluster.resiliency = { ...cluster.resiliency, ...givenOf(CLUSTER_RESILIENCY, given) };
  writeDatabase(ctx, id, cause);
};

/** Returns what was there before. */
export const setGroupResiliency = (ctx: Ctx, id: GroupId, given: Some<GroupResiliency>): Before[] => {
  const changes = givenOf(GROUP_RESILIENCY, given);
  if (changes === undefined) return [];
  const group = ctx.edit('groups', id);
  const was = { resiliency: group.resiliency ?? null };
  group.resiliency = { ...group.resiliency, ...changes };
  return [{ kind: 'groups', id, was }];
};
