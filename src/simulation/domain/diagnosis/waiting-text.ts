/** Explains why virtual machines wait for an isolated node or for their storage. */
import type { Blocker, Diagnosis } from '../diagnosis.ts';
import type { HostId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import {
  inParts,
  machinesText,
  mentionOf,
  namesOf,
  explanationPartsOf,
  verbsFor,
  type Explanation,
  type TextContext,
} from './wording.ts';
import { explainPromise, type PromisedOutcome } from './promises.ts';

/** `alike`: further lost hosts. Their state is not named, because each may be Isolated or Quarantined. */
export const explainIsolation = (
  vms: readonly VmId[],
  { host, until, isPaused, offAt, rejoins, isUnsure }: Extract<Blocker, { kind: 'unmonitored' }>,
  { alike, clusters, ...words }: TextContext & Pick<Diagnosis, 'clusters'> & { alike: readonly HostId[] },
): Explanation => {
  const v = verbsFor(vms.length, words);
  const who = `${mentionOf(vms, words).subject} ${v.is} Unmonitored${isPaused ? ' and paused' : ''}`;
  const reason = `${who}: the cluster ${verbsFor(1, words).is} waiting for ${namesOf([host, ...alike], words)} to come back.`;
  // Make no prediction: the diagnosis reports instead that the cluster is about to stop.
  if (clusters.some(({ isAboutToStop }) => isAboutToStop)) return { reason, next: '' };
  const explainWith = (promise: PromisedOutcome) => ({ reason, ...explainPromise(promise, words) });
  if (offAt) return explainWith({ kind: 'turnedOff', vms, at: offAt });
  if (rejoins) return explainWith({ kind: 'rejoin', vms, at: until, hosts: [host, ...alike] });
  return explainWith(
    isUnsure ? { kind: 'waitEnds', vms, by: until } : { kind: 'failover', vms, at: until, isPaused },
  );
};

/**
 * Adds to the explanation of a storage obstacle that the virtual machines, or only the `paused` ones, are
 * Paused-Critical and still have their memory.
 */
export const withPause = (
  explanation: Explanation,
  { vms, paused = vms }: { vms: readonly VmId[]; paused?: readonly VmId[] },
  offAt: SimMs | undefined,
  textContext: TextContext,
): Explanation => {
  const { is } = verbsFor(paused.length, textContext);
  const some = machinesText(paused, textContext);
  const who = some === textContext.named && paused.length > 1 ? 'The virtual machines' : some;
  return {
    ...inParts(...explanationPartsOf(explanation), `${who} ${is} Paused-Critical.`),
    next: explanation.next,
    ...(offAt !== undefined &&
      explainPromise({ kind: 'continues', vms: paused, by: offAt }, textContext, explanation.next)),
  };
};
