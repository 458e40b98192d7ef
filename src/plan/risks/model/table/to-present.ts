import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { RiskTable } from './table.ts';

/** A complete table with its services, and the setup on which it was played. The paper and the talk are written from it. */
export type PlayedTable = { table: RiskTable; setup: Scenario };
