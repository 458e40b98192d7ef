/** Tracks whether anyone looks at long work: a view that shows it is open, in a tab that is visible. */
export class Audience {
  #views = 0;
  /** Aborts when the last viewer looks away. Undefined while there is none. */
  #looking: AbortController | undefined;
  #seen = Promise.withResolvers<AbortSignal>();

  /** For `Watch`. */
  readonly whenSeen = (): Promise<AbortSignal> => this.#seen.promise;

  /** Adds a view, and returns the function that removes it. */
  readonly join = (): (() => void) => {
    const update = () => this.#update();
    this.#views += 1;
    document.addEventListener('visibilitychange', update);
    update();
    return () => {
      this.#views -= 1;
      document.removeEventListener('visibilitychange', update);
      // React removes one view and adds the next in the same task, which must not interrupt the work.
      queueMicrotask(update);
    };
  };

  #update(): void {
    if (this.#views > 0 && !document.hidden) {
      this.#seen.resolve((this.#looking ??= new AbortController()).signal);
    } else if (this.#looking) {
      this.#seen = Promise.withResolvers();
      this.#looking.abort();
      this.#looking = undefined;
    }
  }
}
