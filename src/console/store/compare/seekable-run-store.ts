import type { SimMs } from '../../../simulation/domain/units.ts';
import type { SeekableRun } from '../../../simulation/protocol/seekable-run.ts';
import { applyFrame, createDatacenterStore } from '../datacenter-store.ts';

export type { CreateSeekableRun } from '../../../simulation/protocol/seekable-run.ts';

/** Gives a seekable run its own read model. */
export const withStore = ({ frameAt, ...run }: SeekableRun) => {
  const store = createDatacenterStore();
  return { ...run, store, show: (at: SimMs): void => void applyFrame(store, frameAt(at)) };
};
