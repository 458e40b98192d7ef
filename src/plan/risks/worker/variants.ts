/** Variants of the analyzed datacenter: its history is replayed with a fix candidate's changes, as in Compare. */
import type { NotApplicable } from '../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { ImportFindings } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { engineOn, type Engine } from '../../../simulation/engine/wiring/core.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import type { RandomSource } from '../../../simulation/engine/kernel/kernel.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { lazyEngineParts } from '../../../simulation/engine/wiring/lazy-rules.ts';
import { repairsIn } from '../../../simulation/engine/answers/recovery/moves.ts';
import { poolsCatchingUp } from '../../../simulation/engine/hardware/pools.ts';
import { wiring } from '../../../simulation/engine/wiring/wiring.ts';
import {
  replayPlansOf,
  type History,
  type ReplayPlans,
  type RedesignedPlan,
} from '../../../simulation/what-if/history.ts';
import { Replay, type ReplayPlan } from '../../../simulation/what-if/replay.ts';
import { revised } from './fixes.ts';
import { namesToday, renamedIn, withNamesOfFile } from './renamed.ts';
import { Testbed } from './testbed.ts';

/** A repair can need another one first, as a paused node needs its host. Together the rounds outlast the hourly retry. */
const ROUNDS = 3;
const ROUND_MS = 30 * MINUTE;

export const NOT_REPEATABLE =
  'Changes cannot be tested, because this version does not reach the same state when it runs the history again.';

export const repairAll = ({ world, order, runUntil }: Pick<Engine, 'world' | 'order' | 'runUntil'>): void => {
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { name, args } of repairsIn(world)) order(name, args);
    runUntil(world.now + ROUND_MS);
  }
  for (const { pool } of poolsCatchingUp(world)) runUntil(Math.max(world.now, pool.healthyAt ?? 0));
};

const repaired = (world: World, randomSource?: RandomSource): World => {
  repairAll(engineOn(world, wiring, () => lazyEngineParts, randomSource));
  return world;
};

export class Variants {
  readonly #history: History;

  #plans: ReplayPlans | undefined;
  #renamed: ImportFindings['renamed'] = [];

  constructor(history: History) {
    this.#history = history;
  }

  /** False if replaying the history gives another state, so that no change can be tested. */
  get isRepeatable(): boolean {
    return this.#ranOriginal().isFaithful();
  }

  /** Runs the history again, without any change. */
  unchanged(): World {
    return this.#run(this.#ranOriginal().original);
  }

  /** `original`: the unchanged datacenter at the start of its cases. */
  testbedWith(fixCandidate: FixCandidate, original: World): Testbed | NotApplicable {
    const { repairs, changes, fixes = [] } = fixCandidate;
    if (changes.length + fixes.length === 0)
      return new Testbed(repaired(copy(original)), { origins: this.#history.scenario });
    const plan = this.planWith(fixCandidate);
    if ('reason' in plan) return plan;
    const { chance, scenario: origins } = plan;
    const world = this.#run(plan);
    return new Testbed(repairs ? repaired(world, chance) : world, { chance, origins });
  }

  /** Returns the replay plan for the changed design, without the repairs. */
  planWith(fixCandidate: FixCandidate): RedesignedPlan | NotApplicable {
    if (!this.isRepeatable) return { reason: NOT_REPEATABLE };
    const scenario = revised(this.#history.scenario, withNamesOfFile(fixCandidate, this.#renamed));
    return 'reason' in scenario ? scenario : this.planOf(scenario);
  }

  /** Returns the plan that replays the history in any other design. */
  planOf(scenario: Scenario): RedesignedPlan | NotApplicable {
    return this.isRepeatable ? this.#ranOriginal().redesigned(scenario) : { reason: NOT_REPEATABLE };
  }

  #ranOriginal(): ReplayPlans {
    if (this.#plans === undefined) {
      this.#plans = replayPlansOf(this.#history);
      this.#renamed = renamedIn(namesToday(this.#run(this.#plans.original), this.#history.scenario.vms));
    }
    return this.#plans;
  }

  #run(plan: ReplayPlan): World {
    const work = new Replay(plan).run(this.#history.at);
    for (;;) {
      const next = work.next();
      if (next.done) return next.value.world;
    }
  }
}
