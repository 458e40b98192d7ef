/**
 * Decides when an answer stops holding. A forecast, plan or verdict is stamped with the state that it is about, and
 * `useIsCurrent` compares that stamp with the state that the window shows.
 */
import type { OperationName } from '../../api/contract/operations.ts';
import { TARGETS_COMMAND } from '../../simulation/domain/business-figures/figure-commands.ts';
import type { SimEvent, SimEventName } from '../../simulation/domain/events.ts';
import { MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { useDatacenter } from '../store/hooks.tsx';

/** Returns a text that stays the same for as long as an answer holds. A running clock alone never changes it. */
export type Basis = (state: DatacenterState) => string;

/** `at` is set for an answer that counts from the present. */
export type Stamp = { basis: Basis; key: string; at?: SimMs };

/**
 * The steps of a start or a move. Each follows an event that counts, and leads to another. Counting them, too, would
 * withdraw a forecast twenty times in one failover.
 */
const STEPS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'groupGoingOnline',
  'groupGoingOffline',
  'diskReserved',
  'diskChecked',
  'addressOnline',
  'configurationOnline',
  'configurationOffline',
  'vmStarting',
  'vmStarted',
  'guestBooted',
  'liveShellReady',
  'liveRound',
  'livePaused',
]);

const lastOf = (events: readonly SimEvent[], counts: (event: SimEvent) => boolean): string => {
  const last = events.findLast(counts);
  // After Undo, and on another branch, another event can have the same id.
  return JSON.stringify([last?.id, last?.at, last?.kind, last?.ids]);
};

export const isCommand = ({ kind, data }: SimEvent, command: string): boolean =>
  kind === 'ordered' && data?.command === command;

/** Every action and every change of state is an event, so the last one identifies the situation. */
export const situationIn = (events: readonly SimEvent[]): string =>
  lastOf(events, (it) => !STEPS.has(it.kind) && !isCommand(it, TARGETS_COMMAND));

/** For what would happen if something failed or was started now. */
export const SITUATION: Basis = ({ events }) => situationIn(events);

/** For what happens if nobody acts. The simulation is deterministic, so only an action or a fault changes that. */
export const LAST_ACTION: Basis = ({ events }) =>
  lastOf(events, ({ kind }) => kind === 'ordered' || kind === 'faultInjected' || kind === 'faultHealed');

/** For what assumes a repaired datacenter. It changes with the objects, and with each action but the `ignored` ones. */
export const setupWithout =
  (...ignored: string[]): Basis =>
  ({ datacenter, events, names }) =>
    `${datacenter?.run} ${names} ${lastOf(events, (it) => it.kind === 'ordered' && !ignored.some((command) => isCommand(it, command)))}`;

/** For costs over years, to which the targets are applied afterward. */
export const DESIGN: Basis = setupWithout(TARGETS_COMMAND);

/**
 * The questions that only read what is or was: lists, charts, settings, and the choices of a control, which the engine
 * checks again. They promise nothing, and stay in sight until they are renewed. Any other question rests on the
 * situation, unless it names another basis.
 */
export const READINGS: ReadonlySet<string> = new Set([
  ...([
    'businessImpact',
    'chronicle',
    'clusterUpdates',
    'copies',
    'enteredMoney',
    'migrationTargets',
    'money',
    'outages',
    'performance',
    'proTips',
    'recentDowntime',
    'recentFailures',
    'replica',
    'replication',
    'serviceOutages',
    'serviceTroubles',
    'services',
    'targets',
    'vmOptions',
    'vmProperties',
    'work',
  ] satisfies OperationName[]),
  // These load several operations at once.
  'list',
  'load',
  'reserveAndSlots',
  'summary',
]);

export const stampOf = (basis: Basis, state: DatacenterState): Stamp => ({
  basis,
  key: basis(state),
  ...(basis === SITUATION && { at: state.at }),
});

/** A clock that has stopped much later has made a jump, after which the times of a forecast are wrong. */
export const isCurrent = ({ basis, key, at }: Stamp, state: DatacenterState): boolean =>
  basis(state) === key && (at === undefined || state.transport.mode !== 'paused' || state.at - at < MINUTE);

/** Whether an answer may be shown. One without a stamp promises nothing. */
export const useIsCurrent = (stamp: Stamp | undefined): boolean =>
  useDatacenter((state) => stamp === undefined || isCurrent(stamp, state));
