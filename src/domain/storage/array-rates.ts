/** How much a storage array can carry in its present condition. */
import { speedOf } from '../load/speed.ts';

/** While a spare is rebuilt the disks serve fewer I/Os. */
const REBUILD_PART = 0.6;
/** One controller has the work of both, and writes without the mirrored cache. */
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
