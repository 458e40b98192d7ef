/** The memory of a proposed host, for new designs and for fixes alike. */
import { DEMAND_BY_APP } from '../machines/memory-settings.ts';
import type { ScenarioVm } from '../scenario.ts';

/** The usual sizes of a server with equal modules. */
export const TYPICAL_MEMORY_GB = [64, 128, 192, 256, 384, 512, 768, 1_024, 1_536, 2_048, 3_072, 4_096];

/**
 * Our assumption: proposed hosts use at most this share of their memory, which leaves room for growth even after a
 * failure.
 */
export const MAX_MEMORY_SHARE = 0.8;

/** Even without growth, hosts keep a tenth to spare. */
const MIN_GROWTH = 1.1;

/**
 * Returns the factor for the demand of machines with which hosts are sized for the end of the term. The limits of memory,
 * processors and disks each leave room for a quarter more, so it is 1 for that growth.
 */
export const growthScaleOf = ({
  growthPercent,
  termYears,
}: {
  growthPercent: number;
  termYears: number;
}): number => {
  let growth = 1;
  for (let year = 0; year < termYears; year += 1) growth *= 1 + growthPercent / 100;
  return MAX_MEMORY_SHARE * Math.max(MIN_GROWTH, growth);
};

/**
 * Returns the memory that hosts are sized for. With Dynamic Memory, that is the usual demand and its buffer, which is what
 * an export shows as assigned. The limit on a host's memory leaves room for the changes of a day.
 */
export const plannedMB = ({
  app,
  ramMB,
  dynamicMemory,
}: Pick<ScenarioVm, 'app' | 'ramMB' | 'dynamicMemory'>): number => {
  if (!dynamicMemory) return ramMB;
  const { demandMB, bufferPercent, maximumMB } = dynamicMemory;
  const wantedMB = Math.round((demandMB ?? DEMAND_BY_APP[app]) * (1 + bufferPercent / 100));
  return Math.max(ramMB, Math.min(maximumMB, wantedMB));
};

/**
 * Rounds reported memory up to the size of the modules. A real host reports a little less than they have, but prices
 * and orders count the modules.
 */
export const installedGB = (ramMB: number): number => {
  const gb = ramMB / 1_024;
  return (
    [32, 4]
      .map((step) => step * Math.ceil(gb / step))
      .find((size) => size - gb < Math.min(size / 50, gb % 2 ? 4 : 0)) ?? gb
  );
};
