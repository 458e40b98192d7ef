/** Calculates the current impact on services and money, which frames carry. */
import { runToCompletion } from '../../../lib/slices.ts';
import type { Impact } from '../../protocol/frames.ts';
import { serviceProblems } from '../business/services/outages.ts';
import type { World } from '../kernel/world.ts';
import { businessImpactIn } from './business-impact.ts';
import { workIn } from './work.ts';

/**
 * During a failover, the calculation takes 4 ms with 120 virtual machines and 45 ms with 1,000. There are ten frames a
 * second.
 */
const MAX_MACHINES = 300;
const MAX_OUTAGES = 2_000;

/** Returns null if the calculation would slow the simulation down. */
export const impactIn = (world: World): Impact | null => {
  if ((world.nextId.vm ?? 0) > MAX_MACHINES || world.outages.past.length > MAX_OUTAGES) return null;
  const services = runToCompletion(serviceProblems(world));
  const business = runToCompletion(businessImpactIn(world));
  return { services, work: runToCompletion(workIn(world, services, business)), business };
};
