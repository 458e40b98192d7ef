/** A history as steps that can be repeated, in its own datacenter and in a changed one. */
import { isNoteAction } from '../domain/actions/notes.ts';
import type { Change } from '../domain/replay/changes.ts';
import type { NotApplicable, RefusedAction, SavedHistory } from '../domain/replay/comparison.ts';
import { eventSentence } from '../domain/outages/event-text.ts';
import { refusalText } from '../domain/refusals.ts';
import type { Scenario, TimedAction } from '../domain/scenario.ts';
import type { SimMs } from '../domain/units.ts';
import { serviceDowntime } from '../engine/answers/recent.ts';
import { buildWorld } from '../engine/build.ts';
import { applicationOutages, memberOfOutage } from '../engine/business/downtime.ts';
import { machineOutages } from '../engine/business/figures/losses.ts';
import type { Engine } from '../engine/wiring/core.ts';
import { eventOf } from '../engine/kernel/history.ts';
import { shownChecksum } from '../engine/kernel/shown-checksum.ts';
import type { World } from '../engine/kernel/world.ts';
import { nameIn } from '../engine/checks/names.ts';
import { runTimedAction } from '../engine/wiring/by-name.ts';
import { timedActionsOf } from '../engine/random-faults.ts';
import { readWorld } from '../engine/stored/read.ts';
import { same } from '../../lib/same.ts';
import { runToCompletion } from '../../lib/slices.ts';
import type { JournalEntry } from '../protocol/commands.ts';
import type { Saved } from '../protocol/saved.ts';
import { applyChange } from './changes/apply.ts';
import { asPlanned, nodesWithoutPower } from './changes/evacuation.ts';
import { actionFinder, MissingObjectError, matchingRandomSource } from './counterparts.ts';
import type { ReplayPlan } from './replay.ts';
import type { SimEventId } from '../domain/ids.ts';

export type History = Pick<Saved, 'actions' | 'at' | 'shown'> &
  Pick<SavedHistory, 'state'> & { scenario: Scenario };

type ActionRunner = Pick<Engine, 'world' | 'order'>;

type Finder = (changed: World) => JournalEntry[];

/** An action that the original accepted. `events`: the range of the events that it caused immediately, end exclusive. */
export type AcceptedAction = ReplayPlan['steps'][number] & {
  name: JournalEntry['name'];
  events: [SimEventId, SimEventId];
};

type Action = {
  at: SimMs;
  give: (engine: ActionRunner) => unknown;
  /** The file's timed action that this came from, if any. */
  order?: TimedAction;
  /** Known once the original has received the action. `text` is null if the original refused it. */
  meaning?: { text: string | null; find: Finder; planned: Finder | null } & Pick<
    AcceptedAction,
    'name' | 'events'
  >;
};

/**
 * Timed actions come from the file and not from the journal, which lacks those that were refused or are still to come.
 * At the same instant they come first, as they do in the console.
 */
const actionsOf = ({ scenario, actions }: History): Action[] =>
  [
    ...timedActionsOf(scenario).map((action): Action => ({
      at: action.at,
      order: action,
      give: (engine) => runTimedAction(engine, action),
    })),
    ...actions
      .filter(({ order, name }) => order === undefined && !isNoteAction(name))
      .map(({ at, name, args }): Action => ({ at, give: (engine) => engine.order(name, args) })),
  ].toSorted((a, b) => a.at - b.at);

/** Wraps an engine to record the `meaning` of the action that it receives. */
const noting = (engine: Engine, action: Action, scenario: Scenario): ActionRunner => ({
  world: engine.world,
  order: (name, args) => {
    const { world } = engine;
    const entry = { at: action.at, name, args } as JournalEntry;
    const find = actionFinder(world, entry);
    const before = nodesWithoutPower(world, scenario);
    const first = world.nextFact;
    const reply = engine.order(name, args);
    const event = eventOf(world.history, first);
    const planned = asPlanned(entry, before, nodesWithoutPower(world, scenario));
    action.meaning = {
      name,
      events: [first, world.nextFact],
      find,
      planned,
      text: reply.ok ? (event ? eventSentence(event, nameIn(world)) : name) : null,
    };
    return reply;
  },
});

/** Runs an action, and returns the reason if it is refused. */
const attempt = (engine: Engine, { name, args }: JournalEntry): string[] => {
  const reply = engine.order(name, args);
  return reply.ok ? [] : [refusalText(reply).reason];
};

