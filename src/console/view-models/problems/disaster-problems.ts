/** The row of a disaster: what it took, and the job that deals with it. */
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import type { ActiveFault } from '../../../simulation/domain/records/management.ts';
import { recoveryJobOf } from '../disaster/recovery-entries.ts';
import type { DatacenterProblem, ProblemContext } from './problem.ts';

const WORK = {
  replacing: 'New hardware arrives',
  copyingBack: 'The data is back',
  containing: 'The attack is contained',
  directory: 'The directory works again',
};

export const disasterProblem = (
  active: ActiveFault,
  { tables, nameOf, now }: ProblemContext,
): DatacenterProblem => {
  const { id, fault, since, work, attack } = active;
  const own = 'site' in fault ? fault.site : 'array' in fault ? fault.array : null;
  const job = recoveryJobOf(active);
  const next = attack
    ? 'Nothing can be restored until the attack is contained and the directory is recovered.'
    : 'It must be replaced, and comes back empty.';
  return {
    id,
    since,
    severity: 'serious',
    isGrave: true,
    on: own ?? tables.hosts.keys().next().value!,
    name: own ? nameOf(own) : attack ? 'The domain' : 'The datacenter',
    text: attack ? 'is compromised' : 'is destroyed',
    reason: work?.until ? `${WORK[work.stage]} in ${timeLeftText(work.until - now)}.` : next,
    remedy: job && { name: job, args: {} },
  };
};
