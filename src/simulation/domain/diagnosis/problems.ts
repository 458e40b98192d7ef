/** A whole diagnosis as a list of problems, for the API and the command line. */
import { isStopped, isProblem, type Diagnosis } from '../diagnosis.ts';
import type { ClusterId, GuestClusterId, VmId } from '../ids.ts';
import { explainCluster } from './cluster-text.ts';
import { explainMachines, explainStall } from './machine-text.ts';
import { applicationNextText } from './promises.ts';
import { machinesText, sentences, verbsFor, type Explanation, type TextContext } from './wording.ts';

/** `kind` is that of the blocker, or of the obstacle if there is one. `next` is a step or a time, and may be empty. */
export type FoundProblem = Pick<Explanation, 'reason' | 'next'> & {
  kind: string;
  cluster: ClusterId | null;
  vms: VmId[];
  guestCluster?: GuestClusterId;
};

/** `text` ends with `next`. The users of `services` wait because of the problem, and then `next` is never empty. */
export type DiagnosedProblem = Omit<FoundProblem, 'reason'> & { text: string; services: string[] };

const textsOf = (lead: string, { reason, next }: Explanation) => ({ reason: sentences(lead, reason), next });

const unavailable = (vms: readonly VmId[], textContext: TextContext): string =>
  vms.length === 0
    ? ''
    : `${machinesText(vms, textContext)} ${verbsFor(vms.length, textContext).is} unavailable.`;

/** Stopped clusters come first, each with its virtual machines. Machines that were stopped on purpose are left out. */
export const problemsOf = (diagnosis: Diagnosis, textContext: TextContext): FoundProblem[] => {
  const { clusters, machines, stalled, applications = [] } = diagnosis;
  const ofClusters = clusters.filter(isStopped).map((stopped): FoundProblem => {
    const { cluster } = stopped;
    const vms = machines.flatMap(({ vms: some, blocker }) =>
      blocker.kind === 'clusterStopped' && blocker.cluster === cluster ? some : [],
    );
    return {
      ...textsOf(unavailable(vms, textContext), explainCluster(stopped, textContext)),
      kind: 'clusterStopped',
      cluster,
      vms,
    };
  });
  const ofMachines = machines
    .filter(({ blocker }) => blocker.kind !== 'clusterStopped' && blocker.kind !== 'stopped')
    .toSorted((a, b) => Number(isProblem(b)) - Number(isProblem(a)))
    .map((blocked): FoundProblem => {
      const { vms, blocker } = blocked;
      const named = isProblem(blocked) ? machinesText(vms, textContext) : undefined;
      return {
        ...textsOf(
          named ? unavailable(vms, textContext) : '',
          explainMachines(blocked, diagnosis, { ...textContext, named }),
        ),
        kind: blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind,
        cluster: null,
        vms,
      };
    });
  const ofStalls = stalled.map((stall): FoundProblem => ({
    ...textsOf(
      `The I/O of ${machinesText(stall.vms, textContext)} is frozen.`,
      explainStall(stall, textContext),
    ),
    kind: 'ioPaused',
    cluster: null,
    vms: stall.vms,
  }));
  const ofApplications = applications.map((blocked): FoundProblem => {
    const { guestCluster, blocker, reason } = blocked;
    return {
      reason: `The guest cluster ${textContext.nameOf(guestCluster)} is unavailable. ${reason}`,
      next: applicationNextText(blocked, textContext.now),
      kind: blocker.kind,
      cluster: null,
      vms: [],
      guestCluster,
    };
  });
  return [...ofClusters, ...ofMachines, ...ofStalls, ...ofApplications];
};
