/** Determines which neighboring hosts exchange heartbeats, and how often one is drawn. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/** `everyMs`: the time from one spike to the next. */
export type Beat = { from: HostId; to: HostId; everyMs: number };

/** One spike represents many healthy heartbeats. Drawing each of them would only flicker. */
const SPIKE_MS = 5_000;

const nodesOf = (hosts: readonly HostId[], tables: Tables) =>
  hosts.flatMap((id) => {
    const { node: nodeId, site, power, cuts = [] } = tables.hosts.get(id) ?? {};
    const node = nodeId && tables.nodes.get(nodeId);
    if (!node) return [];
    const own = node.phase.kind === 'active' ? node.phase.component : null;
    // A dead node has left its component, which still counts its heartbeats.
    const component = own ?? tables.clusters.get(node.cluster)?.component;
    const silence = component
      ? tables.components.get(component)?.silences.find((it) => it.node === node.id)
      : undefined;
    const isHeard = own !== null && !silence && power?.kind === 'on';
    return { id, site, cuts, component, silence, isHeard };
  });

type Beating = ReturnType<typeof nodesOf>[number];

const isCut = ({ cuts }: Beating, { id }: Beating): boolean =>
  cuts.some(({ other, network }) => network === null && (other === null || other === id));

/** `hosts` are in the picture's order. */
export const heartbeatsAmong = (hosts: readonly HostId[], tables: Tables): Beat[] => {
  const nodes = nodesOf(hosts, tables);
  return nodes.flatMap((node, i): Beat[] => {
    const isPeer = (other: typeof node) => other.isHeard && other.component === node.component;
    const next = nodes.slice(i + 1).find(isPeer);
    const [from, to] = node.isHeard ? [node, next] : [next ?? nodes.slice(0, i).findLast(isPeer), node];
    // Once heartbeats are missed, each one matters, so each is drawn.
    const everyMs = node.isHeard ? SPIKE_MS : node.silence?.delayMs;
    const isAcross = from?.site !== to?.site;
    return from && to && everyMs && !isCut(from, to) && !isCut(to, from) && (node.isHeard || !isAcross)
      ? [{ from: from.id, to: to.id, everyMs }]
      : [];
  });
};
