/** The throughput of a storage array in its current condition. */
import { speedOf } from '../load/speed.ts';

/** The fraction of I/Os that the disks serve during a rebuild onto a spare. */
const REBUILD_PART = 0.6;
/** The fraction of throughput with one controller, which does the work of both and writes without the mirrored cache. */
const ONE_CONTROLLER_PART = 0.5;

type Condition = {
  writeMBs: number;
  readMBs: number;
  iops: number;
  rebuildUntil: number | null;
  controllersOut: readonly unknown[];
  speedPercent?: number | undefined;
};

/** Returns MB and I/Os per millisecond. */
export const arrayRates = (array: Condition) => {
  const { writeMBs, readMBs, iops, rebuildUntil, controllersOut } = array;
  const part = (speedOf(array) * (controllersOut.length === 0 ? 1 : ONE_CONTROLLER_PART)) / 1000;
  return {
    write: writeMBs * part,
    read: readMBs * part,
    iops: iops * part * (rebuildUntil === null ? 1 : REBUILD_PART),
  };
};
