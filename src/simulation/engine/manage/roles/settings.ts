/** Reading and changing how a cluster moves and starts its roles. */
import type { ClusterId, GroupId } from '../../../domain/ids.ts';
import { needsItself } from '../../../domain/roles/sets.ts';
import {
  CLUSTER_ROLE_NEEDS,
  clusterRolesOf,
  LONGEST_WAIT_SECONDS,
  MAX_SIMULTANEOUS_MIGRATIONS,
  ROLE_NEEDS,
  roleSettingsIn,
  roleOf,
  type ClusterRoles,
  type Role,
  type OptionalSettings,
} from '../../../domain/roles/settings.ts';
import { CLUSTER_ROLE_TITLES, clusterRoleTexts, ROLE_TITLES } from '../../../domain/roles/labels.ts';
import { can, type Capability } from '../../../domain/versions/versions.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import { checkClusterIsUp } from '../../checks/cluster-checks.ts';
import {
  accept,
  checkInOrder,
  checkRange,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { checkVersionHas } from '../../checks/version-has.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkIn } from './checks.ts';
import { configuredIn } from './waits.ts';

const providedKeys = <K extends string>(needs: Record<K, Capability>, input: { [F in K]?: unknown }): K[] =>
  (Object.keys(needs) as K[]).filter((field) => input[field] !== undefined);

/** Returns the settings that the version of a cluster has. */
const offered = <T extends object>(
  world: ReadWorld,
  id: ClusterId,
  needs: Record<keyof T, Capability>,
  all: T,
) =>
  Object.fromEntries(
    Object.entries(all).filter(([field]) => can(world.clusters[id].os, needs[field as keyof T])),
  ) as Partial<T>;

export const presentRole = (world: ReadWorld, id: GroupId): Partial<Role> =>
  offered(world, world.groups[id].cluster, ROLE_NEEDS, copy(roleOf(world.groups[id])) as Role);

export const roleSettings = (world: ReadWorld, { cluster }: { cluster: ClusterId }) =>
  Object.hasOwn(world.clusters, cluster)
    ? offered(world, cluster, CLUSTER_ROLE_NEEDS, clusterRolesOf(world.clusters[cluster]))
    : null;

export const checkRole = (world: ReadWorld, id: GroupId, input: OptionalSettings<Role>): CheckResult => {
  const group = world.groups[id];
  const role = roleOf({ role: { ...group.role, ...roleSettingsIn(input) } });
  const others = configuredIn(world, group.cluster).filter((other) => other !== group);
  return checkInOrder(
    ...providedKeys(ROLE_NEEDS, input).map(
      (field) => () =>
        checkVersionHas(
          world.clusters[group.cluster],
          ROLE_NEEDS[field],
          field,
          `the setting "${ROLE_TITLES[field]}"`,
        ),
    ),
    () => checkRange('readyDelaySeconds', 'The delay', role.readyDelaySeconds, [0, LONGEST_WAIT_SECONDS]),
    () =>
      (input.inSet ?? input.needsSets) && needsItself(role, [role, ...others.map(roleOf)])
        ? refuse('set-needs-itself', 'needsSets', { set: role.inSet! })
        : null,
  );
};

const RANGES = {
  liveMigrations: [1, MAX_SIMULTANEOUS_MIGRATIONS],
  storageMigrations: [1, MAX_SIMULTANEOUS_MIGRATIONS],
  preferredOwnerWaitSeconds: [0, LONGEST_WAIT_SECONDS],
} as const;

export const configureRoles: CommandRule<'configureRoles'> = (ctx, { cluster: id, ...input }) => {
  const { world } = ctx;
  if (!Object.hasOwn(world.clusters, id)) return refuse('unknown-cluster', 'cluster', { id });
  const { name, roleSettings: before } = world.clusters[id];
  const present = clusterRolesOf(world.clusters[id]);
  const fields = providedKeys(CLUSTER_ROLE_NEEDS, input);
  const changed = fields.filter((field) => input[field] !== present[field]);
  const changes: Partial<ClusterRoles> = Object.fromEntries(changed.map((field) => [field, input[field]]));
  const next = { ...present, ...changes };
  const refusal = checkInOrder(
    ...fields.map(
      (field) => () =>
        checkVersionHas(
          world.clusters[id],
          CLUSTER_ROLE_NEEDS[field],
          field,
          `the setting "${CLUSTER_ROLE_TITLES[field]}"`,
        ),
    ),
    ...(Object.keys(RANGES) as (keyof typeof RANGES)[]).map(
      (field) => () => checkRange(field, CLUSTER_ROLE_TITLES[field], next[field], RANGES[field]),
    ),
    () => checkClusterIsUp(world, id, 'cluster'),
    () => (changed.length === 0 ? refuse('nothing-to-change', 'cluster', { what: name }) : null),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'configureRoles', { cluster: id });
  ctx.edit('clusters', id).roleSettings = { ...before, ...changes };
  const what = changed
    .map((field) => `${CLUSTER_ROLE_TITLES[field]}: ${clusterRoleTexts(next)[field]}`)
    .join('; ');
  const eventId = ctx.emit('rolesConfigured', { cluster: id }, { data: { what }, cause });
  writeDatabase(ctx, id, eventId);
  checkIn(ctx, id, 'queue', 0, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};
