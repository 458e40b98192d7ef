/** Collects the action checks that all visible entries need, and distributes the verdicts to them. */
import type { ActionChecker, ActionVerdicts } from '../console/ui/menus/checked.ts';

type Watcher = { asks: readonly string[]; onChange: () => void };

export class SharedChecker implements ActionChecker {
  readonly #watchers = new Set<Watcher>();
  #verdicts: ActionVerdicts = new Map();
  #asked: ReadonlySet<string> = new Set();
  #rounds = 0;
  #round: number | null = null;
  #onRound: (() => void) | undefined;

  verdicts = (): ActionVerdicts => this.#verdicts;

  /** Changes when an entry needs a check that the last request lacked. Null while no entry is subscribed. */
  round = (): number | null => this.#round;

  onRound = (listener: () => void): (() => void) => {
    this.#onRound = listener;
    return () => (this.#onRound = undefined);
  };

  watch = (asks: readonly string[], onChange: () => void): (() => void) => {
    const watcher = { asks, onChange };
    this.#watchers.add(watcher);
    if (asks.some((ask) => !this.#asked.has(ask))) this.#begin((this.#rounds += 1));
    return () => {
      this.#watchers.delete(watcher);
      // Deferred, because a list that re-renders resubscribes immediately and should keep its verdicts.
      queueMicrotask(() => this.#watchers.size === 0 && this.#rest());
    };
  };

  /** Returns the checks for a request that starts now, and records them as requested. */
  takeAsks(): string[] {
    this.#asked = new Set([...this.#watchers].flatMap(({ asks }) => asks));
    return [...this.#asked];
  }

  tell(verdicts: ActionVerdicts): void {
    if (verdicts.size + this.#verdicts.size === 0) return;
    this.#verdicts = verdicts;
    for (const { onChange } of this.#watchers) onChange();
  }

  #begin(round: number | null): void {
    this.#round = round;
    this.#onRound?.();
  }

  #rest(): void {
    [this.#asked, this.#verdicts] = [new Set(), new Map()];
    this.#begin(null);
  }
}
