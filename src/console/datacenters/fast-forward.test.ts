import { expect, it } from 'vitest';
import { openDatacenter } from '../view-models/testing/datacenter.ts';
import type { Speed } from '../../simulation/protocol/frames.ts';
import { createDatacenterStore } from '../store/datacenter-store.ts';
import { fastForward } from './fast-forward.ts';

const { datacenter } = openDatacenter('two-node').state();

/** A frame is a second and a speed, which is 0 in a pause. */
const speedsAfter = (...frames: [number, Speed | 0][]): Speed[] => {
  const store = createDatacenterStore();
  const speeds: Speed[] = [];
  fastForward(store, { run: datacenter!.run, from: 0, to: 60_000 }, (speed) => speeds.push(speed));
  for (const [second, speed] of frames)
    store.setState({
      datacenter,
      at: second * 1_000,
      transport: { mode: speed ? 'playing' : 'paused', speed: speed || 1, reached: 0 },
    });
  return speeds;
};

it('given an incident, when the cluster has decided, then it plays faster until its end', () => {
  expect(speedsAfter([0, 0], [1, 1], [11, 1])).toEqual([]);
  expect(speedsAfter([0, 0], [1, 1], [12, 1], [13, 1], [30, 20], [61, 20], [62, 1])).toEqual([20, 1]);
});

it('given a user who pauses or chooses a speed, then the speed is left alone', () => {
  expect(speedsAfter([1, 1], [2, 0], [13, 1])).toEqual([]);
  expect(speedsAfter([1, 1], [12, 1], [30, 20], [31, 5], [61, 5])).toEqual([20]);
});
