/**
 * Keeps writes to the browser's storage in memory until the user agrees to them. Other local files can read what a local
 * file stores, so real names and entered money wait here. A page from a server has no such object, and stores everything at once.
 */

declare global {
  /** Set by the loader of a local file, unless its user has agreed before. */
  var heldWrites: HeldWrites | undefined;
  /** Its counterpart in a worker: resolves, and is removed, when the user agrees. */
  var storageConsent: Promise<void> | undefined;
}

export class HeldWrites {
  readonly #writes = new Map<string, () => unknown>();
  readonly #listeners = new Set<() => void>();
  readonly #onAgreed: () => unknown;
  #holdsAll = false;
  #hasAgreed = false;

  /** `onAgreed` must have stored the consent when it resolves, or a crash would leave stored work without it. */
  constructor(onAgreed: () => unknown) {
    this.#onAgreed = onAgreed;
  }

  /**
   * To be called when a private datacenter is open. All later work is held with it: stored work refers to other
   * stored work, and any of it may repeat a name or an amount.
   */
  holdAll(): void {
    if (this.#holdsAll || this.#hasAgreed) return;
    this.#holdsAll = true;
    this.#notify();
  }

  /** While held writes are being stored, later ones queue behind them. */
  mustHold(isPrivate = false): boolean {
    return this.#hasAgreed ? this.#writes.size > 0 : this.#holdsAll || isPrivate;
  }

  /** Replaces the write with the same key, or with null only drops it. */
  hold(key: string, write: (() => unknown) | null): void {
    this.#writes.delete(key);
    if (write) this.#writes.set(key, write);
    this.#notify();
  }

  /** Rejects if the browser cannot store a write, which then stays held with those after it. */
  async agree(): Promise<void> {
    await this.#onAgreed();
    this.#hasAgreed = true;
    for (const [key, write] of this.#writes) {
      await write();
      if (this.#writes.get(key) === write) this.#writes.delete(key);
    }
    this.#holdsAll = false;
    this.#notify();
  }

  readonly held = (): 'all' | 'some' | 'nothing' => {
    if (this.#holdsAll) return 'all';
    return this.#writes.size > 0 ? 'some' : 'nothing';
  };

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
