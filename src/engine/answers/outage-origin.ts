/** What began a planned downtime that became a failure. The outage itself keeps only the cause of that failure. */
import { FACTS, type Fact } from '../../domain/facts.ts';
import type { AnyOutage } from '../business/incidents.ts';
import { allFacts, chainOf, factOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

export const hasTurned = ({ history }: World, { planned, because, from }: AnyOutage): boolean =>
  !planned && (factOf(history, because)?.at ?? 0) > from;

const isOfMachine = ({ kind, ids }: Fact): boolean =>
  ids.vm !== undefined && !['order', 'job'].includes(FACTS[kind].area);

/**
 * Returns a function that finds the chain of the event with which the virtual machine went down. It is empty if that is
 * forgotten, or if the failure has the same root.
 */
export const originsIn = (world: World) => {
  const { history } = world;
  let byVm: Map<unknown, Fact[]> | undefined;
  return (outage: AnyOutage): Fact[] => {
    if (!hasTurned(world, outage)) return [];
    byVm ??= Map.groupBy(allFacts(history).filter(isOfMachine), ({ ids }) => ids.vm);
    const chain = chainOf(history, byVm.get(outage.vm)?.findLast(({ at }) => at === outage.from)?.id ?? 0);
    return chain[0] === chainOf(history, outage.because)[0] ? [] : chain;
  };
};
