/** Virtual machines that wait for an isolated node or for their storage, in words. */
import type { Blocker, Diagnosis } from '../diagnosis.ts';
import type { HostId, VmId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import {
  inParts,
  leftText,
  machinesText,
  mentionOf,
  namesOf,
  partsOf,
  sentences,
  verbsFor,
  type Explanation,
  type Words,
} from './wording.ts';

/** `alike`: further lost hosts. Their state is not named, because each may be Isolated or Quarantined. */
export const explainIsolation = (
  vms: readonly VmId[],
  { host, until, isPaused, offAt, isUnsure }: Extract<Blocker, { kind: 'unmonitored' }>,
  { alike, clusters, ...words }: Words & Pick<Diagnosis, 'clusters'> & { alike: readonly HostId[] },
): Explanation => {
  const v = verbsFor(vms.length, words);
  const who = `${mentionOf(vms, words).subject} ${v.is} Unmonitored${isPaused ? ' and paused' : ''}`;
  const left = leftText((offAt ?? until) - words.now);
  const reason = `${who}: the cluster ${verbsFor(1, words).is} waiting for ${namesOf([host, ...alike], words)} to come back.`;
  // Without quorum, nothing will fail over.
  if (clusters.some(({ isAboutToStop }) => isAboutToStop)) return { reason, next: '' };
  if (isUnsure && !offAt) return { reason, next: `The wait ends within ${left}.` };
  const end = offAt ? `${v.it} will be turned off` : 'the failover begins';
  const returning = clusters
    .flatMap(({ absent }) => absent)
    .find((it) => [host, ...alike].includes(it.host) && ['serviceRestarting', 'booting'].includes(it.why));
  const restarter =
    alike.length > 0 ? 'a node' : returning?.why === 'booting' ? 'that node' : 'its cluster service';
  const unless = returning ? `${restarter} restarts and rejoins first` : isPaused && 'contact returns';
  return {
    reason,
    next: unless ? `Unless ${unless}, ${end} in ${left}.` : `The failover begins in ${left}.`,
  };
};

/** Adds to the explanation of a storage obstacle that all of the virtual machines, or the `paused` ones, have kept their memory so far. */
export const withPause = (
  told: Explanation,
  { vms, paused = vms }: { vms: readonly VmId[]; paused?: readonly VmId[] },
  offAt: SimMs | undefined,
  words: Words,
): Explanation => {
  const { is, it } = verbsFor(paused.length, words);
  const some = machinesText(paused, words);
  const who = some === words.named && paused.length > 1 ? 'The virtual machines' : some;
  return {
    ...inParts(...partsOf(told), `${who} ${is} Paused-Critical.`),
    next: sentences(
      offAt === undefined
        ? ''
        : `If storage is online again within ${leftText(offAt - words.now)}, ${it} will continue without a restart.`,
      told.next,
    ),
  };
};
