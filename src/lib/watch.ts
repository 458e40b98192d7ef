/** How a caller follows long work: its progress, its cancellation, and whether anyone is looking. */

/** The used part of `AbortSignal`, whose type is not available in this folder. */
export type Signal = { readonly aborted: boolean } & Record<
  'addEventListener' | 'removeEventListener',
  (type: 'abort', listener: () => void) => void
>;

export type Watch<Progress = never> = {
  signal?: Signal;
  onProgress?: (progress: Progress) => void;
  /**
   * Resolves once someone looks at the work, to a signal that aborts when the last one looks away. In between, the work
   * is paused. Without it, the work never pauses.
   */
  whenSeen?: () => Promise<Signal>;
};
