import { useEffect, useState } from 'react';
import { SECOND, type SimMs } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';

/** Charts are drawn again once a second at most, however fast the simulation runs. */
const EVERY_MS = 1_000;

/** About two pixels in the chart of an hour. */
const STEP_MS = 15 * SECOND;

const isOutdated = (sample: DatacenterState, now: DatacenterState): boolean =>
  now.facts !== sample.facts ||
  now.versions !== sample.versions ||
  // The first charts span only seconds.
  now.at - sample.at >= Math.min(STEP_MS, sample.at) ||
  now.transport.mode === 'paused';

/** The instant up to which charts are drawn. It follows a jump at once, and otherwise only if a chart would look different. */
export const useSampledNow = (): SimMs => {
  const store = useStore();
  // The instant and its epoch are one value: a sample that React applies late must not count for the time after a jump.
  const [sample, setSample] = useState(store.getState);
  useEffect(() => {
    const timer = setInterval(() => {
      const now = store.getState();
      setSample((last) => (now.epoch !== last.epoch || isOutdated(last, now) ? now : last));
    }, EVERY_MS);
    const stop = store.subscribe((now, before) => now.epoch !== before.epoch && setSample(now));
    return () => {
      clearInterval(timer);
      stop();
    };
  }, [store]);
  return useDatacenter(({ epoch, at }) => (epoch === sample.epoch ? sample.at : at));
};
