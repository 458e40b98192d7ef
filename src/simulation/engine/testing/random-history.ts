/** A datacenter after one to four faults, repairs and actions, all drawn from a seed, at a random instant afterward. */
import type { Fault } from '../../domain/faults.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import type { CommandName, JournalEntry } from '../../protocol/commands.ts';
import { createEngine, type Engine } from '../engine.ts';
import { diceOf, type Dice } from './dice.ts';
import { RANDOM_ACTION_NAMES, ACTION_GENERATORS } from './random-actions.ts';
import { randomScenario } from './random-scenario.ts';
import { likelyAtSites } from './random-sites.ts';
import { likelyAtLimits } from './random-move-limits.ts';
import { replicaActions } from './random-replicas.ts';

/** Actions that take something down, or out of service, are drawn more often than the others. */
const DISRUPTIVE: readonly CommandName[] = [
  'shutDownHost',
  'restartHost',
  'stopClusterService',
  'pauseNode',
  'evictNode',
  'startMaintenanceMode',
  'updateCluster',
  'changeQuorum',
  'saveVm',
  'turnOffVm',
  'quickMigrate',
  'moveVm',
];

const WAITS = [0, 5 * SECOND, 30 * SECOND, 3 * MINUTE, 10 * MINUTE];

const waitOf = (dice: Dice): number => dice.below(dice.pick(WAITS) + 1);

const nameOf = (dice: Dice, isFirst: boolean): CommandName => {
  const roll = dice.roll();
  if (roll < 0.6) return 'injectFault';
  if (roll < 0.75) return isFirst ? 'injectFault' : 'healFault';
  return dice.pick(roll < 0.92 ? DISRUPTIVE : RANDOM_ACTION_NAMES);
};

/** Draws the next action. Most faults take nothing down alone, so a fault is often followed by another of the same kind. */
const drawn = (engine: Engine, dice: Dice, before: readonly JournalEntry[]) => {
  const ofReplicas = replicaActions(engine.world);
  if (ofReplicas.length > 0 && dice.roll() < 0.5)
    return ACTION_GENERATORS[dice.pick(ofReplicas)](engine, dice);
  const name = likelyAtSites(engine, dice) ?? nameOf(dice, before.length === 0);
  const last = before.findLast((entry) => entry.name === 'injectFault')?.args.fault;
  const isAlike = name === 'injectFault' && last !== undefined && dice.roll() < 0.35;
  for (let i = 0; isAlike && i < 200; i += 1) {
    const action = ACTION_GENERATORS.injectFault(engine, dice)!;
    if ((action.args as { fault: Fault }).fault.kind === last.kind) return action;
  }
  return ACTION_GENERATORS[name](engine, dice);
};

export type History = { scenario: Scenario; journal: JournalEntry[]; engine: Engine };

/** Initial actions that reach a state which a few random actions seldom would. Refused actions are skipped. */
export type Opening = (engine: Engine) => Iterable<Omit<JournalEntry, 'at'>>;

export const historyIn = (scenario: Scenario, dice: Dice, opening: Opening = () => []): History => {
  const engine = createEngine(scenario);
  engine.runUntil(0);
  const journal: JournalEntry[] = [];
  for (const action of opening(engine))
    if (engine.order(action.name, action.args as never).ok)
      journal.push({ at: engine.world.now, ...action } as JournalEntry);
  const length = journal.length + 1 + Math.max(dice.below(4), dice.below(4));
  for (let tries = 0; journal.length < length && tries < 30; tries += 1) {
    const action = likelyAtLimits(engine, dice) ?? drawn(engine, dice, journal);
    if (action === null || !engine.order(action.name, action.args as never).ok) continue;
    journal.push({ at: engine.world.now, ...action } as JournalEntry);
    engine.runUntil(engine.world.now + (journal.length < length ? waitOf(dice) : 0));
  }
  engine.runUntil(engine.world.now + Math.max(waitOf(dice), waitOf(dice)));
  return { scenario, journal, engine };
};

/** Half of the histories use one of the `given` scenarios, the others a random datacenter. */
export const randomHistory = (seed: string, given: readonly Scenario[] = []): History => {
  const dice = diceOf(`${seed}/history`);
  const isGiven = given.length > 0 && dice.roll() < 0.5;
  return historyIn(isGiven ? { ...dice.pick(given), seed } : randomScenario(seed), dice);
};

/** Replays the history in a new engine that has never been copied. */
export const replayed = ({ scenario, journal, engine: { world } }: History): Engine => {
  const engine = createEngine(scenario);
  for (const { at, name, args } of journal) {
    engine.runUntil(at);
    engine.order(name, args);
  }
  engine.runUntil(world.now);
  return engine;
};
