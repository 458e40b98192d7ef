/**
 * The datacenter's list of outages. It is kept apart from the machines, so that frames do not carry it. It is limited,
 * but can hold one outage per virtual machine. The events that explain a listed outage stay in the history. A dropped
 * outage is added to the totals of its virtual machine.
 */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { SimEventId, VmId } from '../../domain/ids.ts';
import { isFreeze, withEnded } from '../../domain/outages/freezes.ts';
import {
  DECIDES_TO_MOVE,
  type Downtime,
  type OtherOutage,
  type PastOutage,
  type OutageTransitions,
} from '../../domain/records/outages.ts';
import type { Outage, Vm } from '../../domain/records/virtual-machines.ts';
import { chainOf, eventOf, type History } from './history.ts';
import type { World } from './world.ts';

/** The minimum number of outages kept. A large datacenter keeps one per machine, since one failure may hit them all. */
export const OUTAGES_LISTED = 10_000;
/** Outages are dropped in batches, because removing from the front of an array costs the same for one as for many. */
const DROP_BATCH_SIZE = 500;

const SHUT_DOWN: readonly (SimEventName | undefined)[] = ['vmShutDown', 'vmShutDownInside'];

/** Returns what the event that stopped a guest did to its memory. A guest that shuts down writes it to disk first. */
export const memoryAfter = (history: History, because: SimEventId): 'shutDown' | 'lost' =>
  SHUT_DOWN.includes(eventOf(history, because)?.kind) ? 'shutDown' : 'lost';

const NO_DOWNTIME: Downtime = { outages: 0, ms: 0, planned: 0, plannedMs: 0 };

export const addDowntime = (
  sum: Downtime = NO_DOWNTIME,
  { from, to, planned }: Pick<PastOutage, 'from' | 'to' | 'planned'>,
): Downtime => ({
  outages: sum.outages + 1,
  ms: sum.ms + to - from,
  planned: sum.planned + Number(planned),
  plannedMs: sum.plannedMs + (planned ? to - from : 0),
});

/**
 * Whether an event of a causal chain is needed to name an outage's cause once the rest is dropped: the root, which may
 * be an administrator's action, its first consequence, a loss of quorum, a start without a working address, or a move
 * that the cluster decided on.
 */
const namesCause = ({ kind }: SimEvent, index: number): boolean =>
  index < 2 ||
  kind === 'quorumLost' ||
  kind === 'vmStaysUnreachable' ||
  kind === 'vmStaysDisconnected' ||
  DECIDES_TO_MOVE.has(kind);

const reasonEventsOf = (history: History, because: SimEventId): SimEventId[] =>
  chainOf(history, because)
    .filter(namesCause)
    .map(({ id }) => id);

/** Records the time at which a virtual machine's outage first makes this transition. */
export const noteTurn = (
  world: Pick<World, 'outages' | 'now'>,
  vm: VmId,
  turn: keyof OutageTransitions,
): void => {
  ((world.outages.turns ??= {})[vm] ??= {})[turn] ??= world.now;
};

/** Turns a planned outage in progress into an unplanned one. Any other outage is unchanged. */
export const unplan = (world: Pick<World, 'outages' | 'now'>, vm: Vm, because: SimEventId): void => {
  if (!vm.outage?.planned) return;
  vm.outage = { ...vm.outage, planned: false, because };
  noteTurn(world, vm.id, 'failedAt');
};

/** Adds an ended outage to the list, unless it began and ended at the same instant. */
export const listOutage = (
  world: Pick<World, 'history' | 'outages' | 'nextId'>,
  vm: VmId,
  outage: Outage & Pick<PastOutage, 'deleted'>,
  to: number,
): void => {
  const { past, dropped, turns } = world.outages;
  const turned = turns?.[vm];
  if (turned) delete turns[vm];
  if (to === outage.from) return;
  const { from, planned, because, endedBy, memory, deleted, frozenUntil } = outage;
  const reasons = reasonEventsOf(world.history, because);
  // Most outages have no optional fields, and a literal is much faster than a spread.
  past.push(
    (turned ?? memory ?? deleted ?? frozenUntil)
      ? { ...outage, ...turned, to, vm, reasons }
      : { from, to, planned, because, endedBy, vm, reasons },
  );
  if (past.length < Math.max(OUTAGES_LISTED, world.nextId.vm ?? 0) + DROP_BATCH_SIZE) return;
  for (const old of past.splice(0, DROP_BATCH_SIZE)) dropped[old.vm] = addDowntime(dropped[old.vm], old);
};

/** Returns an outage in progress as one that ends now. */
export const endedNow = ({ now }: Pick<World, 'now'>, outage: Outage, endedBy: SimEventId): Outage => {
  const ended = { ...outage };
  ended.to = now;
  ended.endedBy = endedBy;
  if (isFreeze(outage)) ended.frozenUntil = now;
  return ended;
};

/** Ends the outage of a virtual machine. A freeze that took no time is dropped. */
export const endOutage = (world: World, vm: Vm, endedBy: SimEventId): void => {
  const ended = endedNow(world, vm.outage!, endedBy);
  vm.outage = null;
  if (isFreeze(ended) && ended.from === world.now) return;
  listOutage(world, vm.id, ended, world.now);
  vm.pastOutages = withEnded(vm.pastOutages, ended);
};

const haveSameRoot = (history: History, a: SimEventId, b: SimEventId): boolean =>
  chainOf(history, a).at(0)?.id === chainOf(history, b).at(0)?.id;

/** Returns a freeze and the stop that ends it as one outage, or null if they do not have the same root cause. */
export const continuedBy = (history: History, freeze: Outage, stop: Outage): Outage | null =>
  freeze.from < stop.from && !stop.planned && haveSameRoot(history, freeze.because, stop.because)
    ? { ...stop, from: freeze.from, frozenUntil: stop.from }
    : null;

export const listOtherOutage = ({ outages }: Pick<World, 'outages'>, outage: OtherOutage): void => {
  if ((outages.others ??= []).push(outage) > OUTAGES_LISTED) outages.others.shift();
};
