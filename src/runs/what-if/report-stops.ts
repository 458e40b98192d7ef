/** The stops of clusters in a history. One turns the loss of a node into the loss of all machines, so a report must lead with it. */
import type { SideEffects } from './report-side-effects.ts';
import type { Report } from '../../domain/outages/report.ts';
import type { VmOutage } from './replay.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { Fact } from '../../domain/facts.ts';
import { chainOf } from '../../engine/kernel/history.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { faultOf, causesClause } from '../../domain/outages/outage-cause.ts';
import type { World } from '../../engine/kernel/world.ts';
import { titleIn } from '../../engine/answers/titles.ts';

/** After these, a stop is news only if it takes down further machines. */
const OF_SITES: ReadonlySet<unknown> = new Set<FaultKind>(['sitePowerLoss', 'siteLoss']);

export const stopsIn = (
  { world, facts, sideEffects }: { world: World; facts: readonly Fact[]; sideEffects: SideEffects },
  outages: readonly VmOutage[],
): Report['stops'] =>
  facts.flatMap(({ id, kind, at, ids: { cluster } }) => {
    if (kind !== 'clusterDown') return [];
    const loss = chainOf(world.history, id).find((it) => OF_SITES.has(faultOf(it)));
    if (loss && (loss.at === at || outages.every(({ from }) => from !== at))) return [];
    const start = facts.find(
      (it) =>
        it.id > id &&
        it.ids.cluster === cluster &&
        (it.kind === 'clusterFormed' || it.kind === 'clusterForced'),
    );
    if (!start && world.clusters[cluster!]?.component !== null) return [];
    const isFelt = outages.some(
      ({ vm, from, to }) =>
        world.hosts[world.vms[vm]?.lastHost]?.cluster === cluster &&
        from <= (start?.at ?? Infinity) &&
        at < (to ?? Infinity),
    );
    return isFelt
      ? {
          cluster: cluster!,
          name: nameIn(world)(cluster!),
          from: at,
          to: start?.at ?? null,
          cause: causesClause([chainOf(world.history, id)], titleIn(world)),
          hasLostQuorum: chainOf(world.history, id).some((it) => it.kind === 'quorumLost'),
          missing: sideEffects.missing.get(id) ?? [],
        }
      : [];
  });
