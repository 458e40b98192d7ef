/**
 * Finds the objects related to the one that a form is opened on, such as the host of a virtual machine, so that the
 * form can preselect them.
 */
import type { AnyId } from '../../../simulation/domain/ids.ts';
import type { Tables } from '../../store/datacenter-store.ts';

type Found = Partial<
  Record<
    'host' | 'node' | 'cluster' | 'lun' | 'array' | 'vm' | 'group' | 'resource' | 'guestCluster',
    AnyId | null
  >
>;

const get = <T>(table: ReadonlyMap<string, T>, id: string | null | undefined): T | undefined =>
  id ? table.get(id) : undefined;

const relatedToHost = (tables: Tables, id: string): Found => {
  const host = get(tables.hosts, id);
  return host ? { host: host.id, node: host.node, cluster: host.cluster } : {};
};

const relatedToLun = (tables: Tables, id: string): Found => {
  const lun = get(tables.luns, id);
  if (!lun) return {};
  // While a LUN moves between owners, no host has it, so the last host of its first virtual machine is used.
  const host = lun.reservedBy ?? lun.mountedOn ?? get(tables.vms, lun.vms[0])?.lastHost;
  return { lun: lun.id, array: lun.array, host };
};

const relatedToVm = (tables: Tables, id: string): Found => {
  const vm = get(tables.vms, id);
  if (!vm) return {};
  const lun = [...tables.luns.values()].find(({ vms }) => vms.includes(vm.id));
  const host = 'on' in vm.phase ? vm.phase.on : vm.lastHost;
  return {
    vm: vm.id,
    group: vm.group,
    resource: vm.resource,
    guestCluster: vm.guestCluster,
    ...relatedToHost(tables, host ?? ''),
    ...(lun && { lun: lun.id, array: lun.array }),
  };
};

/** Returns the ids of the given object and of its related objects, keyed by kind. The given object comes first. */
export const relatedObjects = (tables: Tables, id: string): ReadonlyMap<string, string> => {
  const kind = id.slice(0, id.indexOf(':'));
  const found: Found =
    kind === 'vm'
      ? relatedToVm(tables, id)
      : kind === 'host'
        ? relatedToHost(tables, id)
        : kind === 'lun'
          ? relatedToLun(tables, id)
          : {};
  const all = Object.entries({ [kind]: id, ...found });
  return new Map(all.filter((entry): entry is [string, AnyId] => typeof entry[1] === 'string'));
};

/** Returns the objects that are the only one of their kind in the datacenter, so that a form can preselect them. */
export const onlyOfTheirKind = (tables: Tables): [kind: string, id: string][] =>
  (
    ['cluster', 'array', 'network', 'siteLink', 'server', 'guestCluster', 'host', 'lun', 'vm'] as const
  ).flatMap((kind) => {
    const table: ReadonlyMap<string, unknown> = tables[`${kind}s`];
    return table.size === 1 ? [[kind, [...table.keys()][0]]] : [];
  });
