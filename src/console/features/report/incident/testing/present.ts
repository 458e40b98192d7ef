import type { PresentStatus } from '../../../../../simulation/domain/outages/report.ts';

/** An empty status, for tests of the parts of a report that do not come from the Overview. */
export const NOTHING_PRESENT: PresentStatus = {
  problems: [],
  spare: null,
  prospect: '',
  steps: [],
  outlook: '',
};
