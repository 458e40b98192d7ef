/** The cmdlets for nodes. */
import type { JobId } from '../../simulation/domain/ids.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import { needs, needsAnywhere } from '../connection/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import { runClusterAction, changeEach, finish, forEach, start } from './acting.ts';
import { drain } from './drain.ts';
import {
  invalidClusterArgument,
  itemById,
  MODULE,
  type ClusterCall,
  type ClusterItem,
  type ClusterObject,
} from './items.ts';
import { Cluster, Force, namesParameter, piped, Wait } from './parameters.ts';
import { clusterIn, hostNamed } from './scope.ts';
import { selectItems, targets } from './select.ts';
import { NODES } from './sources.ts';
import { NODE, stateOfNode } from './types/node.ts';
import { NETWORK_FAULTS } from '../../simulation/domain/faults/network-faults.ts';

type NodeItem = ClusterObject<'nodes'>;

const ON_NODES = { Name: namesParameter('nodes'), Cluster, InputObject: piped('nodes', 'hosts') };

export const hostOfNodeItem = async (c: Connection, node: NodeItem) => ({
  host: (await c.record(node)).host,
});

export const suspendClusterNode = async (c: Connection, node: NodeItem): Promise<void> => {
  if ((await stateOfNode(c, node)) !== 'Paused')
    await runClusterAction(c, 'pauseNode', await hostOfNodeItem(c, node));
};

export const addClusterNode = async (
  c: Connection,
  of: ClusterItem,
  name: string,
  noStorage = true,
): Promise<NodeItem> => {
  const { id: host } = await hostNamed(c, name);
  await c.run('addNode', { cluster: of.id, host, ...(noStorage && { noStorage }) });
  return itemById(c, of, 'nodes', (await c.table('hosts')).get(host)!.node!);
};

/** A node that finds no majority keeps trying, so the wait needs a timeout. */
const JOIN_SECONDS = 120;

type Start = { seconds?: number | undefined; isForced?: boolean };

/**
 * Starts all nodes before waiting, because forming the cluster may take all of them. Returns the nodes that were not
 * refused.
 */
export const startNodes = async (
  call: ClusterCall,
  nodes: readonly NodeItem[],
  how: Start,
): Promise<NodeItem[]> => {
  const c = call.context;
  const jobs: (JobId | null)[] = [];
  const started: NodeItem[] = [];
  await forEach(call, nodes, async (node) => {
    const { host, phase } = await c.record(node);
    if (how.isForced) jobs.push(await start(c, 'forceQuorum', { host }));
    else if (phase.kind === 'stopped' || (await stateOfNode(c, node)) === 'Quarantined')
      jobs.push(await start(c, 'startClusterService', { host }));
    started.push(node);
  });
  const { seconds = JOIN_SECONDS } = how;
  if (seconds === 0 || jobs.length === 0) return started;
  // The job ends once the service runs, which is before its node is a member.
  const haveJoined = async () =>
    !(await Promise.all(nodes.map((it) => stateOfNode(c, it)))).includes('Joining');
  if (await c.until('the nodes to join', haveJoined, seconds * SECOND)) await finish(call, jobs);
  else await call.warning(`Not every node has joined after ${seconds} s. The cluster service keeps trying.`);
  return started;
};

const get = cmdlet({
  name: 'Get-ClusterNode',
  module: MODULE,
  summary: 'Gets the nodes of a cluster, with their states and votes.',
  example: 'Get-ClusterNode | Format-Table Name, State',
  parameters: ON_NODES,
  outputs: [NODE],
  run: async (args, call) => (await selectItems(call, NODES, args)).map((node) => NODE.of(node)),
});

