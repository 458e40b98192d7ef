/** Details of an ESX host, in place of those of a cluster node. */
import { ESX_NAMES, type EsxHost } from '../../../../simulation/domain/vmware/esx.ts';
import { isValidated } from '../../../../simulation/domain/vmware/support.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const haText = ({ ha, isolated }: EsxHost) => {
  if (!ha) return 'Off: no other host takes over its virtual machines';
  return isolated ? <StatusBadge status="warning" text="On, but the host is isolated" /> : 'On';
};

export function EsxDetails({ esx }: { esx: EsxHost }) {
  const { version, virtualCenter, cluster, credentials } = esx;
  return (
    <PropertyList
      title="VMware"
      properties={[
        { name: 'Hypervisor', value: ESX_NAMES[version] },
        { name: 'VirtualCenter server', word: 'virtualCenter', value: virtualCenter },
        { name: 'VMware cluster', value: cluster ?? 'None' },
        { name: 'VMware HA', word: 'vmwareHa', value: haText(esx) },
        {
          name: 'Credentials',
          value: credentials ? (
            'Entered'
          ) : (
            <StatusBadge status="warning" text="Missing: no files can be copied" />
          ),
        },
        {
          name: 'SVVP',
          word: 'svvp',
          value: isValidated(version) ? 'Validated' : <StatusBadge status="warning" text="Not validated" />,
        },
      ]}
    />
  );
}
