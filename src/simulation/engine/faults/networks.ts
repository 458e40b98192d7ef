/** R-12, F-09, F-12, R-31: failed links and switches, and traffic lost between hosts whose links stay up. */
import type { AdapterKey } from '../../domain/hosts/adapters.ts';
import type { FaultOf } from '../../domain/faults.ts';
import { trunkSides } from '../../domain/faults/network-faults.ts';
import type { CauseId, HostId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import {
  cut,
  isPlugged,
  repairCuts,
  setAdapters,
  setSwitch,
  teamOf,
  type CutEnds,
} from '../hardware/network.ts';
import { endJitter, startJitter } from '../cluster/membership/jitter.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { checkFaultHostIsNode } from './checks.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const checkNotPlugged = (world: ReadWorld, host: HostId, network: `network:${number}`): Refusal | null =>
  isPlugged(world, host, network)
    ? null
    : refuseFault('no-such-adapter', 'network', {
        host: world.hosts[host].name,
        network: world.networks[network].name,
      });

/** Refuses unless the hosts are two different nodes of one cluster. */
const checkPair = (world: ReadWorld, host: HostId, other: HostId): Refusal | null => {
  const [a, b] = [world.hosts[host], world.hosts[other]];
  const alone = checkFaultHostIsNode(world, host);
  if (alone !== null) return alone;
  if (host === other) return refuseFault('same-host', 'other', { host: a.name });
  return b.cluster === a.cluster
    ? null
    : refuseFault('target-not-in-cluster', 'other', {
        host: b.name,
        cluster: world.clusters[a.cluster!].name,
      });
};

/**
 * Recomputes the failed adapters from all active faults, since one adapter and its whole team can fail one after the
 * other.
 */
const failAdapters = (ctx: Ctx, { host, network }: FaultOf<'nicFailure'>, cause: CauseId): void => {
  const failed = new Set<AdapterKey>();
  for (const { fault } of Object.values(ctx.world.faults))
    if (fault.kind === 'nicFailure' && fault.host === host && fault.network === network)
      failed.add(fault.adapter);
  const isFailed = (place: number) => failed.has('all') || failed.has(String(place + 1) as AdapterKey);
  setAdapters(ctx, host, network, isFailed, cause);
};

export const nicFailure: FaultRule<'nicFailure'> = {
  check: (world, { host, network, adapter }) => {
    const alone = checkNotPlugged(world, host, network);
    const { length } = teamOf(world, host, network);
    return alone === null && adapter !== 'all' && Number(adapter) > length
      ? refuseFault('no-such-port', 'adapter', {
          host: world.hosts[host].name,
          network: world.networks[network].name,
          count: length === 1 ? 'one adapter' : `${length} adapters`,
        })
      : alone;
  },
  inject: failAdapters,
  heal: failAdapters,
};

/** F-12: each heartbeat is lost with a given probability. */
export const heartbeatJitter: FaultRule<'heartbeatJitter'> = {
  check: (world, { host, network }) => checkNotPlugged(world, host, network),
  inject: (ctx, { host, network, percent }, cause) => startJitter(ctx, host, network, percent, cause),
  heal: (ctx, { host, network }, cause) => endJitter(ctx, host, network, cause),
};

export const networkDown: FaultRule<'networkDown'> = {
  check: () => null,
  inject: (ctx, { network }, cause) => setSwitch(ctx, network, true, cause),
  heal: (ctx, { network }, cause) => setSwitch(ctx, network, false, cause),
};

const requestVolumeUpdate = (ctx: Ctx, { network }: FaultOf<'fileSharingOff'>, cause: CauseId): void =>
  ctx.request('volumeAccess', { network }, cause);

/** the active fault is the only state; shared volumes look it up. */
export const fileSharingOff: FaultRule<'fileSharingOff'> = {
  check: () => null,
  inject: requestVolumeUpdate,
  heal: requestVolumeUpdate,
};

const FROM_ALL: readonly CutEnds[] = [{ other: null, network: null }];

export const partition: FaultRule<'partition'> = {
  check: (world, { host }) => checkFaultHostIsNode(world, host),
  inject: (ctx, { host }, cause) => cut(ctx, host, FROM_ALL, cause),
  heal: (ctx, { host }, cause) => repairCuts(ctx, host, FROM_ALL, cause),
};

/** Returns cuts to every other node in the cluster of these hosts. */
const othersThan = (world: ReadWorld, hosts: readonly HostId[]): CutEnds[] =>
  world.clusters[world.hosts[hosts[0]].cluster!].nodes
    .map((node) => world.nodes[node].host)
    .filter((host) => !hosts.includes(host))
    .map((other) => ({ other, network: null }));

/** Returns the cuts from a host to hosts outside the set, which may have moved to another cluster since. */
const cutFrom = (world: ReadWorld, host: HostId, hosts: readonly HostId[]): CutEnds[] => {
  const others = world.hosts[host].cuts.flatMap(({ other, network }) =>
    other === null || network !== null || hosts.includes(other) ? [] : [other],
  );
  return [...new Set(others)].map((other) => ({ other, network: null }));
};

/** Refuses unless the hosts are distinct nodes of one cluster, and not all of its nodes. */
const checkSide = (world: ReadWorld, hosts: readonly HostId[]): Refusal | null => {
  const [first] = hosts;
  if (first === undefined) return refuseFault('nobody-named', 'hosts', {});
  for (const [i, host] of hosts.entries()) {
    const { name, node, cluster } = world.hosts[host];
    if (node === null) return refuseFault('not-a-node', 'hosts', { host: name });
    if (hosts.indexOf(host) !== i) return refuseFault('same-host', 'hosts', { host: name });
    const ours = world.hosts[first].cluster!;
    if (cluster !== ours)
      return refuseFault('target-not-in-cluster', 'hosts', {
        host: name,
        cluster: world.clusters[ours].name,
      });
  }
  return othersThan(world, hosts).length > 0
    ? null
    : refuseFault('nobody-left', 'hosts', { cluster: world.clusters[world.hosts[first].cluster!].name });
};

export const split: FaultRule<'split'> = {
  check: (world, { hosts }) => checkSide(world, hosts),
  inject: (ctx, { hosts }, cause) => {
    for (const host of hosts) cut(ctx, host, othersThan(ctx.world, hosts), cause);
  },
  heal: (ctx, { hosts }, cause) => {
    for (const host of hosts) repairCuts(ctx, host, cutFrom(ctx.world, host, hosts), cause);
  },
};

/** Splits the nodes by number: those before this host, and those from it on. */
const sides = (world: ReadWorld, host: HostId): [before: HostId[], behind: HostId[]] => {
  const { nodes } = world.clusters[world.hosts[host].cluster!];
  const hosts = nodes.map((id) => world.nodes[id].host);
  return trunkSides(hosts, host);
};

const acrossTheTrunk = (before: readonly HostId[]): CutEnds[] =>
  before.map((other) => ({ other, network: null }));

/** Refuses while a node is being evicted, because the sides are derived from the current list of nodes. */
const checkNoneIsEvicted = (world: ReadWorld, host: HostId): Refusal | null => {
  const { nodes } = world.clusters[world.hosts[host].cluster!];
  const going = nodes.find((node) => world.nodes[node].leaving?.evicted);
  return going === undefined ? null : refuseFault('node-leaving', 'host', { host: world.nodes[going].name });
};

export const trunkLoss: FaultRule<'trunkLoss'> = {
  check: (world, { host }) => {
    const refusal = checkFaultHostIsNode(world, host) ?? checkNoneIsEvicted(world, host);
    if (refusal !== null || sides(world, host)[0].length > 0) return refusal;
    const { name, cluster } = world.hosts[host];
    return refuseFault('nobody-to-part-from', 'host', { host: name, cluster: world.clusters[cluster!].name });
  },
  inject: (ctx, { host }, cause) => {
    const [before, behind] = sides(ctx.world, host);
    for (const id of behind) cut(ctx, id, acrossTheTrunk(before), cause);
  },
  heal: (ctx, { host }, cause) => {
    const [before, behind] = sides(ctx.world, host);
    for (const id of behind) repairCuts(ctx, id, acrossTheTrunk(before), cause);
  },
};

export const pairLoss: FaultRule<'pairLoss'> = {
  check: (world, { host, other }) => checkPair(world, host, other),
  inject: (ctx, { host, other }, cause) => cut(ctx, host, [{ other, network: null }], cause),
  heal: (ctx, { host, other }, cause) => repairCuts(ctx, host, [{ other, network: null }], cause),
};

export const routeLoss: FaultRule<'routeLoss'> = {
  check: (world, { host, other, network }) =>
    checkPair(world, host, other) ??
    checkNotPlugged(world, host, network) ??
    checkNotPlugged(world, other, network),
  inject: (ctx, { host, other, network }, cause) => cut(ctx, host, [{ other, network }], cause),
  heal: (ctx, { host, other, network }, cause) => repairCuts(ctx, host, [{ other, network }], cause),
};
