/** The object of Get-ClusterGroup. Failover, failback, priority and anti-affinity are set by assigning to its properties. */
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { groupState, type GroupState } from '../../../simulation/domain/records/groups.ts';
import { groupResiliency } from '../../../simulation/domain/clusters/resiliency.ts';
import { PRIORITIES, priorityOf } from '../../../simulation/domain/roles/settings.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { Connection, ActionFields } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { drafts } from '../../connection/drafts.ts';
import type { ApiRecord } from '../../connection/records.ts';
import { toInteger, toList, toText } from '../../language/convert.ts';
import type { Value } from '../../language/values.ts';
import { runClusterAction } from '../acting.ts';
import {
  currentGroup,
  invalidClusterArgument,
  MODULE,
  NAMESPACE,
  NO_STORAGE,
  groupResourcesOf,
  type ClusterObject,
} from '../items.ts';
import { clusterPropertyOf } from './cluster.ts';
import { GROUP_STATE, GROUP_TYPE } from './enums.ts';
import { nodeObject } from './node.ts';
import { NAME, since, toChoice, toFlag, toOptional, UNSET, type ClusterProperty } from './properties.ts';

type GroupItem = ClusterObject<'groups'>;
type Group = ApiRecord<'groups'>;
type Changes = Omit<ActionFields<'configureGroup'>, 'group'>;

export const applyGroupChanges = async (c: Connection, item: GroupItem, changes: Changes): Promise<void> => {
  const { id: group } = await currentGroup(c, item);
  if (group === NO_STORAGE)
    throw invalidClusterArgument('Only the group of a virtual machine can be configured.');
  await runClusterAction(c, 'configureGroup', { group, ...changes });
};

const setting = (
  get: (group: Group) => Value,
  changes: (value: Value) => Changes,
): ClusterProperty<GroupItem> => ({
  get: async (item, c) => get(await currentGroup(c, item)),
  set: (item, value, c) => applyGroupChanges(c, item, changes(value)),
});

export const stateOfGroup = async (c: Connection, item: GroupItem): Promise<GroupState> => {
  const group = await currentGroup(c, item);
  if (group.work.kind === 'changingOwner') return 'Pending';
  return groupState((await groupResourcesOf(c, group)).map(({ state }) => state));
};

/**
 * The configuration of a virtual machine stays Online while it is off, and Windows does not count it: the example of
 * Add-ClusterVirtualMachineRole in Microsoft's reference shows such a role as Offline.
 */
const stateOfRole = async (c: Connection, item: GroupItem) => {
  const state = await stateOfGroup(c, item);
  if (state !== 'Partial Online') return state;
  const machines = (await groupResourcesOf(c, await currentGroup(c, item))).filter(
    ({ type }) => type === 'Virtual Machine',
  );
  return machines.length > 0 && machines.every((it) => it.state === 'Offline') ? 'Offline' : 'PartialOnline';
};

type Hours = { start: number | null; end: number | null };
const halfWindows = drafts<Hours>();

const hoursOf = async (c: Connection, item: GroupItem): Promise<Hours> =>
  (await currentGroup(c, item)).failbackWindow ?? halfWindows(c).get(item.id) ?? { start: null, end: null };

/** Defines a property for one hour of the failback window. The window stays a draft until it has both hours. */
const windowHour = (which: keyof Hours): ClusterProperty<GroupItem> => ({
  get: async (item, c) => (await hoursOf(c, item))[which] ?? UNSET,
  set: async (item, value, c) => {
    const hour = toOptional(value);
    if (hour !== null && (hour < 0 || hour > 23))
      throw invalidClusterArgument(`The hour is ${hour}; it must be from 0 to 23, or ${UNSET} for none.`);
    const { start, end }: Hours = { ...(await hoursOf(c, item)), [which]: hour };
    const failbackWindow = start === null || end === null ? null : { start, end };
    await applyGroupChanges(c, item, { failbackWindow });
    if (failbackWindow) halfWindows(c).delete(item.id);
    else halfWindows(c).set(item.id, { start, end });
  },
});

const TYPES = {
  core: 'Cluster',
  storage: 'AvailableStorage',
  csv: 'ClusterSharedVolume',
  broker: 'VMReplicaBroker',
  vm: 'VirtualMachine',
} as const;

/** Windows gives its built-in groups fixed priorities. */
const OWN_PRIORITIES = { core: 13_000, storage: 1_000, csv: 10_000, broker: 2_000 };

export const GROUP = objectType<GroupItem>({
  name: `${NAMESPACE}.ClusterGroup`,
  module: MODULE,
  reference: { kind: 'groups', id: ({ id }) => id },
  text: ({ name }) => name,
  properties: {
    AntiAffinityClassNames: setting(
      ({ antiAffinity }) => antiAffinity,
      (value) => ({ antiAffinity: toList(value).map(toText).filter(Boolean) }),
    ),
    AutoFailbackType: setting(
      ({ autoFailback }) => Number(autoFailback),
      (value) => ({ autoFailback: toFlag(value) }),
    ),
    Cluster: clusterPropertyOf,
    FailbackWindowEnd: windowHour('end'),
    FailbackWindowStart: windowHour('start'),
    FailoverPeriod: setting(
      ({ failoverPeriodMs }) => failoverPeriodMs / HOUR,
      (value) => ({ failoverPeriodMs: toInteger(value) * HOUR }),
    ),
    FailoverThreshold: setting(
      ({ failoverThreshold }) => failoverThreshold ?? UNSET,
      (value) => ({ failoverThreshold: toOptional(value) }),
    ),
    GroupType: async (item, c) => GROUP_TYPE.of(TYPES[(await currentGroup(c, item)).kind]),
    Id: ({ id, of }) => guidOf(id === NO_STORAGE ? `storage of ${of.id}` : id),
    IsCoreGroup: async (item, c) => !['vm', 'broker'].includes((await currentGroup(c, item)).kind),
    Name: NAME,
    OwnerNode: async (item, c) => nodeObject(c, item.of, (await currentGroup(c, item)).owner),
    PersistentState: setting(
      ({ persistent }) => Number(persistent),
      (value) => ({ persistent: toFlag(value) }),
    ),
    ...since('priorities', {
      Priority: setting(
        (group) => (group.kind === 'vm' ? 1_000 * priorityOf(group) : OWN_PRIORITIES[group.kind]),
        (value) => ({ priority: toChoice(value, PRIORITIES, [0, 1_000, 2_000, 3_000]) }),
      ),
    }),
    ...since('isolation', {
      ResiliencyPeriod: setting(
        (group) => groupResiliency(group).resiliencyPeriodSeconds ?? UNSET,
        (value) => ({ resiliencyPeriodSeconds: toOptional(value) }),
      ),
    }),
    State: async (item, c) => GROUP_STATE.of(await stateOfRole(c, item)),
  },
  table: ['Name', 'OwnerNode', 'State'],
  list: ['Name', 'OwnerNode', 'State'],
});
