/** The actions that configure groups and resources. Changes are written to the cluster database and apply immediately. */
import { GROUP_RESILIENCY, groupResiliency } from '../../../domain/clusters/resiliency.ts';
import { checkGroupResiliency, setGroupResiliency } from './resiliency.ts';
import { OFFLINE_ACTIONS, type GroupSettings } from '../../../domain/clusters/group-settings.ts';
import type { CauseId, GroupId, HostId, NodeId, ResourceId } from '../../../domain/ids.ts';
import { policiesOf, policiesSet, policyProblems } from '../../../domain/clusters/policies.ts';
import type { Group } from '../../../domain/records/groups.ts';
import { ROLE_FIELDS, roleSettingsIn, roleOf } from '../../../domain/roles/settings.ts';
import { ROLE_CHANGE_TEXTS } from '../../../domain/roles/labels.ts';
import type { Args } from '../../../protocol/commands.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import { trimToBudget, trimToThreshold } from '../../cluster/groups/failover-budget.ts';
import { retryPeriodOf } from '../../cluster/storage/volume-retry.ts';
import { armRetry } from '../../cluster/resources/failure.ts';
import { placeStranded } from '../../cluster/groups/group.ts';
import { rescheduleHealthCheck } from '../../cluster/resources/health.ts';
import { captureProperties } from '../../cluster/quorum/unsynced-changes.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { PreviousProperties } from '../../kernel/world.ts';
import { checkRole } from '../roles/settings.ts';
import { advanceJob } from '../../vmm/job.ts';
import { checkClusterIsUp, checkGroupExists } from '../../checks/cluster-checks.ts';
import {
  accept,
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { machinesOfGroup } from './settings.ts';

const checkOfVms = (world: ReadWorld, id: GroupId, field: string): CheckResult =>
  world.groups[id].kind === 'vm' ? null : refuse('not-a-vm-group', field, { group: world.groups[id].name });

/** Checks that the hosts are nodes of the group's cluster, each listed once. */
const checkNodes = (
  world: ReadWorld,
  id: GroupId,
  hosts: readonly HostId[] | null | undefined,
  field: string,
): CheckResult => {
  const { cluster } = world.groups[id];
  const checks = (hosts ?? []).map((host, i) => (): CheckResult => {
    const unknown = checkKnownHost(world, host, field);
    if (unknown !== null) return unknown;
    const { name, cluster: of } = world.hosts[host];
    if (of !== cluster)
      return refuse('target-not-in-cluster', field, { host: name, cluster: world.clusters[cluster].name });
    return hosts!.indexOf(host) === i ? null : refuse('owner-twice', field, { host: name });
  });
  return checkInOrder(...checks);
};

const nodesFor = (world: ReadWorld, hosts: readonly HostId[]): NodeId[] =>
  hosts.map((host) => world.hosts[host].node!);

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

// ------------------------------------------------------------------------------------------------ groups

const yes = (value: boolean): string => (value ? 'on' : 'off');
const listed = (names: readonly string[]): string => names.join(', ') || 'none';

const CHANGE_TEXTS: {
  [K in keyof GroupSettings]-?: (value: Exclude<GroupSettings[K], undefined>, world: ReadWorld) => string;
} = {
  ...ROLE_CHANGE_TEXTS,
  preferredOwners: (hosts, world) => `preferred owners: ${listed(hosts.map((it) => world.hosts[it].name))}`,
  antiAffinity: (names) => `anti-affinity class: ${listed(names)}`,
  autoFailback: (value) => `failback: ${yes(value)}`,
  failbackWindow: (value) =>
    value === null ? 'failback window: any time' : `failback window: ${value.start}:00 to ${value.end}:00`,
  failoverThreshold: (value) => `failover threshold: ${value ?? 'one less than the number of nodes'}`,
  failoverPeriodMs: (value) => `failover period: ${value / 1_000} s`,
  persistent: (value) => `persistent mode: ${yes(value)}`,
  autoStart: (value) => `auto start: ${yes(value)}`,
  resiliencyPeriodSeconds: (value) =>
    `resiliency period: ${value === null ? 'that of the cluster' : `${value} s`}`,
  criticalErrorAction: (value) => `if storage is lost: ${value === 'pause' ? 'pause' : 'turn off'}`,
  criticalErrorMinutes: (value) => `wait for storage: ${value} min`,
  offlineAction: (value) => `offline action: ${OFFLINE_ACTIONS[value]}`,
};

/** Returns only the settings that differ from the current ones. */
const changed = (world: ReadWorld, id: GroupId, settings: Partial<GroupSettings>): Partial<GroupSettings> => {
  const group = { ...world.groups[id], ...groupResiliency(world.groups[id]), ...roleOf(world.groups[id]) };
  const differs = (name: keyof GroupSettings): boolean => {
    if (name === 'offlineAction')
      return machinesOfGroup(world, id).some((vm) => world.vms[vm].offlineAction !== settings.offlineAction);
    if (name !== 'preferredOwners') return !isSame(group[name], settings[name]);
    return !isSame(group.preferredOwners, nodesFor(world, settings.preferredOwners!));
  };
  const names = (Object.keys(CHANGE_TEXTS) as (keyof GroupSettings)[]).filter(
    (name) => settings[name] !== undefined && differs(name),
  );
  return Object.fromEntries(names.map((name) => [name, settings[name]]));
};

const sentence = (world: ReadWorld, settings: Partial<GroupSettings>): string =>
  (Object.keys(settings) as (keyof GroupSettings)[])
    .map((name) =>
      (CHANGE_TEXTS[name] as (value: unknown, world: ReadWorld) => string)(settings[name], world),
    )
    .join('; ');

export const configureGroup: CommandRule<'configureGroup'> = (ctx, { group: id, ...input }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkGroupExists(world, id),
    () => checkOfVms(world, id, 'group'),
    () => checkClusterIsUp(world, world.groups[id].cluster, 'group'),
    () => checkNodes(world, id, input.preferredOwners, 'preferredOwners'),
    () => checkGroupResiliency(world, id, input),
    () => checkRole(world, id, input),
    () =>
      Object.keys(changed(world, id, input)).length === 0
        ? refuse('nothing-to-change', 'group', { what: world.groups[id].name })
        : null,
  );
  if (refusal) return refusal;
  const settings = changed(world, id, input);
  const { cause, job } = accept(ctx, 'configureGroup', {}, world.groups[id].name);
  const what = sentence(world, settings);
  const eventId = ctx.emit('groupConfigured', { group: id }, { data: { what }, cause });
  const { name, cluster } = world.groups[id];
  writeDatabase(ctx, cluster, eventId, {
    what: `${name} (${what})`,
    before: writeWithRole(ctx, id, settings),
  });
  // The failback window or the preferred owner may have changed, so failback is rescheduled.
  ctx.edit('groups', id).failbackAt = null;
  awaitWindow(ctx, ctx.world.groups[id], eventId);
  advanceJob(ctx, job, 'groupConfigured', eventId);
  return { ok: true, value: { job } };
};

