import { describe, expect, it } from 'vitest';
import { firstAt, kill } from '../../../simulation/engine/testing/run.ts';
import { missed } from '../../view-models/picture/heartbeats.ts';
import { pictured } from './testing/pictured.ts';

const heartbeat = { delayMs: 1_000, threshold: 5 };
const silence = {
  node: 'node:1' as const,
  by: ['node:2' as const],
  firstLostAt: 10_000,
  downAt: 15_000,
  ...heartbeat,
  told: true,
  down: false,
  cause: 1,
};

describe('missed heartbeats', () => {
  it.each([
    [9_000, 0],
    [10_999, 0],
    [11_000, 1],
    [13_400, 3],
    [15_000, 5],
    [60_000, 5],
  ])('given %i ms, then %i are missed', (now, count) => {
    expect(missed(silence, now)).toBe(count);
  });

  it('given the instant at which the peer counts as down, then all of the threshold is missed', () => {
    expect(missed(silence, silence.downAt)).toBe(heartbeat.threshold);
  });

  it('given a peer on another subnet, then its heartbeats are counted by the settings of its route', () => {
    const across = { ...silence, delayMs: 2_000, threshold: 7, downAt: 24_000 };
    expect([11_999, 12_000, 23_999, 24_000].map((now) => missed(across, now))).toEqual([0, 1, 6, 7]);
  });

  it('given a node without power, then its missed heartbeats are counted until it is removed', () => {
    const lab = pictured({ nodes: 3, vmsPerNode: 1 });
    kill(lab.engine, 'NODE2');
    lab.after(3_000);
    expect(lab.nodes().map(({ heartbeats }) => heartbeats)).toEqual([
      null,
      { missed: 3, threshold: 5 },
      null,
    ]);
    lab.after(5_000);
    expect(lab.nodes()[1]).toMatchObject({ heartbeats: null, removedAt: firstAt(lab.engine, 'nodeRemoved') });
  });
});
