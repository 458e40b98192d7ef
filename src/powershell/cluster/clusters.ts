/** The cmdlets for a cluster as a whole. */
import type { HostId, JobId } from '../../simulation/domain/ids.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { drafts } from '../connection/drafts.ts';
import { ShellError } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { windowsHost } from '../programs/arguments.ts';
import { checkStaticAddresses, StaticAddress } from '../setup/addresses.ts';
import { finish, forEach, start } from './acting.ts';
import {
  clusterItem,
  currentGroup,
  MODULE,
  groupResourcesOf,
  runningCluster,
  type ClusterCall,
  type ClusterItem,
  type ClusterObject,
} from './items.ts';
import { startNodes } from './nodes.ts';
import { Cluster, Force, IgnoreNetwork, name, piped, Wait } from './parameters.ts';
import { clusterIn, clusterNamed, clustersIn, hostNamed } from './scope.ts';
import { availableDisks } from './disks.ts';
import { selectItems } from './select.ts';
import { GROUPS, NODES } from './sources.ts';
import { CLUSTER } from './types/cluster.ts';
import { stateOfGroup } from './types/group.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { ignored } from '../language/unlike-windows.ts';

const clustersLike = async (call: ClusterCall, pattern: string | undefined): Promise<ClusterItem[]> => {
  const c = call.context;
  if (pattern === undefined || !hasWildcard(pattern)) return clustersIn(call, { Cluster: pattern });
  const fits = wildcard(pattern);
  return (await c.list('clusters')).filter((one) => fits(one.name)).map((one) => clusterItem(c, one));
};

const get = cmdlet({
  name: 'Get-Cluster',
  module: MODULE,
  summary: 'Gets the clusters, whose properties are the settings for heartbeats, votes and balancing.',
  example: '(Get-Cluster).SameSubnetThreshold = 10',
  parameters: { Name: name('clusters') },
  outputs: [CLUSTER],
  run: async ({ Name }, call) =>
    forEach(call, await clustersLike(call, Name), async (of) => {
      await runningCluster(call.context, of);
      await call.write(CLUSTER.of(of));
    }),
});

/**
 * Creates a cluster without validating its nodes, as Windows does. It creates no LUN: with `hasStorage`, the cluster
 * takes all disks that its nodes see, and with two or more nodes, one of them as witness (R-1956).
 */
export const createUnvalidatedCluster = async (
  c: Connection,
  cluster: string,
  hosts: readonly string[],
  hasStorage: boolean,
): Promise<ClusterItem> => {
  const nodes: HostId[] = [];
  for (const host of hosts) nodes.push((await hostNamed(c, host)).id);
  const hasWitness = hasStorage && nodes.length > 1;
  const lun = hasWitness ? (await c.read('clusterProposal', { query: { node: nodes } })).lun : null;
  await c.run('createCluster', {
    name: cluster,
    nodes,
    model: lun ? 'NDM' : 'NM',
    lun,
    ignoreFailedTests: true,
  });
  const created = await clusterNamed(c, cluster);
  const disks = hasStorage ? await availableDisks(c, created) : [];
  // Only a disk of a bare array has a number. Other LUNs are not presented to the hosts until an action does so.
  for (const { id, diskNumber } of disks.toSorted((a, b) => a.sizeMB - b.sizeMB))
    if (diskNumber) await c.run('presentLun', { lun: id, cluster: created.id });
  return created;
};

const create = cmdlet({
  name: 'New-Cluster',
  module: MODULE,
  summary: 'Creates a cluster from stand-alone hosts, without validating them.',
  example: 'New-Cluster -Name HVCLUSTER02 -Node HV05, HV06',
  parameters: {
    Name: { type: 'string', position: 0, mandatory: true, help: 'Also takes a distinguished name.' },
    Node: {
      type: 'string',
      list: true,
      completes: 'hosts',
      help: 'Without it, the host on which the command runs.',
    },
    NoStorage: {
      type: 'switch',
      help: 'The cluster takes no disk. Otherwise, a small unused LUN becomes its witness, if there is one.',
    },
    StaticAddress,
    IgnoreNetwork,
    AdministrativeAccessPoint: {
      ...ignored(
        'string',
        'A cluster always has its name in Active Directory and DNS.',
        'ActiveDirectoryAndDns',
      ),
      aliases: ['aap'],
    },
    ManagementPointNetworkType: ignored('string', 'A cluster always has its own IP address.', 'Singleton'),
    Force,
  },
  changes: true,
  outputs: [CLUSTER],
  run: async ({ Name, Node: nodeNames, NoStorage, StaticAddress: addresses }, call) => {
    const c = call.context;
    const Node = nodeNames ?? [(await windowsHost(call, 'New-Cluster without -Node', '.')).name];
    await checkStaticAddresses(call, addresses, await Promise.all(Node.map((it) => hostNamed(c, it))));
    const [, common] = /^CN=([^,]+),/i.exec(Name) ?? [Name, null];
    if (common) await call.warning(`Organizational units are not simulated. The cluster is named ${common}.`);
    if (!(await call.shouldProcess(Name))) return undefined;
    const of = await createUnvalidatedCluster(c, common ?? Name, Node, !NoStorage);
    const needsWitness = Node.length % 2 === 0 || (Node.length > 1 && can(of.os, 'dynamicQuorum'));
    if (!NoStorage && needsWitness && (await c.record(of)).witness === null)
      await call.warning(
        `${of.name} has no witness, because no suitable disk was found. Add one with Set-ClusterQuorum.`,
      );
    return CLUSTER.of(of);
  },
});

