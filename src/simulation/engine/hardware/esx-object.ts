/** Determines whether an id from external input names an ESX object. */
import type { ObjectKind } from '../../domain/actions/field.ts';
import type { EsxObject } from '../../domain/vmware/limits.ts';
import type { ReadWorld } from '../kernel/context.ts';

export const recordIn = <T>(table: Readonly<Record<string, T>>, id: unknown): T | undefined =>
  typeof id === 'string' && Object.hasOwn(table, id) ? table[id] : undefined;

/** Returns null for a Hyper-V object, and for an unknown one, which the action's rule refuses. */
export const esxObject = (world: ReadWorld, kind: ObjectKind | 'siteLink', id: unknown): EsxObject | null => {
  if (kind === 'vm') {
    const vm = recordIn(world.vms, id);
    return vm?.esx ? { kind, name: vm.name, host: world.hosts[vm.lastHost] } : null;
  }
  if (kind === 'host') {
    const host = recordIn(world.hosts, id);
    return host?.esx ? { kind, name: host.name, host } : null;
  }
  const lun = kind === 'lun' ? recordIn(world.luns, id) : undefined;
  return lun?.kind === 'vmfs' ? { kind: 'lun', name: lun.name } : null;
};
