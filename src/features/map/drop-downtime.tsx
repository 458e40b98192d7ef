import { useMigrationForecasts, type Plan } from '../../client/queries.ts';
import type { HostId } from '../../domain/ids.ts';
import { formatDuration, formatQuantity } from '../../format/format.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { Carried } from './use-drag.ts';

/** Completes the label of a drag with what the drop would cost. */
export function DropDowntime({ carried: { vm, order }, to }: { carried: Carried; to: HostId }) {
  const plan: Plan = { way: order === 'liveMigrate' ? 'live' : 'quick', moves: [{ vm, to }] };
  const fresh = useDatacenter(({ versions }) =>
    [versions.faults, versions.nodes, versions.migrations].join(),
  );
  const forecast = useMigrationForecasts([plan], fresh)(plan);
  if (!forecast) return null;
  const [{ downtime, why }, ...along] = forecast.machines;
  return (
    <span className="map-ghost-forecast">
      {downtime ? `About ${formatDuration(downtime.ms)} of downtime.` : `The migration will fail: ${why}.`}
      {along.length > 0 && ` Also moves ${formatQuantity(along.length, 'virtual machine')} on the same LUN.`}
    </span>
  );
}
