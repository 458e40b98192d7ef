/** A learner in the datacenter of a lesson, who waits, acts and asks for the state of the current step. */
import { readFileSync } from 'node:fs';
import type { LessonId } from '../../../domain/learn/course.ts';
import type { LessonOrder, StepResult } from '../../../domain/learn/lesson.ts';
import { LESSONS } from '../../../domain/learn/lessons/all.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import type { SimMs } from '../../../domain/units.ts';
import { parseScenarioText } from '../../../scenario/parse.ts';
import { solutionOf, stateOf } from '../follow.ts';
import { runOf, type History } from '../run.ts';

export const datacenterOf = (id: LessonId): Scenario => {
  const read = parseScenarioText(readFileSync(`public/lessons/${id}.json`, 'utf8'));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
};

export class Learner {
  history: History;
  #steps;
  #since: SimMs = 0;

  constructor(id: LessonId, scenario = datacenterOf(id)) {
    this.#steps = [...LESSONS[id].steps];
    this.history = { scenario, actions: [], now: 0 };
  }

  get state() {
    return stateOf(this.#steps[0], this.history, this.#since);
  }

  /** The run up to the present. */
  get run() {
    const run = runOf(this.history);
    run.player.runUntil(this.history.now);
    return run;
  }

  wait(ms: SimMs): this {
    this.history = { ...this.history, now: this.history.now + ms };
    return this;
  }

  /** Throws if an action is refused. */
  act(...solution: LessonOrder[]): this {
    const before = this.history.actions.length;
    this.#take(solution);
    if (this.history.actions.length !== before + solution.length) throw new Error('An action was refused.');
    return this;
  }

  solve(): this {
    return this.#take(this.#steps[0].solution);
  }

  /** Waits for the result of the step, and goes on to the next one. */
  next(): StepResult {
    const { state } = this;
    if (state.kind !== 'done') throw new Error(`The step is not done, but ${state.kind}.`);
    this.#steps.shift();
    this.#since = state.result.at;
    this.wait(Math.max(0, this.#since - this.history.now));
    return state.result;
  }

  #take(solution: LessonOrder[]): this {
    const taken = solutionOf({ ...this.#steps[0], solution }, this.history);
    this.history = { ...this.history, actions: [...this.history.actions, ...taken] };
    return this;
  }
}
