/** What an instant means for services and money, as frames carry it. */
import { atOnce } from '../../domain/slices.ts';
import type { Impact } from '../../protocol/frames.ts';
import { periodCost } from '../business/money/cost.ts';
import { serviceTroubles } from '../business/services/outages.ts';
import type { World } from '../kernel/world.ts';

/** During a failover, it takes 4 ms with 120 virtual machines and 45 ms with 1,000. There are ten frames a second. */
const MOST_MACHINES = 300;
const MOST_OUTAGES = 2_000;

/** Returns null if it would slow the simulation down. */
export const impactIn = (world: World): Impact | null =>
  (world.nextId.vm ?? 0) > MOST_MACHINES || world.outages.past.length > MOST_OUTAGES
    ? null
    : { services: atOnce(serviceTroubles(world)), cost: atOnce(periodCost(world, {})) };
