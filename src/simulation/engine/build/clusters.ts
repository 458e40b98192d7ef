/** Builds clusters with their nodes, first membership and core group, both from a file and when created later. */
import { CLUSTER_RESILIENCY, definedSettingsOf } from '../../domain/clusters/resiliency.ts';
import { DEFAULT_OS, type ClusterOs, isAhead } from '../../domain/versions/cluster-os.ts';
import type { ClusterId, ComponentId, HostId, LunId, NodeId } from '../../domain/ids.ts';
import { CLOUD_ACCOUNT } from '../../domain/clusters/quorum.ts';
import type { ScenarioCluster, ScenarioHost } from '../../domain/scenario.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import { can, VERSIONS } from '../../domain/versions/versions.ts';
import { sharePath } from '../../domain/clusters/witness-share.ts';
import { adoptShutdownTimeout } from '../cluster/membership/shutdown-timeout.ts';
import { addNetworkLinks } from '../hardware/links.ts';
import type { World } from '../kernel/world.ts';
import { newCluster, newComponent, newNode } from '../records/clusters.ts';
import { addGroup, addResource } from './groups.ts';
import { attach } from './hardware.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';
import { addVotes } from './votes.ts';
import { clusterDiskName } from '../../domain/clusters/resource-names.ts';
import { isApart } from '../../domain/sites/reach.ts';

/** A cluster as a file describes it, with ids instead of names. */
type ClusterDesign = Omit<ScenarioCluster, 'nodes' | 'witness'> & {
  nodes: readonly HostId[];
  witness: LunId | null;
};

/** The settings that Windows gives a new cluster. */
export const defaultSettings = (os: ClusterOs) => {
  const { sameSubnet, crossSubnet } = VERSIONS[os].thresholds;
  return {
    os,
    heartbeat: { delayMs: 1_000, threshold: sameSubnet },
    crossSubnet: { delayMs: 1_000, threshold: crossSubnet },
    randomizeOwners: true,
  };
};

export const addCluster = (world: World, scenario: ScenarioCluster, names: IdsByName): void => {
  const id = buildCluster(world, {
    ...scenario,
    nodes: scenario.nodes.map((name) => requireByName(names.host, name)),
    witness: scenario.witness === null ? null : requireByName(names.lun, scenario.witness),
  });
  names.cluster.set(scenario.name, id);
  for (const node of world.clusters[id].nodes) names.node.set(world.nodes[node].name, node);
};

export const pauseNodes = (world: World, hosts: readonly ScenarioHost[], names: IdsByName): void => {
  for (const { name, paused } of hosts) {
    const node = paused && names.node.get(name);
    if (node) Object.assign(world.nodes[node], { paused, pausedSince: 0 });
  }
};

/** The cluster runs from this instant, on those of its nodes that are on. */
export const buildCluster = (world: World, design: ClusterDesign): ClusterId => {
  const id: ClusterId = `cluster:${newNumber(world, 'cluster')}`;
  const component: ComponentId = `component:${newNumber(world, 'component')}`;
  const os = design.os ?? DEFAULT_OS;
  const nodes = design.nodes.map((host, i) => addNode(world, host, i + 1, { cluster: id, component, os }));
  const members = nodes.filter((node) => world.nodes[node].phase.kind === 'active');
  const networks = Object.values(world.networks).filter((network) =>
    design.nodes.some((host) => world.hosts[host].nics.some((nic) => nic.network === network.id)),
  );
  world.clusters[id] = newCluster({
    id,
    name: design.name,
    os,
    mixedSince: design.nodes.some((host) => isAhead(world.hosts[host], { os })) ? world.now : undefined,
    quorumModel: design.quorumModel,
    nodes,
    coreGroup: 'group:0',
    share: design.share === null ? null : { name: sharePath(design.share), up: true, lockedBy: null },
    networks: networks.map((network) => network.id),
    heartbeat: { ...design.heartbeat },
    crossSubnet: design.crossSubnet && { ...design.crossSubnet },
    crossSite: design.crossSite ? { ...design.crossSite } : null,
    roleSettings: design.roleSettings && ({ ...design.roleSettings } as Cluster['roleSettings']),
    randomizeOwners: design.randomizeOwners,
    routeHistoryLength: design.routeHistoryLength,
    reserveNodes: design.reserveNodes,
    proAutomation: design.proAutomation,
    approvedLevel: design.approvedLevel,
    poolOs: design.poolOs,
    resiliency: definedSettingsOf(CLUSTER_RESILIENCY, design),
    component,
  });
  world.components[component] = newComponent({ id: component, cluster: id, members });
  const witnessArray = design.witness && world.arrays[world.luns[design.witness].array];
  const mayOwn = (node: NodeId) =>
    !witnessArray || !isApart(world.hosts[world.nodes[node].host], witnessArray);
  addCoreGroup(world, design, id, members.find(mayOwn) ?? members[0]);
  addVotes(world, id, design);
  return id;
};

type Joined = { cluster: ClusterId; component: ComponentId; os: ClusterOs };

const addNode = (
  world: World,
  hostId: HostId,
  number: number,
  { cluster, component, os }: Joined,
): NodeId => {
  const id: NodeId = `node:${newNumber(world, 'node')}`;
  const host = world.hosts[hostId];
  host.node = id;
  host.cluster = cluster;
  adoptShutdownTimeout(host, os);
  if (can(os, 'liveMigration')) addNetworkLinks(world, hostId);
  const phase =
    host.power.kind === 'on'
      ? { kind: 'active' as const, since: world.now, component }
      : { kind: 'stopped' as const, since: world.now, because: 0, restartAt: null };
  world.nodes[id] = newNode({ id, number, name: host.name, host: hostId, cluster, phase });
  return id;
};

/** Adds the core group with address, name and witness. Its owner is the first node that is on. */
const addCoreGroup = (world: World, design: ClusterDesign, id: ClusterId, owner: NodeId): void => {
  const cluster = world.clusters[id];
  const since = world.now;
  const core = addGroup(world, id, 'core', 'Cluster Group', owner);
  cluster.coreGroup = core.id;
  const address = addResource(world, core, 'IP Address', 'Cluster IP Address', true, { since });
  addResource(world, core, 'Network Name', `Name: ${design.name}`, true, { since, dependsOn: [address] });
  const { host } = world.nodes[owner];
  if (design.quorumModel === 'NFSM' && cluster.share !== null) {
    cluster.share.lockedBy = host;
    cluster.witness = addResource(world, core, 'File Share Witness', cluster.share.name, true, { since });
  }
  if (design.quorumModel === 'NCM') {
    cluster.share = { name: CLOUD_ACCOUNT, up: true, lockedBy: host };
    cluster.witness = addResource(world, core, 'Cloud Witness', 'Cloud Witness', true, { since });
  }
  if (design.witness === null) return;
  const lun = world.luns[design.witness];
  lun.witness = true;
  lun.cluster = id;
  lun.usedMB = Math.max(lun.usedMB, 8);
  cluster.witness = addResource(world, core, 'Physical Disk', clusterDiskName(lun), true, {
    since,
    lun: lun.id,
  });
  attach(world, lun.id, host);
};
