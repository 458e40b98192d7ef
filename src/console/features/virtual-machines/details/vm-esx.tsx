/** The VMware settings of a virtual machine on ESX, in place of those of a cluster group. */
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { ESX_NAMES, hasHa } from '../../../../simulation/domain/vmware/esx.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { PropertyList } from '../../../ui/controls/property-list.tsx';

export function VmEsx({ vm }: { vm: Vm }) {
  const host = useEntity('hosts', vm.lastHost);
  if (!vm.esx || !host?.esx) return null;
  const { version, virtualCenter, cluster, ha } = host.esx;
  const unprotected = ha
    ? 'None: its restart priority is Disabled'
    : `None: ${host.name} is not in a cluster with VMware HA`;
  return (
    <PropertyList
      title="VMware"
      properties={[
        { name: 'Hypervisor', value: ESX_NAMES[version] },
        { name: 'VirtualCenter server', word: 'virtualCenter', value: virtualCenter },
        {
          name: 'VMware HA',
          word: 'vmwareHa',
          value: hasHa(vm, host) ? `Restarts it in ${cluster} if its host fails` : unprotected,
        },
      ]}
    />
  );
}
