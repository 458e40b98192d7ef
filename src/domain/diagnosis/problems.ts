/** A whole diagnosis as a list of problems, for the API and the command line. */
import { isStopped, isTrouble, type Diagnosis } from '../diagnosis.ts';
import type { ClusterId, VmId } from '../ids.ts';
import { explainCluster } from './cluster-text.ts';
import { explainMachines, explainStall } from './machine-text.ts';
import { machinesText, sentences, verbsFor, type Explanation, type Words } from './wording.ts';

/** `kind` is that of the blocker, or of the obstacle if there is one. */
export type Problem = { text: string; kind: string; cluster: ClusterId | null; vms: VmId[] };

const textOf = (lead: string, { reason, next }: Explanation): string => sentences(lead, reason, next);

const unavailable = (vms: readonly VmId[], words: Words): string =>
  vms.length === 0 ? '' : `${machinesText(vms, words)} ${verbsFor(vms.length, words).is} unavailable.`;

/** Stopped clusters come first, each with its virtual machines. Those that were stopped on purpose are no problem. */
export const problemsOf = (diagnosis: Diagnosis, words: Words): Problem[] => {
  const { clusters, machines, stalled } = diagnosis;
  const ofClusters = clusters.filter(isStopped).map((stopped): Problem => {
    const { cluster } = stopped;
    const vms = machines.flatMap(({ vms: some, blocker }) =>
      blocker.kind === 'clusterStopped' && blocker.cluster === cluster ? some : [],
    );
    return {
      text: textOf(unavailable(vms, words), explainCluster(stopped, words)),
      kind: 'clusterStopped',
      cluster,
      vms,
    };
  });
  const ofMachines = machines
    .filter(({ blocker }) => blocker.kind !== 'clusterStopped' && blocker.kind !== 'stopped')
    .toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a)))
    .map((blocked): Problem => {
      const { vms, blocker } = blocked;
      const named = isTrouble(blocked) ? machinesText(vms, words) : undefined;
      return {
        text: textOf(
          named ? unavailable(vms, words) : '',
          explainMachines(blocked, diagnosis, { ...words, named }),
        ),
        kind: blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind,
        cluster: null,
        vms,
      };
    });
  const ofStalls = stalled.map((stall): Problem => ({
    text: textOf(`The I/O of ${machinesText(stall.vms, words)} is frozen.`, explainStall(stall, words)),
    kind: 'ioPaused',
    cluster: null,
    vms: stall.vms,
  }));
  return [...ofClusters, ...ofMachines, ...ofStalls];
};
