/**
 * Converts real time to simulated time. For the open datacenter, no other code uses both. It advances in slices within a
 * time budget, and reports the speed that it reaches.
 */
import type { Engine } from '../../engine/wiring/core.ts';
import type { PaceLeg } from '../../domain/film/pace.ts';
import type { SimMs } from '../../domain/units.ts';
import type {
  Speed,
  PacedPlayback,
  PlaybackState,
  PlaybackCommand,
  PlaybackReply,
} from '../../protocol/frames.ts';
import { endOfWait } from '../../replay/play/end-of-wait.ts';
import type { Clock } from '../environment.ts';
import { PlaybackPlan } from './playback-plan.ts';
import { runWithin } from './run-within.ts';
import { ScriptHolds, type PacedWait } from './script-holds.ts';
import { createSpeedGauge } from './speed-gauge.ts';

const SLICE_EVERY_MS = 16;
const BUDGET_MS = 8;
/** The slice interval while only the clock moves, so that a laptop's processor can sleep. */
const CALM_EVERY_MS = 100;
/** "As fast as possible" and "advance" pause only long enough for messages to come in. */
const GREEDY_BUDGET_MS = 30;
const GREEDY_EVERY_MS = 1;
/**
 * Longest real time that one slice can cover, so that the simulation does not catch up after the page was frozen or the
 * computer slept.
 */
const LONGEST_WALL_MS = 250;
/**
 * Caps "as fast as possible", which nothing limits in a quiet datacenter. At one simulated day per second, a person can
 * still follow the clock. Busy periods run as fast as the computer allows.
 */
const MAX_FACTOR = 86_400;

export type Playback = {
  transport: () => PacedPlayback;
  /**
   * The mode and speed to continue with after a reload. An advance or a plan of legs ends in a pause, so it counts as
   * paused.
   */
  playbackSetting: () => Pick<PlaybackState, 'mode' | 'speed'>;
  hasLegs: () => boolean;
  load: (engine: Engine, transport: Pick<PlaybackState, 'mode' | 'speed'>) => void;
  unload: () => void;
  /** Simulates up to the current time, so that an action takes effect at the time that the user sees. */
  catchUp: () => void;
  /** Returns from the pace of a film to 1×, after an action has changed its future. */
  endFilm: () => void;
  /** Runs a playback command, and resolves when it is done. For a step, the result says if no event was due. */
  order: (command: PlaybackCommand) => Promise<Found>;
  /** Pauses simulated time while no window is visible. */
  setSeen: (seen: boolean) => void;
  /** Pauses simulated time while all visible windows show the past. A request to advance still runs. */
  setHeld: (held: boolean) => void;
  /** From now on, time passes only while this script waits. The hold ends with its window, or with the engine. */
  holdFor: (script: string, isOpen: () => boolean) => void;
  release: (script: string) => void;
  /** Resolves when the wait of a script is over. Returns null if the script does not hold the clock. */
  wait: (script: string, wait: PacedWait) => Promise<void> | null;
};

type Found = Pick<PlaybackReply, 'nothingDue'>;

type Options = {
  clock: Clock;
  /** After every slice, with the milliseconds that it took. */
  afterSlice: (busyMs: number) => void;
  failed: (error: unknown) => void;
  /** Whether only the clock moves. If omitted, slices always use the short interval. */
  isCalm?: (engine: Engine) => boolean;
};

const factor = (speed: Speed): number => (speed === 'max' ? MAX_FACTOR : speed);