/** The groups that Stop-Cluster took Offline, by cluster. */
const stoppedGroups = drafts<ClusterObject<'groups'>[]>();

/**
 * Returns the roles to take offline. A role whose virtual machines are all off is omitted, so that Start-Cluster does
 * not start it.
 */
const activeRoles = async (call: ClusterCall, of: ClusterItem): Promise<ClusterObject<'groups'>[]> => {
  const roles: ClusterObject<'groups'>[] = [];
  for (const group of await selectItems(call, GROUPS, { Cluster: of.name })) {
    const resources = await groupResourcesOf(call.context, await currentGroup(call.context, group));
    const machines = resources.filter(({ type }) => type === 'Virtual Machine');
    if (machines.some(({ state, wanted }) => wanted || state !== 'Offline')) roles.push(group);
  }
  return roles;
};

/** Whether a group accepts an action: it is not moving, starting, stopping or on an isolated node. */
const isSettled = async (c: Connection, role: ClusterObject<'groups'>): Promise<boolean> => {
  const { work, unmonitored } = await currentGroup(c, role);
  return work.kind === 'none' && !unmonitored && (await stateOfGroup(c, role)) !== 'Pending';
};

/**
 * Takes all roles Offline first: the simulation stops one node at a time, and the last ones would lose quorum before
 * their virtual machines are saved. Each role is recorded immediately, so that Start-Cluster also undoes an unfinished
 * stop.
 */
const takeRolesOffline = async (call: ClusterCall, of: ClusterItem): Promise<void> => {
  const c = call.context;
  const jobs: (JobId | null)[] = [];
  const [groups, resources] = [await c.table('groups'), await c.table('resources')];
  const isStillOffline = ({ id }: ClusterObject<'groups'>) =>
    groups.get(id)?.resources.every((it) => resources.get(it)!.state !== 'Online');
  const stopped = stoppedGroups(c).get(of.id)?.filter(isStillOffline) ?? [];
  stoppedGroups(c).set(of.id, stopped);
  for (const role of await activeRoles(call, of)) {
    await c.until(role.name, () => isSettled(c, role), 5 * MINUTE);
    jobs.push(await start(c, 'offlineGroup', { group: role.id }));
    stopped.push(role);
  }
  await finish(call, jobs);
};

const stopNodes = async (call: ClusterCall, of: ClusterItem): Promise<void> => {
  const c = call.context;
  const jobs: (JobId | null)[] = [];
  await forEach(call, await NODES.all(c, await c.record(of)), async ({ id, host }) => {
    const { phase } = (await c.table('nodes')).get(id)!;
    if (phase.kind !== 'stopped') jobs.push(await start(c, 'stopClusterService', { host }));
  });
  for (const job of jobs)
    await finish(call, [job]).catch(async (error: unknown) => {
      // The last node's service may end by losing quorum, which fails its job but still stops the cluster.
      const isJob = error instanceof ShellError && error.details.id === 'job-failed';
      if (!isJob || (await c.record(of)).component !== null) throw error;
    });
};

/** Waits for each group before starting it, because a newly formed cluster first finds its groups an owner. */
const bringRolesOnline = async (call: ClusterCall, of: ClusterItem): Promise<void> => {
  const c = call.context;
  const roles = stoppedGroups(c).get(of.id) ?? [];
  stoppedGroups(c).delete(of.id);
  await forEach(call, roles, async (role) => {
    await c.until(role.name, async () => (await stateOfGroup(c, role)) !== 'Pending', 5 * MINUTE);
    await start(c, 'onlineGroup', { group: role.id });
  });
};

const stop = cmdlet({
  name: 'Stop-Cluster',
  module: MODULE,
  summary: 'Takes all virtual machines of a cluster Offline, then stops the cluster service on every node.',
  example: 'Stop-Cluster -Force',
  parameters: { Cluster: { ...Cluster, position: 0, aliases: ['Name'] }, Force, InputObject: piped() },
  changes: true,
  outputs: [],
  run: async (args, call) => {
    const c = call.context;
    const of = await clusterIn(call, args);
    await runningCluster(c, of);
    if (!(await call.shouldProcess(of.name))) return;
    if (!args.Force && !(await call.shouldContinue(`Stop ${of.name} and all of its virtual machines?`)))
      return;
    await takeRolesOffline(call, of);
    await stopNodes(call, of);
    if (stoppedGroups(c).get(of.id)?.length)
      await call.warning(
        'The virtual machines stay Offline until Start-Cluster at this prompt, or Start-ClusterGroup, brings them Online.',
      );
  },
});

const startCluster = cmdlet({
  name: 'Start-Cluster',
  module: MODULE,
  summary: 'Starts the cluster service on every node where it is stopped.',
  example: 'Start-Cluster',
  parameters: { Name: { ...Cluster, position: 0 }, Wait },
  changes: true,
  outputs: [CLUSTER],
  run: async ({ Name, Wait: seconds }, call) => {
    const c = call.context;
    const of = await clusterIn(call, { Cluster: Name });
    if (!(await call.shouldProcess(of.name))) return undefined;
    await startNodes(call, await selectItems(call, NODES, { Cluster: of.name, evenIfDown: true }), {
      seconds,
    });
    if (seconds === 0) return CLUSTER.of(of);
    await runningCluster(c, of);
    await bringRolesOnline(call, of);
    return CLUSTER.of(of);
  },
});

export const WHOLE_CLUSTER_CMDLETS = [get, create, stop, startCluster];
