/** Finds what began planned downtime that turned into a failure. The outage record keeps only the cause of the failure. */
import { SIM_EVENTS, type SimEvent } from '../../domain/events.ts';
import type { SimEventId } from '../../domain/ids.ts';
import { DECIDES_TO_MOVE } from '../../domain/records/outages.ts';
import type { AnyOutage } from '../business/downtime.ts';
import { allEvents, chainOf, eventOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

const hasTurned = ({ history }: World, { planned, because, from, frozenUntil }: AnyOutage): boolean =>
  !planned && frozenUntil === undefined && (eventOf(history, because)?.at ?? 0) > from;

const isOfMachine = ({ kind, ids }: SimEvent): boolean =>
  ids.vm !== undefined && !['order', 'job'].includes(SIM_EVENTS[kind].area);

/**
 * Returns the chain of the event that stopped or moved a virtual machine on purpose. A job that waited for a regroup,
 * or whose last move was ended by a fault, inherits those causes, so they are replaced with the job's own action.
 */
export const plannedChain = ({ history, jobs }: World, id: SimEventId): SimEvent[] => {
  const chain = chainOf(history, id);
  const waited = chain.findLastIndex(
    ({ kind }) =>
      kind === 'migrationFailed' || kind === 'regroupStarted' || SIM_EVENTS[kind].area === 'quorum',
  );
  if (waited < 0 || chain[0].kind === 'ordered' || chain.some(({ kind }) => DECIDES_TO_MOVE.has(kind)))
    return chain;
  const { at, ids } = chain.at(-1)!;
  const job = Object.values(jobs).findLast(
    ({ vm, host, because, endedAt }) =>
      (vm === null ? host === ids.host : vm === ids.vm) && because < id && (endedAt ?? at) >= at,
  );
  const action = job ? chainOf(history, job.because) : [];
  return action.length === 0 || chain.includes(action.at(-1)!)
    ? chain
    : [...action, ...chain.slice(waited + 1).filter(isOfMachine)];
};

/**
 * Returns a function that finds the chain of the event that took the virtual machine down. The chain is empty if it was
 * trimmed from the history, or if the failure has the same root.
 */
export const originsIn = (world: World) => {
  const { history } = world;
  let byVm: Map<unknown, SimEvent[]> | undefined;
  return (outage: AnyOutage): SimEvent[] => {
    if (!hasTurned(world, outage)) return [];
    byVm ??= Map.groupBy(allEvents(history).filter(isOfMachine), ({ ids }) => ids.vm);
    const chain = plannedChain(world, byVm.get(outage.vm)?.findLast(({ at }) => at === outage.from)?.id ?? 0);
    return chain[0] === chainOf(history, outage.because)[0] ? [] : chain;
  };
};
