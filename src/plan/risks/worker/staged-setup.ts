/** A setup on which the columns of the table are played. */
import type { Column, Play } from '../../../simulation/domain/failures/outcome.ts';
import { type FailureKind, isEveryday } from '../../../simulation/domain/failures/strike.ts';
import { settingOf, type Setting } from '../../../simulation/replay/play/failures/play.ts';
import type { Analysis } from '../model/analysis.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { worldFor } from '../../../simulation/replay/play/failures/stage.ts';
import { hostAnalysisOf, withFiles } from './from-files.ts';
import { playCases } from '../../../simulation/replay/play/failures/all-cases.ts';
import { withAssumedMemory } from '../model/table/assumptions.ts';
import { columnOf } from '../../../simulation/domain/failures/column.ts';

export class StagedSetup {
  readonly setup: Scenario;
  /** For all failures but the attack, which strikes at night. */
  readonly day: Setting;
  #analysis: Analysis | null | undefined;

  constructor(setup: Scenario) {
    this.setup = setup;
    this.day = settingOf(worldFor(setup, 'host'), setup);
  }

  /** Null unless the setup was imported. */
  get analysis(): Analysis | null {
    if (this.#analysis === undefined) this.#analysis = hostAnalysisOf(this.setup);
    return this.#analysis;
  }

  /** The cases as they are simulated, whatever the files of an import show. */
  *playCases(failure: FailureKind, playsAll = false): Generator<undefined, Play[]> {
    const { setup, day } = this;
    const setting = failure === 'ransomware' ? settingOf(worldFor(setup, failure), setup) : day;
    return (yield* playCases(setting, failure, playsAll)).map((it) => withAssumedMemory(it, setup));
  }

  /** Corrects the cases of a failure by what the files of an import show. */
  asInFiles(failure: FailureKind, plays: Play[]): Play[] {
    const analysis = isEveryday(failure) && this.analysis;
    return analysis ? withFiles(this.day, analysis, plays) : plays;
  }

  *play(failure: FailureKind, playsAll = false): Generator<undefined, Column> {
    return columnOf(
      failure,
      this.day.rows,
      this.asInFiles(failure, yield* this.playCases(failure, playsAll)),
    );
  }
}
