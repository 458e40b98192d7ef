/** The object of Get-Cluster. Heartbeats, votes and balancing are set by assigning to its properties. */
import {
  HEARTBEAT_FIELDS,
  HEARTBEAT_SETTINGS,
} from '../../../simulation/domain/clusters/cluster-networks.ts';
import { groupState } from '../../../simulation/domain/records/groups.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { CLUSTER_SETTINGS } from '../../../simulation/domain/clusters/resiliency-settings.ts';
import {
  BALANCING_LEVELS,
  BALANCING_MODES,
  CLUSTER_ROLE_NEEDS,
  type ClusterRoles,
} from '../../../simulation/domain/roles/settings.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import type { VotesInput } from '../../../simulation/domain/clusters/votes.ts';
import type { Connection, ActionFields } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import type { ApiRecord } from '../../connection/records.ts';
import { toInteger, toText } from '../../language/convert.ts';
import { DOMAIN } from '../../language/members/identity.ts';
import type { Value } from '../../language/values.ts';
import { runClusterAction } from '../acting.ts';
import {
  MODULE,
  NAMESPACE,
  clusterObjectNotFound,
  groupResourcesOf,
  runningCluster,
  type ClusterItem,
} from '../items.ts';
import { namedItems } from '../scope.ts';
import { NODES } from '../sources.ts';
import { RESILIENCY_LEVEL } from './enums.ts';
import {
  fixed,
  NAME,
  since,
  toChoice,
  toFlag,
  toMember,
  type ClusterProperty,
  type ClusterProperties,
} from './properties.ts';
import { FUNCTIONAL_LEVELS } from '../../../simulation/domain/versions/rolling-upgrade.ts';

const about = async (c: Connection, of: ClusterItem) => ({ cluster: (await runningCluster(c, of)).id });

type HeartbeatField = Exclude<keyof ActionFields<'configureHeartbeat'>, 'cluster'>;

const heartbeat = (field: HeartbeatField, convert = toInteger): ClusterProperty<ClusterItem> => ({
  get: async (of, c) => (await c.read('heartbeat', { params: await about(c, of) }))[field],
  set: async (of, value, c) =>
    runClusterAction(c, 'configureHeartbeat', { ...(await about(c, of)), [field]: convert(value) }),
});

const HEARTBEATS = HEARTBEAT_FIELDS.map((field) => {
  const { property, needs } = HEARTBEAT_SETTINGS[field];
  return needs ? since(needs, { [property]: heartbeat(field) }) : { [property]: heartbeat(field) };
});

const level = heartbeat('resiliencyLevel', (value) => toMember(RESILIENCY_LEVEL, value).number);

const RESILIENCY = since<ClusterItem>('isolation', {
  ...Object.fromEntries(
    Object.entries(CLUSTER_SETTINGS).map(([field, { property }]) => [
      property,
      heartbeat(field as HeartbeatField),
    ]),
  ),
  ResiliencyLevel: { ...level, get: async (of, c) => toMember(RESILIENCY_LEVEL, await level.get(of, c)) },
});

const role = <F extends keyof ClusterRoles>(
  field: F,
  convert: (value: Value) => ClusterRoles[F],
  show: (value: ClusterRoles[F]) => number = Number,
): ClusterProperty<ClusterItem> => ({
  get: async (of, c) =>
    show(((await c.read('roleSettings', { params: await about(c, of) })) as ClusterRoles)[field]),
  set: async (of, value, c) =>
    runClusterAction(c, 'configureRoles', { ...(await about(c, of)), [field]: convert(value) }),
});

const ROLES: ClusterProperties<ClusterItem> = {
  ...since(CLUSTER_ROLE_NEEDS.drainOnShutdown, { DrainOnShutdown: role('drainOnShutdown', toFlag) }),
  ...since(CLUSTER_ROLE_NEEDS.preferredOwnerWaitSeconds, {
    ClusterGroupWaitDelay: role('preferredOwnerWaitSeconds', toInteger),
  }),
  ...since(CLUSTER_ROLE_NEEDS.hardAntiAffinity, {
    ClusterEnforcedAntiAffinity: role('hardAntiAffinity', toFlag),
  }),
  ...since(CLUSTER_ROLE_NEEDS.balancing, {
    AutoBalancerMode: role(
      'balancing',
      (value) => toChoice(value, BALANCING_MODES),
      (mode) => BALANCING_MODES.indexOf(mode),
    ),
    AutoBalancerLevel: role(
      'balancingLevel',
      (value) => toChoice(value, BALANCING_LEVELS, [1, 2, 3]),
      (it) => BALANCING_LEVELS.indexOf(it) + 1,
    ),
  }),
  ...since('clusterMigrationLimit', { MaximumParallelMigrations: role('liveMigrations', toInteger) }),
};

/**
 * Waits while the Cluster Group or Available Storage is pending, as they are after a change of the witness. The
 * simulation refuses to change the quorum meanwhile.
 */
