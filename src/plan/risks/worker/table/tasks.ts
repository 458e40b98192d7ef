/** What the table of Risks, and the prices and the applying of fixes, calculate in a worker. */
import type { RiskTable, TableJob } from '../../model/table/table.ts';
import { StagedSetup } from '../staged-setup.ts';
import { riskTableOf } from './table.ts';
import type { SideFrame } from '../../../../simulation/protocol/what-if.ts';
import { stillFrameOf } from '../../../../simulation/what-if/side-frames.ts';
import { fileOf } from '../../../../simulation/replay/play/failures/course.ts';
import { pricesOf } from '../prices.ts';
import { applyFix } from '../applied/apply-fix.ts';
import { reimported } from '../applied/reimported.ts';

export const tableTasks = {
  /** The datacenter on which the failures are played comes first, as a frame for its picture. */
  *playTable(job: TableJob): Generator<RiskTable | SideFrame | undefined, RiskTable> {
    const staged = new StagedSetup(job.setup);
    yield stillFrameOf(staged.day.world);
    return yield* riskTableOf(job, staged);
  },
  fileOf,
  pricesOf,
  applyFix,
  reimported,
};

export type TableTasks = typeof tableTasks;
