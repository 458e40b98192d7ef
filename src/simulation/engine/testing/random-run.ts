/**
 * Runs random actions on a random datacenter. One seed determines the world, the mix of actions and their timing. Every
 * settled instant is checked, and the first violation ends the run.
 */
import { MINUTE, type SimMs } from '../../domain/units.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { stateHash } from '../kernel/hash.ts';
import type { Wiring } from '../kernel/kernel.ts';
import { afterHealing } from './after-healing.ts';
import { diceOf } from './dice.ts';
import { followsSoon, mixOf, nextWait, ACTION_GENERATORS } from './random-actions.ts';
import { disasterStep } from './random-disasters.ts';
import { poolActions } from './random-pools.ts';
import { randomScenario, type Size } from './random-scenario.ts';
import { likelyAtSites } from './random-sites.ts';
import { goesOneWay } from './same-way.ts';
import type { Tally } from './tally.ts';
import { watched } from './watched.ts';
import { likelyAtLimits } from './random-move-limits.ts';
import { likelyAtReplicas } from './random-replica-steps.ts';
import { replicaActions } from './random-replicas.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { upgradeStep, UPGRADE_GENERATORS } from './random-upgrades.ts';

export type RunOptions = {
  size?: Size;
  /** Replaces the random datacenter. */
  scenario?: Scenario;
  /** When the actions stop. */
  untilMs?: SimMs;
  wires?: Wiring;
  /** Heals every fault at the end and checks the recovery. */
  heal?: boolean;
  /** Actions added to the drawn mix. Listing one twice doubles its frequency. */
  also?: readonly JournalEntry['name'][];
  /** Called before each action runs. */
  hear?: (engine: Engine, entry: JournalEntry) => void;
};

export type RunResult = {
  seed: string;
  hash: string;
  now: SimMs;
  /** The violations, with their times; empty if the run passed. */
  wrong: string[];
  journal: JournalEntry[];
  instants: number;
  tally: Tally;
};

export const RUN_MS = 30 * MINUTE;

export const randomRun = (seed: string, options: RunOptions = {}): RunResult => {
  const dice = diceOf(`${seed}/orders`);
  const run = watched(options.scenario ?? randomScenario(seed, options.size), { seed, wires: options.wires });
  const { engine } = run;
  const mix = [
    ...mixOf(dice),
    ...poolActions(engine.world),
    ...replicaActions(engine.world),
    ...(options.also ?? []),
  ];
  const journal: JournalEntry[] = [];
  const until = options.untilMs ?? RUN_MS;

  const give = (action: Omit<JournalEntry, 'at'>): boolean => {
    const entry = { at: engine.world.now, ...action } as JournalEntry;
    journal.push(entry);
    options.hear?.(engine, entry);
    return run.order(entry.name, () => engine.order(entry.name, entry.args as never));
  };
  const isUpgrade = options.size === 'upgrade';
  /** Most runs of an upgrade begin with its job, and some let it get far before anything else happens. */
  const beginUpgrade = (): boolean =>
    !isUpgrade ||
    dice.roll() < 0.25 ||
    (give(UPGRADE_GENERATORS.upgradeCluster(engine, dice)) && run.reach(dice.below(until)));
  const isDisaster = options.size === 'disaster';
  const likely = () => {
    if (isUpgrade && dice.roll() < 0.4) return upgradeStep(engine, dice);
    if (isDisaster && dice.roll() < 0.5) return disasterStep(engine, dice);
    return likelyAtLimits(engine, dice) ?? likelyAtReplicas(engine, dice);
  };
  const runActions = (): boolean => {
    for (;;) {
      const soon = journal.at(-1)?.name === 'injectFault' ? followsSoon(dice) : null;
      const at = engine.world.now + (soon ?? nextWait(engine, dice));
      if (at >= until) return run.reach(until);
      if (!run.reach(at)) return false;
      const entry =
        (soon === null ? likely() : null) ??
        ACTION_GENERATORS[soon === null ? (likelyAtSites(engine, dice) ?? dice.pick(mix)) : 'injectFault'](
          engine,
          dice,
        );
      if (entry && !give(entry)) return false;
    }
  };
  const sound =
    run.sound() && beginUpgrade() && runActions() && run.note(...goesOneWay(engine, options.wires));
  // No repair brings back what a disaster has taken.
  if (sound && options.heal && !isDisaster) afterHealing(run, give);
  const { wrong, instants, tally } = run;
  const { now } = engine.world;
  const hash = stateHash(engine.world);
  return { seed, hash, now, wrong, journal, instants, tally };
};
