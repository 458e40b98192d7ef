/** Plays a comparison: one clock, and a read model for each side. Both sides always show the same instant. */
import { createStore } from 'zustand/vanilla';
import { legAt, type PaceLeg } from '../../../simulation/domain/film/pace.ts';
import { SIDES } from '../../../simulation/domain/replay/comparison.ts';
import { KINDS, type Kind } from '../../../simulation/domain/records.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { Speed, PacedPlayback } from '../../../simulation/protocol/frames.ts';
import type { Questions, ShowQuestion, SideFrame, WhatIf } from '../../../simulation/protocol/what-if.ts';
import { applyFrame, createDatacenterStore, type DatacenterStore } from '../datacenter-store.ts';

export type { WhatIf } from '../../../simulation/protocol/what-if.ts';

/** A session that answers `Q`, and can then be played. */
export type PlayableWhatIf<Q extends Questions = ShowQuestion> = WhatIf<Q & ShowQuestion>;

export const PLAYER_SPEEDS = [1, 5, 20, 100] as const satisfies Speed[];
const TICK_MS = 100;

type Clock = {
  /** The requested instant. The sides catch up as fast as they can. */
  at: SimMs;
  isPlaying: boolean;
  speed: number;
  /** Whether the speed follows what is happening. */
  isPaced: boolean;
  /** The progress of a slow jump. */
  progress: number | null;
  error: Error | null;
};

export const applySideFrame = (store: DatacenterStore, { ids, ...frame }: SideFrame): void => {
  if (!ids) return void applyFrame(store, frame);
  const allOf = (kind: Kind) => {
    const known: ReadonlyMap<string, object> = store.getState().tables[kind];
    const sent = new Map<string, object>(frame.changed[kind]?.map((record) => [record.id, record]));
    return ids[kind].map((id) => sent.get(id) ?? known.get(id));
  };
  applyFrame(store, { ...frame, changed: Object.fromEntries(KINDS.map((kind) => [kind, allOf(kind)])) });
};

export type Player = Awaited<ReturnType<typeof openPlayer>>;

/** `pace` sets the speed until the user chooses one. */
type Opening = { at: SimMs; from?: SimMs; until: SimMs; pace?: readonly PaceLeg[] };

/**
 * Opens a player, and resolves when both sides show `at`. Playback stops when `whatIf` is closed, because each tick
 * awaits its answer.
 */
export const openPlayer = async (whatIf: PlayableWhatIf, { at, from = 0, until, pace }: Opening) => {
  const stores = { left: createDatacenterStore(), right: createDatacenterStore() };
  const clock = createStore<Clock>(() => ({
    at,
    isPlaying: false,
    speed: 5,
    isPaced: pace !== undefined,
    progress: null,
    error: null,
  }));
  let [isAsking, isBehind] = [false, false];
  let timer: ReturnType<typeof setTimeout> | undefined;

  const show = async () => {
    const { at: wanted, isPlaying, speed } = clock.getState();
    const chosen = PLAYER_SPEEDS.find((it) => it === speed);
    const transport: PacedPlayback = {
      mode: isPlaying ? 'playing' : 'paused',
      ...(chosen ? { speed: chosen } : { speed: 1, filmSpeed: speed }),
      reached: isPlaying ? speed : 0,
    };
    const frames = await whatIf.ask('show', { at: wanted, transport }, (progress) =>
      clock.setState({ progress }),
    );
    for (const side of SIDES) if (frames[side]) applySideFrame(stores[side], frames[side]);
    clock.setState({ progress: null });
  };

  const tick = () => {
    const { at: now, isPaced, speed } = clock.getState();
    const leg = (isPaced && pace && legAt(pace, now)) || { to: until, speed };
    clock.setState({ speed: leg.speed });
    const next = Math.min(until, leg.to, now + Math.round(TICK_MS * leg.speed));
    set({ at: next, isPlaying: next < until });
  };

  /** Updates both sides. Of the instants requested meanwhile, only the last is shown. */
  const follow = async () => {
    const began = performance.now();
    isAsking = true;
    while (isBehind) {
      isBehind = false;
      await show();
    }
    isAsking = false;
    if (clock.getState().isPlaying)
      timer = setTimeout(tick, Math.max(0, began + TICK_MS - performance.now()));
  };

  const set = (change: Partial<Pick<Clock, 'at' | 'isPlaying' | 'speed' | 'isPaced'>>): void => {
    clearTimeout(timer);
    clock.setState(change);
    isBehind = true;
    if (!isAsking) follow().catch((error: Error) => clock.setState({ error, isPlaying: false }));
  };

  await show();
  const goTo = (instant: SimMs) => set({ at: Math.min(until, Math.max(from, instant)), isPlaying: false });
  return { stores, clock, set, goTo, from, until, hasPace: pace !== undefined };
};