export const createPlayback = ({ clock, afterSlice, failed, isCalm }: Options): Playback => {
  const gauge = createSpeedGauge();
  const plan = new PlaybackPlan();
  const scripts = new ScriptHolds();
  let engine: Engine | null = null;
  let mode: PlaybackState['mode'] = 'paused';
  let speed: Speed = 1;
  let pace: readonly PaceLeg[] = [];
  let seen = false;
  let held = false;
  let cancel: (() => void) | null = null;
  let lastWall = 0;
  /** The simulated time including fractions of a millisecond, which the engine does not have. */
  let exact = 0;
  let advance: { to: SimMs; done: () => void } | null = null;

  const filmSpeed = () => pace.at(0)?.speed ?? (speed === 1 && !plan.leg ? scripts.speed : undefined);
  const currentSpeed = (): number => filmSpeed() ?? factor(speed);
  const wake = () => scripts.wake();
  const greedy = () => speed === 'max' || advance !== null;
  const running = () => engine !== null && seen && mode === 'playing' && (!held || advance !== null);

  /** Measures real time from now on. To be called after a pause, a change of speed or a jump. */
  const restart = () => {
    lastWall = clock.now();
    exact = engine?.world.now ?? 0;
    pace = pace.filter(({ to }) => to > exact);
    gauge.reset(lastWall, exact, greedy() ? 0 : currentSpeed());
  };

  const setPace = (legs: readonly PaceLeg[]) => {
    if (legs.length + pace.length === 0) return;
    pace = legs;
    restart();
  };

  const endAdvance = () => {
    if (!advance) return;
    const { done } = advance;
    advance = null;
    mode = 'paused';
    done();
  };

  const beginLeg = () => {
    speed = plan.leg?.speed ?? 1;
    if (!plan.leg) mode = 'paused';
    restart();
  };

  const guarded = (run: (engine: Engine) => void) => {
    if (!engine) return;
    const began = clock.now();
    try {
      run(engine);
      afterSlice(clock.now() - began);
    } catch (error) {
      // A rule threw or an invariant is false. Continuing from a wrong state would teach wrong behavior.
      unload();
      failed(error);
    }
  };

  const slice = () =>
    guarded((it) => {
      const wall = clock.now();
      const wallMs = Math.min(wall - lastWall, LONGEST_WALL_MS);
      const legEnd = (plan.leg ?? pace.at(0))?.to ?? Infinity;
      const wanted = advance?.to ?? Math.min(exact + wallMs * currentSpeed(), legEnd);
      const target = Math.min(wanted, scripts.limit(it.world.now));
      lastWall = wall;
      const until = wall + (greedy() ? GREEDY_BUDGET_MS : BUDGET_MS);
      const reached = runWithin(
        it,
        Math.floor(target),
        () => clock.now() >= until,
        scripts.isEmpty ? undefined : wake,
      );
      wake();
      // Time beyond the budget is not made up later: the simulation runs slower, and the gauge reports that.
      exact = reached ? target : it.world.now;
      gauge.note(clock.now(), it.world.now);
      if (!advance && plan.spend(wallMs, it.world.now)) beginLeg();
      if (pace.length > 0 && pace[0].to <= it.world.now) restart();
      if (reached && target === wanted) endAdvance();
    });

  const sleepMs = (): number => {
    if (greedy() && !wake()) return GREEDY_EVERY_MS;
    if (plan.leg || pace.length > 0 || !scripts.isEmpty || !isCalm?.(engine!)) return SLICE_EVERY_MS;
    // Sleeps until a round simulated time, so that the clock's seconds are equally long.
    return Math.ceil(CALM_EVERY_MS - ((exact / factor(speed)) % CALM_EVERY_MS));
  };

  const keepGoing = () => {
    if (cancel || !running()) return;
    cancel = clock.schedule(() => {
      cancel = null;
      if (running()) slice();
      keepGoing();
    }, sleepMs());
  };

  const halt = () => {
    cancel?.();
    cancel = null;
  };

  const unload = () => {
    halt();
    endAdvance();
    plan.set([]);
    scripts.releaseAll();
    pace = [];
    mode = 'paused';
    engine = null;
  };

  const pause = () => {
    if (running()) slice();
    endAdvance();
    mode = 'paused';
    halt();
  };

  const handlers: {
    [K in PlaybackCommand['kind']]: (
      command: Extract<PlaybackCommand, { kind: K }>,
    ) => Promise<void> | Found | void;
  } = {
    pause,
    play: ({ legs }) => {
      if (legs) {
        plan.set(legs);
        pace = [];
      } else if (mode === 'playing' && !advance) return;
      endAdvance();
      plan.resume(engine?.world.now ?? 0);
      speed = plan.leg?.speed ?? speed;
      mode = 'playing';
      restart();
    },
    speed: (command) => {
      if (running()) slice();
      halt();
      speed = command.speed;
      pace = [];
      plan.overrule(speed);
      if (mode === 'playing') restart();
    },
    pace: ({ legs }) => {
      // The legs of a question end in a pause, which a film must not take away.
      if (plan.leg) return;
      if (running()) slice();
      setPace(legs);
      if (legs.length > 0) speed = 1;
      halt();
    },
    step: () => {
      pause();
      const found: Found = {};
      guarded((it) => {
        const limit = scripts.limit(it.world.now);
        if (limit < Infinity) {
          const isOver = endOfWait(it.world, { until: limit, endsWith: 'event' });
          runWithin(it, limit, isOver, isOver);
        } else if (!it.step()) found.nothingDue = true;
        wake();
        restart();
      });
      return found;
    },
    advance: (command) => {
      pause();
      if (!engine) return;
      const to = engine.world.now + Math.max(0, Math.floor(command.ms));
      return new Promise((done) => {
        advance = { to, done };
        mode = 'playing';
        restart();
        if (seen) slice();
      });
    },
  };

  return {
    transport: () => ({
      mode,
      speed,
      ...(filmSpeed() !== undefined && { filmSpeed: filmSpeed() }),
      reached: running() ? gauge.reached() : 0,
    }),
    playbackSetting: () =>
      plan.leg ? { mode: 'paused', speed: 1 } : { mode: advance ? 'paused' : mode, speed },
    hasLegs: () => Boolean(plan.leg) || pace.length > 0,
    load: (next, transport) => {
      unload();
      engine = next;
      ({ mode, speed } = transport);
      restart();
      keepGoing();
    },
    unload,
    catchUp: () => {
      if (running()) slice();
    },
    endFilm: () => setPace([]),
    order: async (command) => {
      // The compiler checks the table, but cannot pair the handler with its command through the lookup.
      const done = (handlers[command.kind] as (command: PlaybackCommand) => Promise<void> | Found | void)(
        command,
      );
      keepGoing();
      return (await done) ?? {};
    },
    holdFor: (script, isOpen) => {
      if (running()) slice();
      scripts.hold(script, isOpen);
    },
    release: (script) => {
      if (running()) slice();
      scripts.release(script);
    },
    wait: (script, wait) => {
      // The real time in which the script worked is used up first, so that it does not count for the wait.
      if (running()) slice();
      const ended = engine && scripts.wait(script, wait, engine.world);
      halt();
      keepGoing();
      return ended;
    },
    setHeld: (now) => {
      if (now === held) return;
      held = now;
      restart();
      keepGoing();
    },
    setSeen: (now) => {
      if (now === seen) return;
      if (running()) slice();
      seen = now;
      if (!seen) return halt();
      restart();
      keepGoing();
    },
  };
};
