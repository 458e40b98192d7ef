import type { LunId } from '../../../simulation/domain/ids.ts';
import type { Flow, FlowKind } from '../../../simulation/domain/records/virtual-machines.ts';

export type Throughput = { writeMBs: number; readMBs: number; iops: number };

const NOTHING: Throughput = { writeMBs: 0, readMBs: 0, iops: 0 };

/** The total that each kind of flow adds to. The processor work of a boot uses no storage. */
const PART: Partial<Record<FlowKind, keyof Throughput>> = {
  save: 'writeMBs',
  restore: 'readMBs',
  move: 'readMBs',
  bootDisk: 'iops',
};

/** Sums the current throughput of these LUNs per second. The rates of flows are per millisecond. */
export const lunThroughputOf = (flows: readonly Flow[], luns: ReadonlySet<LunId>): Throughput =>
  flows
    .filter(({ lun }) => luns.has(lun))
    .reduce((sum, { kind, rate }) => {
      const part = PART[kind];
      return part ? { ...sum, [part]: sum[part] + rate * 1000 } : sum;
    }, NOTHING);
