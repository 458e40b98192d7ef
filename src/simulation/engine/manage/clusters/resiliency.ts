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
  definedSettingsOf,
  GROUP_RESILIENCY,
  type ClusterResiliency,
  type GroupResiliency,
  type OptionalSettings,
} from '../../../domain/clusters/resiliency.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { PreviousProperties } from '../../kernel/world.ts';
import { checkInOrder, checkRange, type CheckResult } from '../../checks/command-rule.ts';
import { checkVersionHas } from '../../checks/version-has.ts';

const checkSetting = (field: string, what: string, value: unknown): CheckResult =>
  Object.hasOwn(RESILIENCY_RANGES, field) && typeof value === 'number'
    ? checkRange(field, what, value, RESILIENCY_RANGES[field as keyof typeof RESILIENCY_RANGES])
    : null;

const check = (
  world: ReadWorld,
  cluster: ClusterId,
  settings: Record<string, { property: string }>,
  input: object | undefined,
): CheckResult =>
  checkInOrder(
    ...Object.entries(input ?? {}).map(([field, value]) => () => {
      const { property } = settings[field];
      return (
        checkVersionHas(world.clusters[cluster], 'isolation', field, property) ??
        checkSetting(field, property, value)
      );
    }),
  );

export const checkClusterResiliency = (
  world: ReadWorld,
  id: ClusterId,
  input: OptionalSettings<ClusterResiliency>,
): CheckResult => check(world, id, CLUSTER_SETTINGS, definedSettingsOf(CLUSTER_RESILIENCY, input));

export const checkGroupResiliency = (
  world: ReadWorld,
  id: GroupId,
  input: OptionalSettings<GroupResiliency>,
): CheckResult =>
  check(world, world.groups[id].cluster, MACHINE_SETTINGS, definedSettingsOf(GROUP_RESILIENCY, input));

/** Returns each setting that differs, with its new value: "ResiliencyDefaultPeriod 10". */
export const resiliencyChanges = (
  world: ReadWorld,
  id: ClusterId,
  input: OptionalSettings<ClusterResiliency>,
): string[] => {
  const present = clusterResiliency(world.clusters[id]);
  return (Object.keys(present) as (keyof ClusterResiliency)[]).flatMap((field) =>
    (input[field] ?? present[field]) === present[field]
      ? []
      : `${CLUSTER_SETTINGS[field].property} ${input[field]}`,
  );
};

export const setClusterResiliency = (
  ctx: Ctx,
  id: ClusterId,
  input: OptionalSettings<ClusterResiliency>,
  cause: CauseId,
): void => {
  if (resiliencyChanges(ctx.world, id, input).length === 0) return;
  const cluster = ctx.edit('clusters', id);
  cluster.resiliency = { ...cluster.resiliency, ...definedSettingsOf(CLUSTER_RESILIENCY, input) };
  writeDatabase(ctx, id, cause);
};

/** Applies the settings, and returns their previous values. */
export const setGroupResiliency = (
  ctx: Ctx,
  id: GroupId,
  input: OptionalSettings<GroupResiliency>,
): PreviousProperties[] => {
  const changes = definedSettingsOf(GROUP_RESILIENCY, input);
  if (changes === undefined) return [];
  const group = ctx.edit('groups', id);
  const was = { resiliency: group.resiliency ?? null };
  group.resiliency = { ...group.resiliency, ...changes };
  return [{ kind: 'groups', id, was }];
};
