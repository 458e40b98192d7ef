/** Virtual machines that wait for an isolated node or for their storage, in words. */
import type { Blocker, Diagnosis } from '../diagnosis.ts';
import type { HostId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import {
  inParts,
  machinesText,
  mentionOf,
  namesOf,
  partsOf,
  verbsFor,
  type Explanation,
  type Words,
} from './wording.ts';
import { promising, type Promised } from './promises.ts';

/** `alike`: further lost hosts. Their state is not named, because each may be Isolated or Quarantined. */
export const explainIsolation = (
  vms: readonly VmId[],
  { host, until, isPaused, offAt, rejoins, isUnsure }: Extract<Blocker, { kind: 'unmonitored' }>,
  { alike, clusters, ...words }: Words & Pick<Diagnosis, 'clusters'> & { alike: readonly HostId[] },
): Explanation => {
  const v = verbsFor(vms.length, words);
  const who = `${mentionOf(vms, words).subject} ${v.is} Unmonitored${isPaused ? ' and paused' : ''}`;
  const reason = `${who}: the cluster ${verbsFor(1, words).is} waiting for ${namesOf([host, ...alike], words)} to come back.`;
  // That the cluster is about to stop is told instead.
  if (clusters.some(({ isAboutToStop }) => isAboutToStop)) return { reason, next: '' };
  const told = (promise: Promised) => ({ reason, ...promising(promise, words) });
  if (offAt) return told({ kind: 'turnedOff', vms, at: offAt });
  if (rejoins) return told({ kind: 'rejoin', vms, at: until, hosts: [host, ...alike] });
  return told(
    isUnsure ? { kind: 'waitEnds', vms, by: until } : { kind: 'failover', vms, at: until, isPaused },
  );
};

/** Adds to the explanation of a storage obstacle that all of the virtual machines, or the `paused` ones, have kept their memory so far. */
export const withPause = (
  told: Explanation,
  { vms, paused = vms }: { vms: readonly VmId[]; paused?: readonly VmId[] },
  offAt: SimMs | undefined,
  words: Words,
): Explanation => {
  const { is } = verbsFor(paused.length, words);
  const some = machinesText(paused, words);
  const who = some === words.named && paused.length > 1 ? 'The virtual machines' : some;
  return {
    ...inParts(...partsOf(told), `${who} ${is} Paused-Critical.`),
    next: told.next,
    ...(offAt !== undefined && promising({ kind: 'continues', vms: paused, by: offAt }, words, told.next)),
  };
};
