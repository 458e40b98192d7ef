/** A job that has failed, until the administrator starts another one. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import { factSentence } from '../../domain/outages/fact-text.ts';
import { HOUR } from '../../domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/records-where.ts';
import type { Trouble } from './trouble.ts';
import { wordsOf } from '../words.ts';

const failedJobs = recordsWhere('jobs', ({ state }) => state === 'failed');

export const jobTroubles = (state: DatacenterState): Trouble[] => {
  const { tables, facts, diagnosis, veiled } = state;
  const job = failedJobs(state).at(-1);
  // An update that stopped has left its cluster half done.
  if (!job || veiled || state.at - job.endedAt! > (job.kind === 'updateCluster' ? 2 : 1) * HOUR) return [];
  const { id, kind, vm, group, host, cluster, lun, error, endedAt: since } = job;
  const isTold = diagnosis.warnings.some((it) => it.kind === 'drainFailed' && it.host === host);
  const isSettled = kind === 'evacuateNode' && !tables.hosts.get(host!)?.vms.length;
  if (isTold || isSettled || [...tables.jobs.values()].some(({ startedAt }) => startedAt > since!)) return [];
  const [{ nameOf, clock }, on] = [wordsOf(state), vm ?? group ?? host ?? cluster ?? lun];
  // The last event of a failed start tells why the cluster gave up, and the diagnosis why it failed.
  const isBlocked =
    kind === 'startVm' &&
    diagnosis.machines.some(({ vms, blocker }) => blocker.kind === 'obstacle' && vms.includes(vm!));
  const fact = !isBlocked && facts.findLast((it) => it.id === error);
  return [
    {
      id,
      on: id,
      name: `The job "${jobLabel(kind)}"`,
      text: `${on ? `for ${nameOf(on)} ` : ''}failed at ${clock(since!)}`,
      ...(fact && { reason: `Its error was "${factSentence(fact, nameOf)}".` }),
      severity: 'warning',
      since,
      remedy: null,
    },
  ];
};