/**
 * Like `write`, but stores the settings of later versions together in `role`, so that a group without any has no such
 * field.
 */
const writeWithRole = (ctx: Ctx, id: GroupId, settings: Partial<GroupSettings>): PreviousProperties[] => {
  const others = Object.entries(settings).filter(([name]) => !(ROLE_FIELDS as string[]).includes(name));
  const before = write(ctx, id, Object.fromEntries(others));
  const role = roleSettingsIn(settings);
  if (role === undefined) return before;
  const group = ctx.edit('groups', id);
  const was = { role: group.role ?? {} };
  group.role = { ...was.role, ...role };
  return [...before, { kind: 'groups', id, was }];
};

/** Applies the settings, and returns their previous values. */
const write = (ctx: Ctx, id: GroupId, settings: Partial<GroupSettings>): PreviousProperties[] => {
  const { preferredOwners, offlineAction } = settings;
  const vms = offlineAction === undefined ? [] : machinesOfGroup(ctx.world, id);
  const names = Object.keys(settings).filter(
    (name) => name !== 'offlineAction' && !(name in GROUP_RESILIENCY),
  ) as (keyof Group)[];
  const before = [
    captureProperties(ctx.world, 'groups', id, names),
    ...setGroupResiliency(ctx, id, settings),
    ...vms.map((vm) => captureProperties(ctx.world, 'vms', vm, ['offlineAction'])),
  ];
  const group: Group = ctx.edit('groups', id);
  for (const name of names) Object.assign(group, { [name]: settings[name as keyof GroupSettings] });
  if (preferredOwners !== undefined) group.preferredOwners = nodesFor(ctx.world, preferredOwners);
  for (const vm of vms) ctx.edit('vms', vm).offlineAction = offlineAction!;
  trimToBudget(ctx, id);
  return before;
};

