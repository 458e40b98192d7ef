import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Continuity } from './table.ts';

/** A complete table with its services, and the setup on which it was played. The paper and the talk are written from it. */
export type PlayedContinuity = { table: Continuity; setup: Scenario };
