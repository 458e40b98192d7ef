/** A simulated learner in a lesson's datacenter, who waits, acts and reads the state of the current step. */
import type { LessonId } from '../../model/course.ts';
import type { LessonAction, StepResult } from '../../model/lesson.ts';
import { LESSONS } from '../../model/lessons/all.ts';
import type { Condition } from '../../../simulation/domain/replay/condition.ts';
import { DAY, type SimMs } from '../../../simulation/domain/units.ts';
import { engineLine } from '../../../cli/engine-line.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { shellOver } from '../../../powershell/testing/shell-lab.ts';
import { unmet } from '../../../simulation/replay/conditions/unmet.ts';
import { solutionActionsOf, stateOf } from '../progress.ts';
import { stepOfAction, lessonRunOf, type LessonHistory } from '../run.ts';
import { datacenterOf } from './datacenters.ts';

export { datacenterOf };

export class Learner {
  history: LessonHistory;
  #steps;
  #since: SimMs;

  constructor(id: LessonId, scenario = datacenterOf(id)) {
    this.#steps = [...LESSONS[id].steps];
    this.#since = LESSONS[id].opensAt ?? 0;
    this.history = { scenario, actions: [], now: this.#since };
  }

  get state() {
    return stateOf(this.#steps[0], this.history, this.#since);
  }

  /** The run up to the present. */
  get run() {
    const run = lessonRunOf(this.history);
    run.player.runUntil(this.history.now);
    return run;
  }

  wait(ms: SimMs): this {
    this.history = { ...this.history, now: this.history.now + ms };
    return this;
  }

  /** Throws if an action is refused. */
  act(...solution: LessonAction[]): this {
    const before = this.history.actions.length;
    this.#take(solution);
    if (this.history.actions.length !== before + solution.length) throw new Error('An action was refused.');
    return this;
  }

  /** Runs an input at a new prompt, which starts where the drawer's does. Returns the output, and throws on failure. */
  async type(input: string): Promise<string> {
    const { engine } = this.run;
    const { scenario, now } = this.history;
    const actions = [...this.history.actions];
    const order: typeof engine.order = (name, args) => {
      const reply = engine.order(name, args);
      if (reply.ok) actions.push({ at: engine.world.now, name, args } as JournalEntry);
      return reply;
    };
    const steps = scenario.orders
      .filter(({ at }) => at > now)
      .map(stepOfAction)
      .map(({ at, take }) => ({ at, take: () => take(engine) }));
    const limit = { at: now + DAY, message: 'The command waited for a day.' };
    const shell = shellOver(engineLine({ ...engine, order }, { steps, limit }), 'firstNode');
    const { outcome, text } = await shell.result(input);
    if (outcome !== 'succeeded') throw new Error(`${input}\n${text}`);
    this.history = { scenario, actions, now: engine.world.now };
    return text;
  }

  /** Throws unless these conditions hold now. */
  sees(...conditions: Condition[]): this {
    const { engine, tally } = this.run;
    const untrue = conditions.flatMap((one) => unmet(engine.world, tally, one));
    if (untrue.length > 0) throw new Error(JSON.stringify(untrue));
    return this;
  }

  solve(): this {
    return this.#take(this.#steps[0].solution);
  }

  /** Waits for the step's result, and moves to the next step. */
  next(): StepResult {
    const { state } = this;
    if (state.kind !== 'done') throw new Error(`The step is not done, but ${state.kind}.`);
    this.#steps.shift();
    this.#since = state.result.at;
    this.wait(Math.max(0, this.#since - this.history.now));
    return state.result;
  }

  #take(solution: LessonAction[]): this {
    const taken = solutionActionsOf({ ...this.#steps[0], solution }, this.history);
    this.history = { ...this.history, actions: [...this.history.actions, ...taken] };
    return this;
  }
}
