/** Plays a disaster with the inputs of some answers, by the function that also gives the runbook. */
import { cachedIn } from '../../../lib/cached-in.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { RECOVERY_FIGURES } from '../../../simulation/domain/backup/recovery-times.ts';
import { cellOf } from '../../../simulation/domain/failures/judge.ts';
import type { Play } from '../../../simulation/domain/failures/outcome.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { isLocalDisks } from '../../../simulation/domain/storage/local-disks.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { PlayedDisaster } from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import { periodCost } from '../../../simulation/engine/business/figures/cost.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import { recoveryTime } from '../../../simulation/engine/hardware/recovery-times.ts';
import { courseIn, fileOf, stagedIn } from '../../../simulation/replay/play/failures/course.ts';
import { playFailure, settingOf, type Setting } from '../../../simulation/replay/play/failures/play.ts';
import { worldFor } from '../../../simulation/replay/play/failures/stage.ts';
import type { StrikeFile } from '../../story/staged-strike.ts';
import { withBlockingStep, withFirstService } from '../model/changes.ts';
import type { Inputs, RoomOutcome } from '../model/tabletop.ts';

export type RoomPlay = { play: Play; outcome: RoomOutcome; course: StrikeFile };

type Part = keyof typeof RECOVERY_FIGURES;

export class RoomPlays {
  readonly setup: Scenario;
  readonly strike: RunbookStrike;
  readonly currency: string;
  /** That of the runbook, whose rows all outcomes have. */
  readonly setting: Setting;
  readonly #plays = new Map<string, RoomPlay>();

  constructor(setup: Scenario, strike: RunbookStrike) {
    this.setup = setup;
    this.strike = strike;
    this.setting = settingOf(worldFor(setup, strike.failure), setup);
    this.currency = figuresIn(this.setting.world).currency;
  }

  with(inputs: Inputs): RoomPlay {
    return cachedIn(this.#plays, JSON.stringify(inputs), () => this.#play(inputs));
  }

  /** Returns the figures that the inputs lengthen or shorten. */
  #figuresWith({ decisionMs, hardwareMs }: Inputs) {
    const { world } = this.setting;
    const { fault } = stagedIn(world, this.strike);
    const isLocal = fault?.kind === 'arrayDestroyed' && isLocalDisks(world.arrays[fault.array]);
    const ofStorage = isLocal ? 'replaceLocalDisks' : 'replaceArray';
    const changes: [Part, number | undefined][] = [
      [isLocal ? 'decideForHost' : 'decideForSite', decisionMs],
      [this.strike.failure === 'site' ? 'replaceSite' : ofStorage, hardwareMs],
    ];
    return changes.flatMap(([part, ms]) => {
      const [name, unit] = RECOVERY_FIGURES[part];
      return ms ? [[name, (recoveryTime(world, part) + ms) / unit] as const] : [];
    });
  }

  #setupWith(inputs: Inputs): Scenario {
    const { first } = inputs;
    const figures = this.#figuresWith(inputs);
    const delayMs = (inputs.delayMs ?? 0) + (inputs.evidenceMs ?? 0);
    const setup = first === undefined ? this.setup : withFirstService(this.setup, first);
    if (!delayMs && figures.length === 0) return setup;
    const wait = { text: 'Wait', minutes: delayMs / MINUTE };
    return {
      ...setup,
      ...(delayMs > 0 && { runbook: withBlockingStep(setup.runbook, wait, this.strike.failure) }),
      ...(figures.length > 0 && { money: { perHour: {}, ...setup.money, ...Object.fromEntries(figures) } }),
    };
  }

  #play(inputs: Inputs): RoomPlay {
    const { strike } = this;
    const setup = this.#setupWith(inputs);
    const world = setup === this.setup ? this.setting.world : worldFor(setup, strike.failure);
    const failure = stagedIn(world, strike);
    let played!: PlayedDisaster;
    // Services are found by their names, so the rows of the runbook also serve another order.
    const play = playFailure({ ...this.setting, world }, failure, {
      copies: inputs,
      onPlayed: (it) => (played = it),
    });
    const cells = this.setting.rows.map((row, i) => cellOf(row, strike, play.services[i]));
    const isBack = cells.every(({ downtimeMs }) => downtimeMs !== null);
    const cost = isBack ? runToCompletion(periodCost(played.world, { from: world.now })) : null;
    return {
      play,
      outcome: { cells, cost: cost && { amount: cost.total, isComplete: cost.isComplete } },
      course: fileOf(setup, strike, courseIn(world, failure, played)),
    };
  }
}
