import { LIVE, type Frame } from '../../../simulation/protocol/frames.ts';

/** Returns a frame in which only time advances, by 100 ms per `seq`, with optional overrides. */
export const frame = (seq: number, more: Partial<Frame> = {}): Frame => ({
  ...LIVE,
  seq,
  full: false,
  at: seq * 100,
  transport: { mode: 'playing', speed: 1, reached: 1 },
  changed: {},
  removed: {},
  events: [],
  datacenter: null,
  ...more,
});
