/** The objects of cluster networks and of their interfaces. */
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { metricOf } from '../../../simulation/domain/clusters/network-metric.ts';
import type { NetworkRole } from '../../../simulation/domain/records/hardware.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { Connection } from '../../connection/connection.ts';
import { objectType } from '../../connection/definitions.ts';
import { runClusterAction } from '../acting.ts';
import { currentRecord, MODULE, NAMESPACE, runningCluster, type ClusterObject } from '../items.ts';
import { clusterPropertyOf } from './cluster.ts';
import { INTERFACE_STATE, NETWORK_ROLE, NETWORK_STATE } from './enums.ts';
import { stateOfNode } from './node.ts';
import { fixed, since, toMember } from './properties.ts';
import { CHANGEABLE_NAME } from './renaming.ts';

type NetworkItem = ClusterObject<'networks'>;

/** Returns only the problems that the cluster has noticed. */
const problemsOn = async (c: Connection, { of, id }: NetworkItem) =>
  (await runningCluster(c, of)).networkTroubles.filter(({ network, reported }) => network === id && reported);

export const stateOfNetwork = async (c: Connection, item: NetworkItem) => {
  const states = (await problemsOn(c, item)).map(({ state }) => state);
  if (states.includes('down')) return 'Down';
  return states.includes('partitioned') ? 'Partitioned' : 'Up';
};

const subnetOf = async (c: Connection, item: NetworkItem) => (await currentRecord(c, item)).subnet.split('/');

const maskOf = (bits: number): string =>
  [0, 8, 16, 24].map((before) => 256 - 2 ** (8 - Math.max(0, Math.min(8, bits - before)))).join('.');

const metric = async (item: NetworkItem, c: Connection): Promise<number> => {
  const [{ networks, os }, table] = [await runningCluster(c, item.of), await c.table('networks')];
  const all = networks.map((id) => table.get(id)!);
  return metricOf(await currentRecord(c, item), all, os);
};

export const NETWORK = objectType<NetworkItem>({
  name: `${NAMESPACE}.ClusterNetwork`,
  module: MODULE,
  reference: { kind: 'networks', id: ({ id }) => id },
  text: ({ name }) => name,
  properties: {
    Address: async (item, c) => (await subnetOf(c, item))[0],
    AddressMask: async (item, c) => maskOf(Number((await subnetOf(c, item))[1])),
    Cluster: clusterPropertyOf,
    Id: ({ id }) => guidOf(id),
    ...since('sharedVolumes', { Metric: fixed('Metric', metric) }),
    Name: CHANGEABLE_NAME,
    Role: {
      get: async (item, c) => toMember(NETWORK_ROLE, (await currentRecord(c, item)).role),
      set: async (item, value, c) => {
        const role = toMember(NETWORK_ROLE, value).number as NetworkRole;
        await runClusterAction(c, 'changeNetworkRole', { network: (await currentRecord(c, item)).id, role });
      },
    },
    State: async (item, c) => NETWORK_STATE.of(await stateOfNetwork(c, item)),
  },
  table: ({ of }) => (can(of.os, 'siteAwareness') ? ['Name', 'State', 'Metric', 'Role'] : ['Name', 'State']),
  list: ['Name', 'State', 'Role'],
});

export type NetworkInterface = {
  name: string;
  adapter: string;
  node: ClusterObject<'nodes'>;
  network: NetworkItem;
};

const stateOfInterface = async (c: Connection, { node, network, adapter }: NetworkInterface) => {
  const state = await stateOfNode(c, node);
  if (state !== 'Up' && state !== 'Paused') return 'Unavailable';
  const problems = await problemsOn(c, network);
  if (problems.some((it) => it.node === node.id && it.state === 'unreachable')) return 'Unreachable';
  const { nics } = (await c.table('hosts')).get((await c.record(node)).host)!;
  return nics.some(({ name, team, link }) => (team ?? name) === adapter && link === 'up') ? 'Up' : 'Failed';
};

export const INTERFACE = objectType<NetworkInterface>({
  name: `${NAMESPACE}.ClusterNetworkInterface`,
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    Adapter: ({ adapter }) => adapter,
    Cluster: ({ node }) => clusterPropertyOf(node),
    Name: ({ name }) => name,
    Network: ({ network }) => NETWORK.of(network),
    Node: ({ node }) => node.name,
    State: async (item, c) => INTERFACE_STATE.of(await stateOfInterface(c, item)),
  },
  table: ['Name', 'Node', 'Network', 'State'],
});
