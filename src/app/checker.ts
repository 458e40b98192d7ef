/** Asks the engine about all entries that are shown, in one request, and again when the datacenter has changed. */
import type { Client } from '../client/client.tsx';
import { askVerdicts } from '../client/verdicts.ts';
import type { DatacenterState, DatacenterStore } from '../store/datacenter-store.ts';
import type { Checker, Verdicts } from '../ui/menus/checked.ts';

/** While the clock runs, records change with every frame. A slow answer is renewed after `REST` times its duration. */
const AGAIN_MS = 400;
const REST = 5;
/** A few refusals depend on time alone, such as that for a LUN that fills up. */
const AGED_MS = 5_000;

/** `scope` is only there so that a jump in time gets another checker, without the answers of this one. */
export type Checked = Pick<Client, 'transporter' | 'view'> & { store: DatacenterStore; scope: string };

type Watcher = { asks: readonly string[]; onChange: () => void };

export class EngineChecker implements Checker {
  readonly #of: Checked;
  readonly #watchers = new Set<Watcher>();
  #verdicts: Verdicts = new Map();
  /** The datacenter when the last request began, and when and for how long that ran. */
  #last: { state: DatacenterState; wallMs: number; tookMs: number } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isAsking = false;
  #hasNew = false;
  #unsubscribe: (() => void) | undefined;

  constructor(of: Checked) {
    this.#of = of;
  }

  verdicts = (): Verdicts => this.#verdicts;

  watch = (asks: readonly string[], onChange: () => void): (() => void) => {
    const watcher = { asks, onChange };
    this.#watchers.add(watcher);
    this.#unsubscribe ??= this.#of.store.subscribe(() => this.#plan());
    this.#hasNew ||= asks.some((ask) => !this.#verdicts.has(ask));
    this.#plan();
    return () => {
      this.#watchers.delete(watcher);
      // A list that is drawn again watches again at once, and keeps its answers.
      queueMicrotask(() => this.#watchers.size === 0 && this.#rest());
    };
  };

  #rest(): void {
    clearTimeout(this.#timer);
    this.#unsubscribe?.();
    this.#unsubscribe = undefined;
    this.#verdicts = new Map();
  }

  /** Returns null if the answers are current. */
  #waitMs(): number | null {
    if (this.#hasNew || this.#last === null) return 0;
    const { state, wallMs, tookMs } = this.#last;
    const { versions, at, veiled, transport } = this.#of.store.getState();
    const isChanged = versions !== state.versions || veiled !== state.veiled;
    if (!isChanged && at === state.at) return null;
    if (transport.mode !== 'playing') return 0;
    return wallMs + Math.max(isChanged ? AGAIN_MS : AGED_MS, REST * tookMs) - performance.now();
  }

  #plan(): void {
    clearTimeout(this.#timer);
    const waitMs = this.#isAsking || this.#watchers.size === 0 ? null : this.#waitMs();
    if (waitMs !== null) this.#timer = setTimeout(() => void this.#ask(), Math.max(0, waitMs));
  }

  async #ask(): Promise<void> {
    const asks = new Set([...this.#watchers].flatMap((watcher) => watcher.asks));
    const [state, wallMs] = [this.#of.store.getState(), performance.now()];
    [this.#isAsking, this.#hasNew] = [true, false];
    // Without an answer the entries are enabled, and choosing one shows what is wrong.
    const verdicts = await askVerdicts(this.#of, [...asks]).catch((): Verdicts => new Map());
    this.#isAsking = false;
    this.#last = { state, wallMs, tookMs: performance.now() - wallMs };
    if (this.#watchers.size === 0) return;
    this.#hasNew ||= [...this.#watchers].some((watcher) => watcher.asks.some((ask) => !asks.has(ask)));
    if (JSON.stringify([...verdicts]) !== JSON.stringify([...this.#verdicts])) {
      this.#verdicts = verdicts;
      for (const { onChange } of this.#watchers) onChange();
    }
    this.#plan();
  }
}
