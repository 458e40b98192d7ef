/** Checks failback. I-31: only if enabled, to a more preferred owner and within the window. L-07: as soon as allowed. */
import type { SimEvent } from '../../domain/events.ts';
import type { NodeId } from '../../domain/ids.ts';
import { groupState } from '../../domain/records/groups.ts';
import { isEligible } from '../cluster/groups/failover-policy.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import type { Watches } from './trace-watch.ts';

type Group = World['groups'][string];

/** Returns a node's index among the preferred owners. All other nodes rank last. */
const rank = ({ preferredOwners }: Group, node: NodeId | null): number => {
  const at = node === null ? -1 : preferredOwners.indexOf(node);
  return at < 0 ? preferredOwners.length : at;
};

const inHours = ({ datacenter }: World, { failbackWindow }: Group, at: number): boolean => {
  if (failbackWindow === null) return true;
  const [h, m, s] = datacenter.startsAt.slice(11).split(':').map(Number) as [number, number, number];
  const hour = Math.floor((h * 3_600 + m * 60 + s + at / 1_000) / 3_600) % 24;
  const { start, end } = failbackWindow;
  if (start === end) return hour === start;
  return start < end ? hour >= start && hour < end : hour >= start || hour < end;
};

const runs = (world: World, { resources }: Group): boolean =>
  ['Online', 'Partial Online'].includes(groupState(resources.map((id) => world.resources[id]!.state)));

export const watchFailback = (): Watches => {
  const available = new Set<NodeId>();

  const event = ({ kind, ids: { node, group }, id, at, data }: SimEvent, world: World): string[] => {
    if (kind === 'nodeJoined' || kind === 'nodeResumed') available.add(node!);
    if (kind !== 'groupFailingBack') return [];
    const it = world.groups[group!]!;
    const from = world.clusters[it.cluster]!.nodes.find((other) => world.nodes[other]!.name === data!.from)!;
    const right = it.autoFailback && rank(it, node!) < rank(it, from) && inHours(world, it, at);
    return right ? [] : [`I-31 fact ${id} fails ${group} back to ${node}`];
  };

  const mustMove = (world: World, it: Group, node: NodeId): boolean =>
    world.nodes[node]!.cluster === it.cluster &&
    it.autoFailback &&
    rank(it, node) < rank(it, it.owner) &&
    isEligible(world as ReadWorld, it.id, node) &&
    inHours(world, it, world.now);

  const instant = (world: World): string[] => {
    const wrong = [...available].flatMap((node) =>
      Object.values(world.groups)
        .filter((it) => it.work.kind === 'none' && !it.failbackDue && runs(world, it))
        .filter((it) => !Object.values(world.vms).some((vm) => vm.group === it.id && vm.queued))
        .filter((it) => mustMove(world, it, node))
        .map((it) => `L-07 ${it.name} does not go back to ${world.nodes[node]!.name}`),
    );
    available.clear();
    return wrong;
  };
  return { fact: event, instant };
};
