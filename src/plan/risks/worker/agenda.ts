/** Orders the questions of an analysis and combines their answers. The result does not depend on the number of workers. */
import {
  isSingle,
  staysDown,
  type Analysis,
  type CaseCell,
  type FailureCase,
  type Remedy,
  type Survey,
  type Risk,
} from '../model/analysis.ts';
import { caseOriginOf } from '../model/origins.ts';
import { risksOf } from './group.ts';
import type { RemedyGoal } from './remedy.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

/** `place` is the index of the first case, or of the risk. */
export type RisksQuestion =
  | { place: number; cases: FailureCase[] }
  | { place: number; goals: RemedyGoal[]; reasons: DownReason[] };

export type RisksAnswer = { place: number; cells: CaseCell[] } | { place: number; remedy: Remedy };

/** Cases with the same node in maintenance share their setup, so one worker gets several in a batch. */
const MAX_BATCH_SIZE = 16;

const questionsOf = ({ cases }: Survey): RisksQuestion[] => {
  const questions: Extract<RisksQuestion, { cases: unknown }>[] = [];
  for (const [place, one] of cases.entries()) {
    const last = questions.at(-1)?.cases ?? [];
    const isAlike = last[0]?.kind === 'maintenance' && last[0].hosts[0] === one.hosts[0];
    if (isAlike && last.length < MAX_BATCH_SIZE) last.push(one);
    else questions.push({ place, cases: [one] });
  }
  return questions;
};

export class AnalysisAgenda {
  readonly #survey: Survey;
  readonly #cells: (CaseCell | null)[];
  readonly #weakPoints: Risk[] = [];
  readonly #questions: RisksQuestion[];
  /** The indexes of the single failures, and of the other cases. A stage is removed once its risks are known. */
  readonly #stages: number[][];

  constructor(survey: Survey) {
    const places = [...survey.cases.keys()];
    this.#survey = survey;
    this.#cells = places.map(() => null);
    this.#questions = questionsOf(survey);
    this.#stages = [true, false].map((single) =>
      places.filter((place) => isSingle(survey.cases[place]) === single),
    );
    this.#endStages();
  }

  get isComplete(): boolean {
    return this.#stages.length === 0 && this.#weakPoints.every(({ remedy }) => remedy !== null);
  }

  next(): RisksQuestion | undefined {
    return this.#questions.shift();
  }

  add(answer: RisksAnswer): void {
    const { place } = answer;
    if ('remedy' in answer) this.#weakPoints[place] = { ...this.#weakPoints[place], remedy: answer.remedy };
    else this.#cells.splice(place, answer.cells.length, ...answer.cells);
    this.#endStages();
  }

  /** `isLast`: nothing more will be played, so the risks of unfinished stages are included. */
  analysis(isLast = false): Analysis {
    const unfinished = isLast ? this.#pointsAt(this.#stages.flat()) : [];
    const risks = [...this.#weakPoints, ...unfinished];
    return { ...this.#survey, cells: [...this.#cells], weakPoints: risks, isComplete: this.isComplete };
  }

  /**
   * Finds the risks of each finished stage. Their remedies are queued first, so those of single failures precede the
   * pairs.
   */
  #endStages(): void {
    while (this.#stages[0]?.every((place) => this.#cells[place] !== null)) {
      const points = this.#pointsAt(this.#stages.shift()!);
      const first = this.#weakPoints.length;
      this.#weakPoints.push(...points);
      this.#questions.unshift(
        ...points.map((it, i) => ({
          place: first + i,
          goals: this.#goalsOf(it),
          reasons: this.#reasonsOf(it),
        })),
      );
    }
  }

  #pointsAt(places: readonly number[]): Risk[] {
    const survey = this.#survey;
    return risksOf(places, survey.cases, this.#cells).map((point) =>
      survey.imported
        ? { ...point, origin: caseOriginOf(survey, survey.cases[point.worst], point.reasons) }
        : point,
    );
  }

  #reasonsOf({ reasons, worst }: Risk) {
    return reasons.length > 0 ? reasons : this.#cells[worst]!.reasons;
  }

  #goalsOf({ cases, worst, machines, applications }: Risk): RemedyGoal[] {
    const own = new Set([...machines, ...applications]);
    return [worst, ...cases.filter((place) => place !== worst)].map((place) => {
      const cell = this.#cells[place]!;
      const down = [...cell.machines, ...cell.applications].filter(staysDown).map(({ name }) => name);
      return { one: this.#survey.cases[place], excused: down.filter((name) => !own.has(name)) };
    });
  }
}
