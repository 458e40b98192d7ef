/** Defines the datacenter state that is compared between a dialog and its script, and exactly what is omitted. */
import type { GroupId } from '../../../simulation/domain/ids.ts';
import { KINDS, type Kind } from '../../../simulation/domain/records.ts';
import { roleOf } from '../../../simulation/domain/roles/settings.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { pointsNow } from '../../../simulation/engine/manage/copy-loss.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import { logNow } from '../../../simulation/engine/manage/replica/record.ts';
import { backlogAt } from '../../../simulation/engine/manage/array-replication/copy.ts';
import { storedTargets } from '../../../simulation/domain/targets/stored-targets.ts';

/** Tables that only log what was done. A script may use several jobs, or a different one, for the same result. */
const HISTORY: readonly Kind[] = ['jobs', 'migrations'];

/** Fields that hold the id of an event, job, migration or queue entry, or count writes to the cluster database. */
const NUMBERS = /^(because|\w+Because|cause|lastFact|endedBy|jobs?|migration|timer|roleChecks|\w*[eE]poch)$/;

/** Fields that hold an instant. They are left out only if time passed between the commands of the script. */
const TIMES = /^(at|\w+At|since|\w+Since|until|\w+Until|\w+Times|\w+Slots?|pingChanges)$/;

/** Fields that record time spans, or amounts that grow with time. They are omitted whenever `TIMES` are. */
const OVER_TIME = /^(outage|pastOutages|clockBehindMs|ranMs)$/;

const stripped = (value: unknown, isLeftOut: (key: string) => boolean): unknown => {
  if (Array.isArray(value)) return value.map((one) => stripped(one, isLeftOut));
  if (typeof value !== 'object' || value === null) return value;
  const kept = Object.entries(value).filter(([key, one]) => one !== undefined && !isLeftOut(key));
  return Object.fromEntries(kept.map(([key, one]) => [key, stripped(one, isLeftOut)]));
};

/**
 * Whether a group is an empty Available Storage. Every cluster has that group, but its record exists only after its
 * first disk.
 */
const isImplied = ({ kind, resources }: World['groups'][GroupId]): boolean =>
  kind === 'storage' && resources.length === 0;

/** Normalizes settings that can be either omitted or stored with their defaults. */
const spelledOut = ({ groups, resources, clusters, hosts }: World) => ({
  // These lists are in the order of arrival. A failed drain moves roles away and back, where the job does not begin.
  hosts: Object.fromEntries(
    Object.values(hosts).map((it) => [
      it.id,
      { ...it, vms: it.vms.toSorted(), mounted: it.mounted.toSorted() },
    ]),
  ),
  clusters: Object.fromEntries(
    Object.values(clusters).map((it) => [
      it.id,
      { ...it, groups: it.groups.filter((id) => !isImplied(groups[id])) },
    ]),
  ),
  groups: Object.fromEntries(
    Object.values(groups)
      .filter((group) => !isImplied(group))
      .map((group) => [group.id, { ...group, role: roleOf(group) }]),
  ),
  resources: Object.fromEntries(
    Object.values(resources).map((resource) => {
      const owners = resource.possibleOwners ?? clusters[groups[resource.group].cluster].nodes;
      return [resource.id, { ...resource, possibleOwners: owners.toSorted() }];
    }),
  ),
});

/** Rounds to four digits. A planned failover takes a millisecond longer than its commands. */
const rounded = (value: object): object =>
  JSON.parse(
    JSON.stringify(value, (_, it: unknown) => (typeof it === 'number' ? Number(it.toPrecision(4)) : it)),
  ) as object;

/**
 * Brings replica logs up to date: they are stored as of the last change, which differs between a job and its script.
 * For the same reason, the recovery points replace `pointsFrom`.
 */
const withLogsNow = (world: World, withTimes: boolean) =>
  Object.fromEntries(
    Object.values(world.vms).map((vm) => {
      if (!isReplicated(vm)) return [vm.id, vm];
      const exact = { log: logNow(world, vm.replica), points: pointsNow(world, vm) };
      const now = { ...(withTimes ? exact : rounded(exact)), pointsFrom: undefined };
      return [vm.id, { ...vm, replica: { ...vm.replica, ...now } }];
    }),
  );

/** Brings the backlogs of array replication up to date, for the same reason. */
const withBacklogsNow = (world: World, withTimes: boolean) =>
  Object.fromEntries(
    Object.values(world.arrays).map((array) => {
      if (!array.replication) return [array.id, array];
      const exact = backlogAt(world, array.id, world.now);
      const backlog = withTimes ? exact : rounded(exact);
      return [array.id, { ...array, replication: { ...array.replication, backlog } }];
    }),
  );

/** Returns all records and settings. The queue, the events and figures derived from them are not compared. */
export const comparedState = (world: World, { withTimes }: { withTimes: boolean }): unknown => {
  const { money, customers, placement, services } = world;
  const tables = KINDS.filter((kind) => !HISTORY.includes(kind)).map((kind) => [kind, world[kind]]);
  return stripped(
    {
      ...Object.fromEntries(tables),
      ...spelledOut(world),
      vms: withLogsNow(world, withTimes),
      arrays: withBacklogsNow(world, withTimes),
      money,
      ...storedTargets(world),
      customers,
      placement,
      services,
    },
    (key) => NUMBERS.test(key) || (!withTimes && (TIMES.test(key) || OVER_TIME.test(key))),
  );
};

/** One line for each value that differs, with its path. */
export const differences = (dialog: unknown, script: unknown, path = ''): string[] => {
  if (typeof dialog !== 'object' || typeof script !== 'object' || dialog === null || script === null)
    return dialog === script
      ? []
      : [`${path}: dialog ${JSON.stringify(dialog)}, script ${JSON.stringify(script)}`];
  return [...new Set([...Object.keys(dialog), ...Object.keys(script)])].flatMap((key) =>
    differences(Reflect.get(dialog, key), Reflect.get(script, key), `${path}/${key}`),
  );
};
