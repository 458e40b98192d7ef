/** Checksums of initial designs, which identify datacenters that differ only in their version. */
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import { hasRealNames } from '../../domain/import/real-names.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { FNV_START, fold, mix } from '../../domain/text/text-hash.ts';
import type { PriceYear } from '../../domain/business-figures/money.ts';

/** `leftInList`: the price list whose entered prices the moved datacenter lacks. */
export type Moved = { os: ClusterOs } & (
  | { scenario: Scenario; sum: string; leftInList: PriceYear | undefined }
  | { reason: string }
);

/**
 * Returns the checksum of a design. It omits fields that do not affect the simulation, so that a renamed datacenter is
 * still found.
 */
export const designSum = (scenario: Scenario): string => {
  const text = JSON.stringify([
    {
      ...scenario,
      name: '',
      description: '',
      expect: [],
      realNames: undefined,
      applied: undefined,
      ownedHardware: undefined,
    },
    hasRealNames(scenario),
  ]);
  // Avoids the engine's `digest`, which would pull more engine modules into the page's bundle.
  return `${mix(fold(text, FNV_START))}-${mix(fold(text, text.length))}`;
};