export const awaitCoreGroups = async (c: Connection, of: ClusterItem): Promise<void> => {
  const haveSettled = async () => {
    if ((await c.record(of)).component === null) return true;
    const isPending = async (group: ApiRecord<'groups'>) =>
      group.work.kind !== 'none' ||
      groupState((await groupResourcesOf(c, group)).map(({ state }) => state)) === 'Pending';
    const groups = (await c.list('groups')).filter(
      ({ cluster, kind }) => cluster === of.id && (kind === 'core' || kind === 'storage'),
    );
    return !(await Promise.all(groups.map(isPending))).includes(true);
  };
  await c.until('the core groups', haveSettled, 5 * MINUTE);
};

/** Changes the vote settings. They are part of the quorum configuration, so the current witness is sent along unchanged. */
export const changeVotes = async (c: Connection, of: ClusterItem, votes: VotesInput): Promise<void> => {
  await awaitCoreGroups(c, of);
  const params = await about(c, of);
  const { model, lun, share } = await c.read('quorum', { params });
  await runClusterAction(c, 'changeQuorum', { ...params, model, lun, share, ...votes });
};

const votesOf = async (c: Connection, of: ClusterItem) => (await runningCluster(c, of)).votes!;

const VOTES: ClusterProperties<ClusterItem> = {
  ...since<ClusterItem>('dynamicQuorum', {
    DynamicQuorum: {
      get: async (of, c) => Number((await votesOf(c, of)).dynamicQuorum),
      set: (of, value, c) => changeVotes(c, of, { dynamicQuorum: toFlag(value) }),
    },
    WitnessDynamicWeight: { get: async (of, c) => Number((await votesOf(c, of)).witnessVotes) },
  }),
  ...since<ClusterItem>('tieBreaker', {
    LowerQuorumPriorityNodeId: {
      get: async (of, c) => {
        const { lowerPriorityNode: id } = await votesOf(c, of);
        return id === null ? 0 : (await c.table('nodes')).get(id)!.number;
      },
      set: async (of, value, c) => {
        const id = toInteger(value);
        const node = (await NODES.all(c, await runningCluster(c, of))).find(({ number }) => number === id);
        if (!node && id !== 0)
          throw clusterObjectNotFound(`${of.name} has no node with the id ${id}.`, `${id}`);
        await changeVotes(c, of, { lowerPriorityNode: node?.host ?? null });
      },
    },
  }),
  ...since<ClusterItem>('siteAwareness', {
    PreferredSite: {
      get: async (of, c) => {
        const { preferredSite: id } = await votesOf(c, of);
        return id === null ? '' : (await c.table('sites')).get(id)!.name;
      },
      set: async (of, value, c) => {
        const name = toText(value);
        const site = namedItems(await c.list('sites'), name);
        if (!site && name !== '') throw clusterObjectNotFound(`There is no site named '${name}'.`, name);
        await changeVotes(c, of, { preferredSite: site?.id ?? null });
      },
    },
  }),
};

const PROPERTIES: ClusterProperties<ClusterItem> = {
  Name: NAME,
  Id: { get: ({ id }) => guidOf(id) },
  Domain: { get: () => DOMAIN },
  ...Object.fromEntries(HEARTBEATS.flatMap((one) => Object.entries(one))),
  ...RESILIENCY,
  ...ROLES,
  ...VOTES,
  FixQuorum: {
    get: async (of, c) => {
      const { forced, component } = await runningCluster(c, of);
      return Number(forced === component);
    },
  },
  QuorumArbitrationTimeMax: fixed(
    'QuorumArbitrationTimeMax',
    ({ os }) => VERSIONS[os].maxArbitrationMs / SECOND,
  ),
  ...since<ClusterItem>('sharedVolumes', { SharedVolumesRoot: { get: () => String.raw`C:\ClusterStorage` } }),
  // Both properties came with the same Windows version as site awareness.
  ...since<ClusterItem>('siteAwareness', {
    ClusterFunctionalLevel: { get: async (item, c) => FUNCTIONAL_LEVELS[(await c.record(item)).os]! },
    S2DEnabled: {
      get: async ({ id }, c) => Number((await c.list('arrays')).some(({ pool }) => pool?.cluster === id)),
    },
  }),
};

export const CLUSTER = objectType<ClusterItem>({
  name: `${NAMESPACE}.Cluster`,
  module: MODULE,
  reference: { kind: 'clusters', id: ({ id }) => id },
  text: ({ name }) => name,
  properties: Object.fromEntries(Object.entries(PROPERTIES).sort(([a], [b]) => (a < b ? -1 : 1))),
  table: ['Name'],
  list: ['Name'],
});

/** The getter for the Cluster property of every other object. */
export const clusterPropertyOf = ({ of }: { of: ClusterItem }) => CLUSTER.of(of);
