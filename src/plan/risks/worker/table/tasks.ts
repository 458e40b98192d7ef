/** What the table of Risks calculates in a worker. */
import type { RiskTable, TableJob } from '../../model/table/table.ts';
import { StagedSetup } from '../staged-setup.ts';
import { riskTableOf } from './table.ts';
import type { SideFrame } from '../../../../simulation/protocol/what-if.ts';
import { stillFrameOf } from '../../../../simulation/what-if/side-frames.ts';
import { fileOf } from '../../../../simulation/replay/play/failures/course.ts';
import type { PriceFixes } from '../../model/prices.ts';

export const createTableTasks = (priceFixes: PriceFixes) => ({
  /** The datacenter on which the failures are played comes first, as a frame for its picture. */
  *playTable(job: TableJob): Generator<RiskTable | SideFrame | undefined, RiskTable> {
    const staged = new StagedSetup(job.setup);
    yield stillFrameOf(staged.day.world);
    return yield* riskTableOf(job, priceFixes, staged);
  },
  fileOf,
});

export type TableTasks = ReturnType<typeof createTableTasks>;
