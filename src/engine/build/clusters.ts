/** Clusters with their nodes, their first membership and their core group. */
import type { ClusterId, NodeId } from '../../domain/ids.ts';
import type { ScenarioCluster } from '../../domain/scenario.ts';
import { sharePath } from '../../domain/witness-share.ts';
import { adoptShutdownTimeout } from '../cluster/shutdown-timeout.ts';
import { addNetworkLinks } from '../hardware/links.ts';
import type { World } from '../kernel/world.ts';
import { newCluster, newComponent, newNode } from '../records/clusters.ts';
import { addGroup, addResource } from './groups.ts';
import { attach } from './hardware.ts';
import { found, newNumber, type Names } from './names.ts';

export const addCluster = (world: World, scenario: ScenarioCluster, names: Names): void => {
  const id: ClusterId = `cluster:${newNumber(world, 'cluster')}`;
  names.cluster.set(scenario.name, id);
  const component = `component:${newNumber(world, 'component')}` as const;
  const nodes = scenario.nodes.map((name, i) => addNode(world, id, name, i + 1, component, names));
  for (const node of nodes) adoptShutdownTimeout(world.hosts[world.nodes[node].host], scenario.os ?? '2008');
  if (scenario.os === '2008R2') for (const node of nodes) addNetworkLinks(world, world.nodes[node].host);
  const members = nodes.filter((node) => world.nodes[node].phase.kind === 'active');
  const networks = Object.values(world.networks).filter((network) =>
    scenario.nodes.some((name) =>
      world.hosts[found(names.host, name)].nics.some((nic) => nic.network === network.id),
    ),
  );
  world.clusters[id] = newCluster({
    id,
    name: scenario.name,
    os: scenario.os ?? '2008',
    quorumModel: scenario.quorumModel,
    nodes,
    coreGroup: 'group:0',
    share: scenario.share === null ? null : { name: sharePath(scenario.share), up: true, lockedBy: null },
    networks: networks.map((network) => network.id),
    heartbeat: { ...scenario.heartbeat },
    crossSubnet: scenario.crossSubnet && { ...scenario.crossSubnet },
    randomizeOwners: scenario.randomizeOwners,
    component,
  });
  world.components[component] = newComponent({ id: component, cluster: id, members });
  addCoreGroup(world, scenario, id, members[0], names);
};

const addNode = (
  world: World,
  cluster: ClusterId,
  name: string,
  number: number,
  component: `component:${number}`,
  names: Names,
): NodeId => {
  const id: NodeId = `node:${newNumber(world, 'node')}`;
  const host = world.hosts[found(names.host, name)];
  names.node.set(name, id);
  host.node = id;
  host.cluster = cluster;
  const phase =
    host.power.kind === 'on'
      ? { kind: 'active' as const, since: 0, component }
      : { kind: 'stopped' as const, since: 0, because: 0, restartAt: null };
  world.nodes[id] = newNode({ id, number, name, host: host.id, cluster, phase });
  return id;
};

/** Address, name and witness; on the first node unless it is off. */
const addCoreGroup = (
  world: World,
  scenario: ScenarioCluster,
  id: ClusterId,
  owner: NodeId,
  names: Names,
): void => {
  const core = addGroup(world, id, 'core', 'Cluster Group', owner);
  world.clusters[id].coreGroup = core.id;
  const address = addResource(world, core, 'IP Address', 'Cluster IP Address', true);
  addResource(world, core, 'Network Name', `Name: ${scenario.name}`, true, { dependsOn: [address] });
  const { host } = world.nodes[owner];
  const { share } = world.clusters[id];
  if (scenario.quorumModel === 'NFSM' && share !== null) {
    share.lockedBy = host;
    world.clusters[id].witness = addResource(world, core, 'File Share Witness', share.name, true);
  }
  if (scenario.witness === null) return;
  const lun = found(names.lun, scenario.witness);
  world.luns[lun].witness = true;
  world.luns[lun].cluster = id;
  world.luns[lun].usedMB = 8;
  world.clusters[id].witness = addResource(world, core, 'Physical Disk', `Disk ${scenario.witness}`, true, {
    lun,
  });
  attach(world, lun, host);
};
