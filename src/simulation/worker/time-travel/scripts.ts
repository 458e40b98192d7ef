/** The scripts that are running in any window. They end with their window, so they are not stored. */
import type { GestureInProgress } from '../../replay/timeline/undoing.ts';
import type { Port } from '../environment.ts';
import type { TimeTravelContext } from './context.ts';
import { presentOf } from './seek.ts';

export class Scripts {
  readonly #context: TimeTravelContext;
  /** `line` names the datacenter and the branch that the position belongs to. */
  readonly #running = new Map<string, { port: Port; line: string; begun: GestureInProgress }>();

  constructor(context: TimeTravelContext) {
    this.#context = context;
  }

  /** A script that is already known keeps its beginning, unless it now runs on another branch. */
  add(gesture: string, port: Port): void {
    const line = this.#line();
    if (this.#running.get(gesture)?.line === line) return;
    const begun = { kind: 'script', gesture, ...presentOf(this.#context).end } as const;
    this.#running.set(gesture, { port, line, begun });
  }

  delete(gesture: string): void {
    this.#running.delete(gesture);
  }

  /** Returns the scripts of the current branch, in the order in which they began. */
  all(): GestureInProgress[] {
    for (const [gesture, { port }] of this.#running)
      if (!this.#context.windows.of(port)) this.#running.delete(gesture);
    const current = this.#line();
    return [...this.#running.values()].filter(({ line }) => line === current).map(({ begun }) => begun);
  }

  #line(): string {
    const { record, branch } = presentOf(this.#context);
    return `${record.run} ${branch.id}`;
  }
}
