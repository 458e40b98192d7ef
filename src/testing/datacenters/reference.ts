/** The reference datacenter at a chosen time, for tests of load and placement. */
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { PRODUCT_DATACENTERS } from './product-datacenters.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';

export const TUESDAY = '2008-11-04T10:30:00';

/** Returns an engine without jitter, unless `more` overrides that. */
export const referenceAt = (startsAt = TUESDAY, more: Partial<Scenario> = {}): Engine =>
  createEngine({
    ...PRODUCT_DATACENTERS[0],
    startsAt,
    timing: { profile: 'calibrated', jitter: false },
    ...more,
  });