// ------------------------------------------------------------------------------------------------ resources

type ResourceArgs = Omit<Args<'configureResource'>, 'resource'>;

const checkRange = (world: ReadWorld, id: ResourceId, { policies }: ResourceArgs): CheckResult => {
  const [wrong] = policyProblems(policies ?? {}, world.resources[id].policies);
  if (wrong === undefined) return null;
  const { field, value, min, max } = wrong;
  return refuse('amount-out-of-range', `policies.${field}`, { what: field, value, least: min, most: max });
};

/** The owner must remain a possible owner of a resource that is running or coming Online (I-14). */
const checkOwnerStays = (world: ReadWorld, id: ResourceId, { possibleOwners }: ResourceArgs): CheckResult => {
  if (possibleOwners === undefined || possibleOwners === null) return null;
  const { name, state, group } = world.resources[id];
  if (possibleOwners.length === 0) return refuse('no-possible-owner', 'possibleOwners', { resource: name });
  const { owner, work } = world.groups[group];
  const rests = (state === 'Offline' || state === 'Failed') && work.kind !== 'comingOnline';
  if (owner === null || rests || nodesFor(world, possibleOwners).includes(owner)) return null;
  const details = { resource: name, state, host: world.nodes[owner].name, group: world.groups[group].name };
  return refuse('owner-must-stay-possible', 'possibleOwners', details);
};

/** Returns the possible owners in node order, so that equal sets compare equal. */
const ownersOf = (world: ReadWorld, id: ResourceId, { possibleOwners }: ResourceArgs): NodeId[] | null => {
  if (possibleOwners === undefined) return world.resources[id].possibleOwners as NodeId[] | null;
  if (possibleOwners === null) return null;
  const nodes = nodesFor(world, possibleOwners);
  return world.clusters[world.groups[world.resources[id].group].cluster].nodes.filter((it) =>
    nodes.includes(it),
  );
};

/** Schedules a retry for a resource that its previous policies left Failed permanently. */
const retryAfterAll = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const resource = ctx.world.resources[id];
  const { restartAction } = policiesOf(resource);
  const waits = resource.retryAt !== null || resource.timer !== null || restartAction === 0;
  if (resource.state === 'Failed' && !waits && ctx.world.groups[resource.group].work.kind === 'none')
    armRetry(ctx, resource.group, retryPeriodOf(ctx.world, resource), cause);
};

export const configureResource: CommandRule<'configureResource'> = (ctx, { resource: id, ...input }) => {
  const { world } = ctx;
  const policies = () => policiesSet({ ...world.resources[id].policies, ...input.policies });
  const refusal = checkInOrder(
    () => (Object.hasOwn(world.resources, id) ? null : refuse('unknown-resource', 'resource', { id })),
    () => checkOfVms(world, world.resources[id].group, 'resource'),
    () => checkClusterIsUp(world, world.groups[world.resources[id].group].cluster, 'resource'),
    () => checkNodes(world, world.resources[id].group, input.possibleOwners, 'possibleOwners'),
    () => checkOwnerStays(world, id, input),
    () => checkRange(world, id, input),
    () =>
      isSame(policies(), world.resources[id].policies) &&
      isSame(ownersOf(world, id, input), world.resources[id].possibleOwners)
        ? refuse('nothing-to-change', 'resource', { what: world.resources[id].name })
        : null,
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'configureResource', {}, world.resources[id].name);
  const eventId = ctx.emit(
    'resourceConfigured',
    { resource: id, group: world.resources[id].group },
    { cause },
  );
  const before = [captureProperties(world, 'resources', id, ['policies', 'possibleOwners'])];
  const resource = ctx.edit('resources', id);
  if (input.policies?.separateMonitor !== undefined) delete resource.isSeparatedByCluster;
  resource.policies = policies();
  resource.possibleOwners = ownersOf(world, id, input);
  trimToThreshold(ctx, id);
  const { cluster } = world.groups[resource.group];
  writeDatabase(ctx, cluster, eventId, { what: `policies or possible owners of ${resource.name}`, before });
  rescheduleHealthCheck(ctx, id);
  // A node may have become eligible for a stranded group (rule R-78).
  placeStranded(ctx, world.clusters[world.groups[resource.group].cluster], eventId);
  awaitWindow(ctx, ctx.world.groups[resource.group], eventId);
  retryAfterAll(ctx, id, eventId);
  advanceJob(ctx, job, 'resourceConfigured', eventId);
  return { ok: true, value: { job } };
};
