import { fabricText } from '../../../../simulation/domain/storage/fabric-names.ts';
import { pathsOf } from '../../../../simulation/domain/storage/fabrics.ts';
import { MPIO_NAMES } from '../../../../simulation/domain/storage/mpio.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import type { Flow } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useAll } from '../../../store/hooks.tsx';
import { formatRate } from '../../../../lib/format/format.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';

/** The rate of all transfers of a kind in MB/s. The rates of flows are per millisecond. */
const rateOf = (flows: readonly Flow[], host: Host, kind: Flow['kind']): number =>
  flows
    .filter((flow) => flow.host === host.id && flow.kind === kind)
    .reduce((sum, { rate }) => sum + rate * 1000, 0);

/** The connection of a host to shared storage, and its current load. */
export function StorageLink({ host, paths }: { host: Host; paths: string }) {
  const flows = useAll('flows');
  return (
    <PropertyList
      title="Storage link"
      properties={[
        { name: 'Fabric', value: fabricText(host.fabric, pathsOf(host).of) },
        ...(host.fabric === 'pool'
          ? []
          : [
              { name: 'Paths', word: 'multipath', value: paths } as const,
              { name: 'Policy', value: MPIO_NAMES[host.mpio] },
            ]),
        { name: 'Current save rate', value: formatRate(rateOf(flows, host, 'save')) },
        { name: 'Current restore rate', value: formatRate(rateOf(flows, host, 'restore')) },
      ]}
    />
  );
}
