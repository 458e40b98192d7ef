import { elapsedText } from '../../view-models/outages/recovery.ts';
import type { ListedOutage } from '../../../simulation/domain/records/outages.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { formatDuration } from '../../../lib/format/format.ts';

/** The downtime of an outage. An ongoing one grows with the clock, without querying the simulation. */
export function DowntimeCell({ outage: { from, to, ms } }: { outage: ListedOutage }) {
  return to === null ? <OpenDowntime from={from} /> : formatDuration(ms);
}

function OpenDowntime({ from }: { from: number }) {
  return useDatacenter(({ at }) => elapsedText(at - from));
}
