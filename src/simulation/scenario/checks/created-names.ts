/** Names that a file does not define, but that its actions give to the objects that they create or rename. */
import { creatingFields, type ActionName } from '../../domain/actions.ts';
import type { ObjectKind } from '../../domain/actions/field.ts';
import { namesInSite } from '../../domain/sites/new-site.ts';
import { volumeName } from '../../domain/storage/lun-sharing.ts';
import { namesInInventory, type NewVirtualCenter } from '../../domain/vmware/inventory.ts';
import type { FileIndex } from './check.ts';
import { LunNames } from './default-luns.ts';
import { testName } from '../../domain/replica/job-names.ts';

/** The action that first gives a name. Actions at the same time run in the order of the file. */
export class Creation {
  readonly at: number;
  readonly position: number;

  constructor(at: number, position: number) {
    this.at = at;
    this.position = position;
  }
}

type FileAction = { at: number; do: ActionName };

/** The names that actions and expectations may use. Each maps to its `Creation`, unless the file defines it. */
export type KnownNames = {
  of: (kind: string) => ReadonlyMap<string, unknown>;
  /** The groups of Cluster Shared Volumes. */
  volumes: { has: (group: string) => boolean };
};

/** The objects that a file defines, by the prefix of their ids. */
const definedIn = (index: FileIndex): Record<string, ReadonlyMap<string, unknown>> => ({
  host: index.hosts,
  hostGroup: index.hostGroups,
  site: index.sites,
  siteLink: index.siteLinks,
  network: index.networks,
  array: index.arrays,
  libraryItem: index.library,
  vm: index.vms,
  cluster: index.clusters,
  service: index.services,
  server: index.servers,
  store: index.stores,
  guestCluster: index.guestClusters,
  group: new Map(
    [...index.clusters.values()].flatMap((it) => (it.replicaBroker ? [[it.replicaBroker, it]] : [])),
  ),
});

type CreatedName = [ObjectKind | 'service' | 'siteLink', string];

const namedBy = (action: FileAction): CreatedName[] =>
  action.do === 'addVirtualCenter'
    ? namesInInventory(action as FileAction & NewVirtualCenter)
    : creatingFields(action.do).flatMap(([field, kind]) => {
        const name: unknown = Reflect.get(action, field);
        return typeof name === 'string' ? [[kind, name]] : [];
      });

const namesCreatedBy = (action: FileAction, index: FileIndex): CreatedName[] => [
  ...namedBy(action),
  ...(action.do === 'startTestFailover'
    ? [['vm', testName(String(Reflect.get(action, 'vm')))] satisfies CreatedName]
    : []),
  ...(action.do === 'addSite' ? namesInSite(String(Reflect.get(action, 'name')), index.arrays.size) : []),
];

export const knownNamesIn = (index: FileIndex, actions: readonly FileAction[]): KnownNames => {
  const defined = definedIn(index);
  const luns = new LunNames(index.luns, actions);
  const all = new Map<string, Map<string, unknown>>([['lun', luns]]);
  const of = (kind: string) => all.get(kind) ?? all.set(kind, new Map(defined[kind])).get(kind)!;
  const volumes = new Set(index.volumes);
  for (const [position, action] of [...actions.entries()].toSorted(([, a], [, b]) => a.at - b.at))
    for (const [kind, name] of namesCreatedBy(action, index)) {
      if (!of(kind).has(name)) of(kind).set(name, new Creation(action.at, position));
      if (kind === 'lun') volumes.add(volumeName(name));
    }
  for (const action of actions)
    if (action.do === 'presentLun' && Reflect.get(action, 'kind') === 'csv')
      volumes.add(volumeName(String(Reflect.get(action, 'lun'))));
  const prefix = volumeName('');
  const mayBeGiven = (group: string) =>
    group.startsWith(prefix) && luns.mayBeGiven(group.slice(prefix.length));
  return { of, volumes: { has: (group) => volumes.has(group) || mayBeGiven(group) } };
};
