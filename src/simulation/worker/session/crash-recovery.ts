/** Stops the simulation after an internal error, and returns to the last sound state before it. */
import { messageOf } from '../../../lib/message-of.ts';
import { continueWith } from './adopt.ts';
import type { FailedAction, SessionContext } from './context.ts';
import { crashOf, nextIndex } from './datacenter.ts';

/**
 * Drops the engine at once, so that nothing shows or stores its state, and starts the search for the last sound state.
 * `thrown` is the action that threw.
 */
export const recoverFromCrash = (ctx: SessionContext, cause: unknown, thrown?: FailedAction): void => {
  const { current, parts, clock } = ctx;
  if (!current?.engine || current.crash) return;
  const { record, entries, tree } = current;
  const end = { at: current.engine.world.now, entries: nextIndex(current) };
  const all = thrown
    ? [...entries, { ...thrown, run: record.run, index: end.entries, reply: null }]
    : entries;
  const crash = crashOf(record, all, { at: end.at, message: messageOf(cause) });
  const paused = { ...ctx.playbackSetting(), mode: 'paused' } as const;
  const broken = (ctx.current = { record, engine: null, entries, tree, crash });
  ctx.opened(null, paused);
  // The clock is stored as paused just before the error, because a reload may come before the search has ended.
  void ctx.recorder.mark({ ...end, ...paused, run: record.run, at: Math.max(0, end.at - 1) });
  const rewind = async () => {
    const { rewound, beforeError } = await import('./resume.ts');
    const sound = await rewound({ parts, clock }, broken, end);
    if (!sound || ctx.current !== broken) return;
    const lost = all.slice(sound.entries.length);
    const stop = { lost, crash: { ...crash, before: beforeError(sound, lost) } };
    await continueWith(ctx, { ...sound, stop }, paused);
  };
  ctx.rewinding = rewind()
    // If the code for the search cannot be loaded, the windows have no state to show, and say so.
    .catch(() => {})
    .then(() => {
      ctx.rewinding = null;
      ctx.noticed();
    });
};
