/** Variants of the analyzed datacenter: its setup with the changes of a fix candidate, at time zero. */
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { NotApplicable } from '../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { repairsIn } from '../../../simulation/engine/answers/recovery/moves.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { matchingRandomSource } from '../../../simulation/what-if/counterparts.ts';
import { isOutOfRepair } from './broken.ts';
import { revised } from './fixes.ts';
import { isUntouched, planSetupOf, startOf, withRepairs, type OpenedDatacenter } from './setup.ts';
import { Testbed } from './testbed.ts';

export class Variants {
  readonly #opened: OpenedDatacenter;
  #setup: Scenario | undefined;
  #start: World | undefined;
  #losesFaults: boolean | undefined;

  /** Pass the `setup` of the datacenter if it is known. */
  constructor(opened: OpenedDatacenter, setup?: Scenario) {
    [this.#opened, this.#setup] = [opened, setup];
  }

  get setup(): Scenario {
    return (this.#setup ??= planSetupOf(this.#opened));
  }

  /** A setup has none of the faults of the history, so each fix of a broken datacenter is tested with its repair. */
  asTested(fixCandidate: FixCandidate): FixCandidate {
    const { history, world } = this.#opened;
    this.#losesFaults ??=
      !isUntouched(history) &&
      isOutOfRepair(world) &&
      repairsIn(startOf(this.setup)).length < Math.max(1, repairsIn(world).length);
    return this.#losesFaults ? { ...fixCandidate, repairs: true } : fixCandidate;
  }

  fileWith(fixCandidate: FixCandidate): Scenario | NotApplicable {
    return revised(fixCandidate.repairs ? withRepairs(this.setup) : this.setup, fixCandidate);
  }

  testbedWith(fixCandidate: FixCandidate): Testbed | NotApplicable {
    const origins = this.fileWith(fixCandidate);
    if ('reason' in origins) return origins;
    this.#start ??= buildWorld(this.setup, this.setup.seed);
    const chance = matchingRandomSource(this.#start, buildWorld(origins, origins.seed));
    return new Testbed(startOf(origins, chance), { chance, origins });
  }
}
