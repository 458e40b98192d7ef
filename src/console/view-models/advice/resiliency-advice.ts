/** Advice on the time that a cluster of Windows Server 2016 or later waited for a node or for storage. */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { formatDuration } from '../../../lib/format/format.ts';

const UNSURE_POWER =
  'Unsure: Microsoft does not say whether a host without power is isolated, too. An administrator measured such a wait on Windows Server 2022.';
const UNSURE_QUORUM =
  'Unsure: Microsoft does not say that virtual machines also wait when no node has quorum.';

/** `events` are the causes of an outage, its circumstances and its recovery. */
export const resiliencyAdvice = (events: readonly SimEvent[]): string[] => {
  const find = (kind: SimEvent['kind']) => events.find((event) => event.kind === kind);
  const [waited, paused] = [find('groupUnmonitored'), find('vmPausedWithoutStorage')];
  const isStopped = find('clusterDown') !== undefined;
  if (waited && !find('groupMonitored') && (!paused || find('isolationEnded')))
    return [
      sentences(
        `The cluster waits ${formatDuration(Number(waited.data!.seconds) * SECOND)} for an isolated node, because it cannot tell a dead host from one that is out of contact.`,
        'A shorter resiliency period starts the failover sooner, but a brief network outage then restarts the virtual machines.',
        isStopped ? UNSURE_QUORUM : find('hostPowerLost') && UNSURE_POWER,
      ),
    ];
  if (!paused) return [];
  const timeout = formatDuration(Number(paused.data!.minutes) * MINUTE);
  return [
    sentences(
      find('vmStorageTimedOut')
        ? `The virtual machine waited ${timeout} for its storage and was then turned off. A longer timeout keeps its memory through a longer outage.`
        : `Without its storage, the virtual machine is paused for up to ${timeout}. It keeps its memory, but users cannot reach it.`,
      isStopped && UNSURE_QUORUM,
    ),
  ];
};
