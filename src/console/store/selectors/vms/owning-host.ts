import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { vmHost } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Tables } from '../../datacenter-store.ts';

/**
 * Returns the host that runs a virtual machine, else the owner of its group, else its last host. A stopped machine
 * still needs a host for its files.
 */
export const owningHostIn = ({ groups, nodes }: Pick<Tables, 'groups' | 'nodes'>, vm: Vm): HostId => {
  const owner = vm.group && groups.get(vm.group)?.owner;
  return vmHost(vm.phase) ?? (owner && nodes.get(owner)?.host) ?? vm.lastHost;
};
