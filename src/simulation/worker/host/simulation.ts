/** Connects the running engine with the invariant checks, the autosaver and the frames. */
import type { Engine } from '../../engine/wiring/core.ts';
import type { Checkpoint } from '../../replay/timeline/timeline.ts';
import type { FrameSource } from '../frames/frame-feed.ts';
import type { PlaybackSetting } from '../session/datacenter.ts';
import type { HostContext } from './context.ts';

/** Stops the simulation if a check is due and finds a false invariant. Returns whether the simulation continues. */
export const checkHealth = ({ session, health }: HostContext): boolean => {
  const engine = session.current()?.engine;
  const wrong = engine ? health(engine.world) : [];
  if (wrong.length > 0) session.fail(new Error(wrong.join('\n')));
  return wrong.length === 0;
};

/** Notifies the frame feeds of the present and of the past that something may have changed. */
export const pokeFeeds = (host: HostContext): void => {
  host.feed.poke();
  host.travel?.poke();
};

/** Stores a pause before the windows see it. Otherwise a reload could find the clock running, or at an earlier time. */
export const storePause = ({ gate, autosaver }: HostContext): Promise<void> => gate.during(autosaver.mark);

/** Checks, stores and shows the result of a slice of simulation that took `busyMs`. */
export const afterSlice = (host: HostContext, busyMs: number): void => {
  const { session, playback, autosaver } = host;
  if (!checkHealth(host)) return;
  const setting = playback.playbackSetting();
  session.current()?.drillController?.watch(setting, setting.mode !== playback.transport().mode);
  if (playback.transport().mode === 'playing') autosaver.worked(busyMs);
  else void storePause(host);
  pokeFeeds(host);
};

/** Switches playback to another engine, or to none. The feeds are reset, so that each window gets a full frame next. */
export const replaceEngine = (host: HostContext, engine: Engine | null, setting: PlaybackSetting): void => {
  host.playback.unload();
  if (engine) host.playback.load(engine, setting);
  host.epoch += 1;
  host.travel?.reset();
  host.feed.reset();
};

/** Returns the checkpoint to store. It checks the invariants first, because no slice does while the clock is paused. */
export const checkpointToStore = (host: HostContext): Checkpoint | null => {
  checkHealth(host);
  host.travel?.keepPresent();
  return host.session.checkpoint();
};

/** Returns what a frame of the present is made from, or null if there is no engine or frames are held back. */
export const frameSourceOf = ({ session, gate, playback, epoch }: HostContext): FrameSource | null => {
  const state = session.current();
  return state?.engine && gate.letsFrameOut()
    ? {
        ...state,
        engine: state.engine,
        transport: playback.transport(),
        epoch,
        past: null,
        exercise: session.shown(),
        isStaged: playback.hasLegs(),
      }
    : null;
};