const suspend = cmdlet({
  name: 'Suspend-ClusterNode',
  module: MODULE,
  summary: 'Pauses a node, so that no group moves to it, and can drain it.',
  example: 'Suspend-ClusterNode HVNODE02',
  parameters: {
    ...ON_NODES,
    TargetNode: {
      type: 'string',
      position: 1,
      completes: 'nodes',
      help: 'The node that a drain moves everything to.',
    },
    Drain: { type: 'switch', help: 'Also moves everything that it owns to other nodes (2012 R2 and later).' },
    ForceDrain: {
      type: 'switch',
      help: 'Waits for the drain, then moves the remaining groups by their offline action.',
    },
    Wait: { type: 'switch', help: 'Waits until the drain has finished.' },
  },
  changes: true,
  outputs: [NODE],
  requires: async ({ Drain, ForceDrain }, c) => {
    if (Drain || ForceDrain) await needsAnywhere(c, '-Drain', 'drain');
  },
  run: async (args, call) => {
    const isDrain = args.Drain || args.ForceDrain;
    if (args.TargetNode !== undefined && !isDrain) throw invalidClusterArgument('-TargetNode needs -Drain.');
    const nodes = await targets(call, NODES, args);
    if (isDrain) for (const { of } of nodes) needs('-Drain', 'drain', of);
    await changeEach(call, nodes, async (node) => {
      await (isDrain ? drain(call, node, args) : suspendClusterNode(call.context, node));
      await call.write(NODE.of(node));
    });
  },
});

const resume = cmdlet({
  name: 'Resume-ClusterNode',
  module: MODULE,
  summary: 'Resumes a paused node.',
  example: 'Resume-ClusterNode HVNODE02',
  parameters: {
    ...ON_NODES,
    Failback: {
      type: 'string',
      position: 1,
      values: ['NoFailback', 'Immediate', 'Policy'],
      help: 'Immediate moves the drained virtual machines back (2012 R2 and later). Policy is not simulated.',
    },
  },
  changes: true,
  outputs: [NODE],
  check: ({ Failback }) => refusePolicy(Failback),
  requires: async ({ Failback }, c) => {
    if (Failback === 'Immediate') await needsAnywhere(c, '-Failback', 'drain');
  },
  run: async (args, call) => {
    refusePolicy(args.Failback);
    await changeEach(call, await targets(call, NODES, args), async (node) => {
      const failback = args.Failback === 'Immediate' ? { failback: true } : {};
      await runClusterAction(call.context, 'resumeNode', {
        ...(await hostOfNodeItem(call.context, node)),
        ...failback,
      });
      await call.write(NODE.of(node));
    });
  },
});

function refusePolicy(failback: string | undefined): void {
  if (failback === 'Policy')
    throw new NotSimulated('-Failback Policy is not simulated. Use Immediate or NoFailback.');
}

/**
 * Allows -PreventQuorum only if the node can reach a running cluster. Its service then always joins, so the
 * option needs no simulated state.
 */
const needsClusterToJoin = async ({ context: c }: ClusterCall, node: NodeItem): Promise<void> => {
  const { component, forced } = await c.record(node.of);
  const mayBeApart =
    forced !== null &&
    (await c.list('faults')).some(
      ({ fault }) => fault.kind in NETWORK_FAULTS || fault.kind === 'siteLinkLoss',
    );
  if (component === null || mayBeApart)
    throw new NotSimulated(
      '-PreventQuorum is simulated only while the cluster runs and its networks work. Start the cluster, or repair the network first.',
    );
};

const startNode = cmdlet({
  name: 'Start-ClusterNode',
  module: MODULE,
  summary: 'Starts the cluster service on a node, which joins its cluster or tries to form it.',
  example: 'Start-ClusterNode HVNODE04 -ForceQuorum',
  parameters: {
    ...ON_NODES,
    ForceQuorum: {
      type: 'switch',
      aliases: ['fq', 'FixQuorum'],
      help: 'Starts the cluster without a majority.',
    },
    PreventQuorum: {
      type: 'switch',
      aliases: ['pq'],
      help: 'Joins the running cluster, and never forms another.',
    },
    ClearQuarantine: {
      type: 'switch',
      aliases: ['cq'],
      help: 'Ends the quarantine of the node (2016 and later).',
    },
    Wait: { ...Wait, help: `The maximum wait in seconds; 0 returns at once. Without it, ${JOIN_SECONDS}.` },
  },
  changes: true,
  outputs: [NODE],
  requires: async ({ ClearQuarantine }, c) => {
    if (ClearQuarantine) await needsAnywhere(c, '-ClearQuarantine', 'isolation');
  },
  run: async (args, call) => {
    const nodes: NodeItem[] = [];
    await changeEach(call, await targets(call, NODES, { ...args, evenIfDown: true }), async (node) => {
      if (args.PreventQuorum && args.ForceQuorum)
        throw invalidClusterArgument('Use either -ForceQuorum or -PreventQuorum.');
      if (args.PreventQuorum) await needsClusterToJoin(call, node);
      if (args.ClearQuarantine) needs('-ClearQuarantine', 'isolation', node.of);
      else if (!args.ForceQuorum && (await stateOfNode(call.context, node)) === 'Quarantined')
        throw invalidClusterArgument(`${node.name} is quarantined. Add -ClearQuarantine to let it join.`);
      nodes.push(node);
    });
    const started = await startNodes(call, nodes, { seconds: args.Wait, isForced: args.ForceQuorum });
    return started.map((node) => NODE.of(node));
  },
});

