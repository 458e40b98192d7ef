/** The refusal of an action that needs a running cluster. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { votesIn, type StoppedCluster } from '../diagnosis.ts';
import type { Refusal } from '../refusals.ts';

/** `cluster` is the cluster's name. */
export const refusalOfStopped = (cluster: string, stopped: StoppedCluster, field: string): Refusal => {
  const { total, need, stop } = stopped;
  const hasHosts = stopped.absent.every(
    ({ why }) => !['noPower', 'shutDown', 'destroyed', 'attacked'].includes(why),
  );
  if (stop.lacks === 'directory' || (stop.controllers !== null && hasHosts))
    return { ok: false, because: 'no-directory-to-form', field, facts: { cluster } };
  const votes = votesIn(stopped);
  const why =
    votes < need
      ? `has no quorum: ${votes} of ${formatQuantity(total, 'vote')} available, ${need} needed`
      : stop.lacks === 'time'
        ? 'has not started yet'
        : 'has no cluster network';
  const facts = { cluster, votes, total, need, why };
  return { ok: false, because: 'no-quorum', field, facts };
};
