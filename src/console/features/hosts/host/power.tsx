/** Power consumption and parked processors, of a host and of all nodes of a cluster together. */
import { isUnknown } from '../../../../simulation/domain/terms/console-status.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { canPark, POWER_PLAN_NAMES } from '../../../../simulation/domain/hosts/power.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { useDraws, type DrawRow } from '../../../store/selectors/hosts/host-draw.ts';
import { useAll, useEntity } from '../../../store/hooks.tsx';
import { formatCount, formatPercent } from '../../../../lib/format/format.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { LoadBar } from '../load-bar.tsx';

const watts = (draws: readonly DrawRow[]): string =>
  `${formatCount(draws.reduce((sum, draw) => sum + draw.watts, 0))} W`;

export function HostPower({ host }: { host: Host }) {
  const [draw] = useDraws([host.id]);
  const cluster = useEntity('clusters', host.cluster);
  if (!draw || host.power.kind === 'off')
    return (
      <PropertyList
        title="Processors and power"
        properties={[
          { name: 'Power consumption', value: isUnknown(host.power) ? 'Unknown' : 'None: the host is off' },
        ]}
      />
    );
  const { busy, parked, logicalCpus } = draw;
  const used = `${formatPercent(busy)} of ${logicalCpus} logical processors`;
  const parks = canPark(host, cluster);
  return (
    <PropertyList
      title="Processors and power"
      properties={[
        { name: 'In use', value: <LoadBar fraction={busy} text={used} /> },
        ...(host.esx
          ? []
          : [
              {
                name: 'Parked',
                value: parks
                  ? `${parked} of ${logicalCpus}`
                  : 'None: Core Parking requires Windows Server 2008 R2 or later',
              },
            ]),
        ...(parks ? [{ name: 'Power plan', value: POWER_PLAN_NAMES[host.powerPlan] }] : []),
        { name: 'Power consumption', value: watts([draw]) },
      ]}
    />
  );
}

export function ClusterPower({ id }: { id: ClusterId }) {
  const draws = useDraws(useAll('hosts').flatMap((host) => (host.cluster === id ? [host.id] : [])));
  const all = draws.reduce((sum, { logicalCpus }) => sum + logicalCpus, 0);
  const parked = draws.reduce((sum, draw) => sum + draw.parked, 0);
  return (
    <PropertyList
      title="Power"
      properties={[
        { name: 'Power consumption', value: `${watts(draws)} for all nodes together` },
        { name: 'Parked', value: `${parked} of ${all} logical processors` },
      ]}
    />
  );
}