const stop = cmdlet({
  name: 'Stop-ClusterNode',
  module: MODULE,
  summary:
    'Stops the cluster service on a node, whose groups move to other nodes first, unless that would cost quorum.',
  example: 'Stop-ClusterNode HVNODE02',
  parameters: { ...ON_NODES, Wait },
  changes: true,
  outputs: [NODE],
  run: async (args, call) =>
    changeEach(call, await targets(call, NODES, { ...args, evenIfDown: true }), async (node) => {
      const c = call.context;
      const fields = { ...(await hostOfNodeItem(c, node)), keepQuorum: true };
      await finish(call, [await start(c, 'stopClusterService', fields)], args.Wait);
      await call.write(NODE.of(node));
    }),
});

const add = cmdlet({
  name: 'Add-ClusterNode',
  module: MODULE,
  summary: 'Adds hosts that are in no cluster to a running cluster.',
  example: 'Add-ClusterNode HV05',
  parameters: {
    Name: { type: 'string', list: true, position: 0, mandatory: true, completes: 'hosts' },
    NoStorage: { type: 'switch', help: 'Leaves out the formatted disks that all nodes see and nobody uses.' },
    Cluster,
    InputObject: piped(),
  },
  changes: true,
  outputs: [NODE],
  run: async (args, call) => {
    const of = await clusterIn(call, args);
    await forEach(call, args.Name, async (host) => {
      if (await call.shouldProcess(host))
        await call.write(NODE.of(await addClusterNode(call.context, of, host, Boolean(args.NoStorage))));
    });
  },
});

const remove = cmdlet({
  name: 'Remove-ClusterNode',
  module: MODULE,
  summary: 'Evicts a node from its cluster.',
  example: 'Remove-ClusterNode HVNODE04 -Force',
  parameters: { ...ON_NODES, Force, Wait },
  changes: true,
  outputs: [],
  run: async (args, call) =>
    changeEach(call, await targets(call, NODES, args), async (node) => {
      const c = call.context;
      if (args.Force || (await call.shouldContinue(`Evict ${node.name} from ${node.of.name}?`)))
        await finish(call, [await start(c, 'evictNode', await hostOfNodeItem(c, node))], args.Wait);
    }),
});

const clear = cmdlet({
  name: 'Clear-ClusterNode',
  module: MODULE,
  summary: 'Clears the cluster configuration from a host that was evicted.',
  example: 'Clear-ClusterNode HVNODE04 -Force',
  parameters: {
    Name: { type: 'string', list: true, position: 0, mandatory: true, completes: 'hosts' },
    Force,
    Wait,
  },
  changes: true,
  outputs: [],
  run: async (args, call) =>
    forEach(call, args.Name, async (name) => {
      const c = call.context;
      const { id: host } = await hostNamed(c, name);
      if (!(await call.shouldProcess(name))) return;
      if (args.Force || (await call.shouldContinue(`Clear the cluster configuration of ${name}?`)))
        await finish(call, [await start(c, 'clearNode', { host })], args.Wait);
    }),
});

export const NODE_CMDLETS = [get, suspend, resume, startNode, stop, add, remove, clear];