const attemptWith = (change: Change | null, engine: Engine, entry: JournalEntry): string[] => {
  if (change?.kind !== 'liveMigration' || entry.name !== 'quickMigrate') return attempt(engine, entry);
  const { cluster } = engine.world.hosts[entry.args.to];
  if (cluster === null || engine.world.clusters[cluster].name !== change.name) return attempt(engine, entry);
  const notLive = attempt(engine, { ...entry, name: 'liveMigrate' });
  if (notLive.length === 0) return [];
  // Leaving the virtual machine where it is would count as downtime that was saved.
  const notQuick = attempt(engine, entry);
  return notQuick.length > 0 ? notQuick : [`${notLive[0]} A quick migration was used instead.`];
};

const repeat = (change: Change | null, engine: Engine, { at, give, meaning }: Action): RefusedAction[] => {
  // The file heals a fault that is not active in the original, but may be here.
  if (!meaning) return (give(engine), []);
  const { text, planned } = meaning;
  const find = change?.kind === 'evacuation' && planned ? planned : meaning.find;
  const describeRefusals = (reasons: string[]) =>
    text === null ? [] : reasons.map((reason) => ({ at, action: text, reason }));
  try {
    return describeRefusals(find(engine.world).flatMap((entry) => attemptWith(change, engine, entry)));
  } catch (error) {
    if (error instanceof MissingObjectError) return describeRefusals([error.message]);
    throw error;
  }
};

/** A replay plan whose steps refer to their timed action in the file (`order`). */
export type RedesignedPlan = Omit<ReplayPlan, 'steps'> & {
  steps: (ReplayPlan['steps'][number] & { order: TimedAction | undefined })[];
};

/** Lists all downtime and slowness. The checksum `shown` covers only the last stops of machines, and no frozen time. */
const downtimeListOf = (world: World): string[] =>
  [
    ...[...machineOutages(world), ...applicationOutages(world)].map((it) => [
      memberOfOutage(it),
      it.from,
      it.to,
      it.planned,
    ]),
    ...runToCompletion(serviceDowntime(world)).flatMap(({ of, spans }) =>
      spans.map(({ from, to, kind }) => [of, from, to, kind]),
    ),
  ]
    .map(String)
    .sort();

export type ReplayPlans = {
  /** The state that the history has led to, if it came with one. */
  record: World | null;
  original: ReplayPlan;
  /**
   * Returns the plan with changes. It can run only as far as the original has run. Only the first change may alter the
   * actions.
   */
  changed: (change: Change, ...more: Change[]) => ReplayPlan | NotApplicable;
  /** Like `changed`, for any other design. Timed actions that its file lacks are left out. */
  redesigned: (scenario: Scenario) => RedesignedPlan;
  /** The actions so far, to be repeated with some of them left out. */
  taken: () => AcceptedAction[];
  /** False once the original has reached the end of the history with another result than the stored one. */
  isFaithful: () => boolean;
};

export const replayPlansOf = (history: History): ReplayPlans => {
  const { scenario } = history;
  const actions = actionsOf(history);
  const record = history.state ? readWorld(history.state, scenario) : null;
  const isAsRecorded = (world: World) =>
    shownChecksum(world) === history.shown &&
    (!record || same(downtimeListOf(world), downtimeListOf(record)));
  let isFaithful = true;
  const steps: ReplayPlan['steps'] = [
    ...actions.map((action) => ({
      at: action.at,
      take: (engine: Engine) => void action.give(noting(engine, action, scenario)),
    })),
    { at: history.at, take: ({ world }) => void (isFaithful = isAsRecorded(world)) },
  ];
  const planFor = (changed: Scenario, change: Change | null, kept: readonly Action[]) => ({
    scenario: changed,
    chance: matchingRandomSource(buildWorld(scenario, scenario.seed), buildWorld(changed, changed.seed)),
    steps: kept.map((action) => ({
      at: action.at,
      order: action.order,
      take: (engine: Engine) => repeat(change, engine, action),
    })),
  });
  return {
    record,
    original: { scenario, steps: steps.toSorted((a, b) => a.at - b.at) },
    isFaithful: () => isFaithful,
    taken: () =>
      actions.flatMap((action) =>
        action.meaning?.text
          ? {
              at: action.at,
              name: action.meaning.name,
              events: action.meaning.events,
              take: (engine: Engine) => repeat(null, engine, action),
            }
          : [],
      ),
    changed: (change, ...more) => {
      const changed = applyChange(scenario, change, ...more);
      return 'reason' in changed ? changed : planFor(changed, change, actions);
    },
    redesigned: (changed) => {
      const actionKeys = new Set(timedActionsOf(changed).map((action) => JSON.stringify(action)));
      return planFor(
        changed,
        null,
        actions.filter(({ order }) => !order || actionKeys.has(JSON.stringify(order))),
      );
    },
  };
};
