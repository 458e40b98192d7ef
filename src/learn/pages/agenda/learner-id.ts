import { newKey } from '../../../api/new-key.ts';
import { readStored, writeStored } from '../../../console/ui/stored.ts';

/** All files of Failover Lab in a browser share it, so that a learner keeps one row over several agendas. */
const KEY = 'failover-lab.learner-id';

/** Returns the random id by which Results tells this browser's learners from their namesakes elsewhere. */
export const browserLearnerId = (): string => {
  const stored = readStored(KEY);
  if (typeof stored === 'string') return stored;
  const id = newKey();
  writeStored(KEY, id);
  return id;
};
