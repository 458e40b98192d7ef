/** Follows the renaming or removal of objects through everything in a scenario that refers to them by name. */
import { namingFields } from '../domain/actions.ts';
import { shareServerOf } from '../domain/clusters/witness-share.ts';
import { faultFields, isTarget, type FaultKind } from '../domain/faults.ts';
import { testName } from '../domain/replica/job-names.ts';
import type { Scenario, TimedAction } from '../domain/scenario.ts';
import { nameKey } from '../domain/names.ts';

/** The new name of each object that changes, or null if it is removed. */
export type NameChanges = ReadonlyMap<string, string | null>;

type Changed = (name: string) => string | null;

const changedBy =
  (changes: NameChanges): Changed =>
  (name) =>
    changes.has(name) ? (changes.get(name) ?? null) : name;

/**
 * Updates the names under these keys. A list loses a removed name, and a single name is left out. Returns false if the
 * owner thereby lost all that one of its keys named.
 */
const follow = <T extends object>(owner: T, keys: readonly string[], changed: Changed): boolean => {
  let isWhole = true;
  for (const key of keys) {
    const value: unknown = Reflect.get(owner, key);
    if (typeof value !== 'string' && !(Array.isArray(value) && value.length > 0)) continue;
    const names = [value].flat().flatMap((name: string) => changed(name) ?? []);
    if (typeof value !== 'string') Reflect.set(owner, key, names);
    else if (names.length > 0) Reflect.set(owner, key, names[0]);
    else Reflect.deleteProperty(owner, key);
    isWhole &&= names.length > 0;
  }
  return isWhole;
};

const inEach = <T extends object>(
  owners: readonly (T | undefined)[] | undefined,
  keys: readonly (keyof T & string)[],
  changed: Changed,
): void => owners?.forEach((owner) => owner && follow(owner, keys, changed));

/** Like `inEach`, for entries that mean nothing without the object. They are removed with it. */
const keepWhole = <T extends object>(list: T[] | undefined, isWhole: (entry: T) => boolean): void => {
  if (!list) return;
  const whole = list.filter(isWhole);
  list.length = 0;
  for (const entry of whole) list.push(entry);
};

const inReplicas = ({ vms }: Scenario, changed: Changed): void => {
  for (const vm of vms) if (vm.replica && !follow(vm.replica, ['to'], changed)) delete vm.replica;
};

const inVolumes = ({ arrays }: Scenario, changed: Changed): void =>
  inEach(
    arrays.flatMap(({ luns }) => luns),
    ['presentedTo'],
    changed,
  );

/** The resources that have their own possible owners. */
const inOwnSettings = ({ arrays, vms }: Scenario, changed: Changed): void => {
  const settings = [
    ...arrays.flatMap(({ luns }) => luns.map((it) => it.diskResource)),
    ...vms.map((it) => it.configurationResource),
  ];
  for (const it of settings) if (it) follow(it, ['possibleOwners'], changed);
};

const inShares = ({ clusters, sites }: Scenario, changed: Changed): void => {
  const kept = (name: string) => changed(name) ?? name;
  inEach(sites, ['fileServers'], kept);
  for (const cluster of clusters) {
    const server = cluster.share && shareServerOf(cluster.share);
    if (server) cluster.share = cluster.share!.replace(server, () => kept(server));
  }
};

const inServices = (
  { services = [] }: Scenario,
  list: 'vms' | 'guestClusters' | 'servers',
  changed: Changed,
) => {
  for (const service of services) {
    const own = new Set(service[list]);
    const inPart = (name: string) => (own.has(name) ? (changed(name) ?? []) : name);
    service.parts &&= service.parts.map((part) => part.flatMap(inPart)).filter(({ length }) => length > 0);
    follow(service, [list], changed);
  }
};

/** A disk without a name of its own is named after its virtual machine. */
const ofDisk =
  (changed: Changed): Changed =>
  (disk) =>
    disk.replace(/^.+?(?=(_disk_\d+)?$)/, (vm) => changed(vm) ?? vm);

const IN_DESIGN = {
  vm: (scenario, changed) => {
    const { vms, guestClusters, servers, money } = scenario;
    inEach(guestClusters, ['members', 'active'], changed);
    for (const cluster of guestClusters ?? []) cluster.active ||= cluster.members[0];
    keepWhole(servers, (server) => follow(server, ['vm'], changed));
    inServices(scenario, 'vms', changed);
    inEach(scenario.backupStores, ['machines'], changed);
    for (const store of scenario.backupStores ?? [])
      if (store.logs && !follow(store.logs, ['machines'], changed)) delete store.logs;
    inShares(scenario, changed);
    for (const { replica } of vms) if (replica) follow(replica, ['excludedDisks'], ofDisk(changed));
    if (money?.perHour)
      money.perHour = Object.fromEntries(
        Object.entries(money.perHour).flatMap(([vm, amount]) => (changed(vm) ? [[changed(vm), amount]] : [])),
      );
  },
  host: (scenario, changed) => {
    inEach(scenario.clusters, ['nodes', 'nodesWithoutVote', 'lowerPriorityNode'], changed);
    inEach(scenario.vms, ['on', 'preferredOwners', 'possibleOwners'], changed);
    inEach(scenario.hostGroups, ['hosts'], changed);
    inOwnSettings(scenario, changed);
    // Where a cluster or a host can stand, a name that both have means the cluster.
    const asOwner: Changed = (name) =>
      scenario.clusters.some((it) => it.name === name) ? name : changed(name);
    inVolumes(scenario, asOwner);
    inReplicas(scenario, asOwner);
    inShares(scenario, changed);
  },
  cluster: (scenario, changed) => {
    inEach(scenario.hostGroups, ['clusters'], changed);
    inVolumes(scenario, changed);
    keepWhole(scenario.arrays, ({ pool }) => !pool || follow(pool, ['cluster'], changed));
    inReplicas(scenario, changed);
  },
  site: ({ hosts, arrays, servers, clusters, siteLinks, backupStores = [], equipment = [] }, changed) => {
    inEach([...backupStores, ...equipment], ['site'], changed);
    inEach([...hosts, ...arrays, ...(servers ?? [])], ['site'], changed);
    inEach(clusters, ['preferredSite'], changed);
    keepWhole(siteLinks, (link) => follow(link, ['between'], changed) && link.between.length === 2);
  },
  array: ({ arrays }, changed) => {
    for (const array of arrays)
      if (array.replication && !follow(array.replication, ['to'], changed)) delete array.replication;
  },
  lun: ({ vms, arrays, clusters, hosts, guestClusters }, changed) => {
    inEach(vms, ['luns'], changed);
    inEach(
      vms.flatMap(({ disks = [] }) => disks),
      ['lun', 'parent'],
      changed,
    );
    inEach(
      vms.map(({ replica }) => replica),
      ['lun'],
      changed,
    );
    inEach(
      [...hosts, ...clusters].map(({ replicaServer }) => replicaServer),
      ['lun'],
      changed,
    );
    inEach(
      arrays.flatMap(({ luns }) => luns),
      ['mountedUnder'],
      changed,
    );
    inEach(clusters, ['witness'], changed);
    inEach(guestClusters, ['lun'], changed);
    for (const array of arrays)
      if (array.replication && !follow(array.replication, ['luns'], changed)) delete array.replication;
  },
  network: ({ hosts }, changed) =>
    inEach(
      hosts.flatMap(({ nics }) => nics),
      ['network', 'team'],
      changed,
    ),
  server: (scenario, changed) => {
    inServices(scenario, 'servers', changed);
    inEach(scenario.backupStores, ['servers'], changed);
  },
  guestCluster: (scenario, changed) => inServices(scenario, 'guestClusters', changed),
  service: ({ services = [], tests }, changed) => {
    inEach(tests, ['service'], changed);
    inEach(services, ['uses'], changed);
    for (const { needs } of services) keepWhole(needs, (need) => follow(need, ['service'], changed));
  },
  hostGroup: ({ hostGroups }, changed) => inEach(hostGroups, ['parent'], changed),
  siteLink: () => {},
  store: ({ tests }, changed) => inEach(tests, ['store'], changed),
} satisfies Record<string, (scenario: Scenario, changed: Changed) => void>;

export type NamedKind = keyof typeof IN_DESIGN;

/** The keys of findings and expectations that name objects of a kind. */
const KEYS: Partial<Record<NamedKind, string[]>> = {
  vm: ['vm', 'vms', 'active', 'apartFrom', 'togetherWith'],
  host: ['host', 'hosts', 'on', 'owner'],
  cluster: ['cluster'],
  site: ['site'],
  array: ['array'],
  lun: ['volume'],
  network: ['network'],
  guestCluster: ['guestCluster'],
  service: ['service'],
};

/** How the groups and resources of a cluster are named after other objects: the part that is that object's name. */
const IN_GROUP_NAME: Partial<Record<NamedKind, RegExp>> = {
  vm: /^(Configuration )?(.+)$/,
  lun: /^(Disk |Volume )(.+)$/,
  cluster: /^(Cluster Group of |Available Storage of )(.+)$/,
};

const inGroupName =
  (kind: NamedKind, changed: Changed): Changed =>
  (group) => {
    const [, prefix = '', name] = IN_GROUP_NAME[kind]?.exec(group) ?? [];
    const next = name === undefined ? group : changed(name);
    return name === undefined || next === null ? next : prefix + next;
  };

const targetsOf = (fault: FaultKind): [string, string][] =>
  faultFields(fault).flatMap(([key, field]) => (isTarget(field) ? [[key, field.is]] : []));

const keysOf = (fields: readonly (readonly [string, string])[], ...kinds: string[]): string[] =>
  fields.flatMap(([key, kind]) => (kinds.includes(kind) ? key : []));

const inAction = (action: TimedAction, kind: NamedKind, changed: Changed): boolean => {
  const fields = 'fault' in action ? targetsOf(action.fault) : namingFields(action.do);
  if (kind === 'service' && 'needs' in action)
    keepWhole(action.needs, (need) => follow(need, ['service'], changed));
  return (
    follow(action, kind === 'service' ? ['service', 'uses'] : keysOf(fields, kind), changed) &&
    follow(action, keysOf(fields, 'group', 'resource'), inGroupName(kind, changed))
  );
};

/** Actions can name the test copy of a virtual machine, and the item of the library that it has become. */
const inDerivedNames = ({ orders, expect, library = [] }: Scenario, changes: NameChanges): void => {
  const tests = new Map(Array.from(changes, ([from, to]) => [testName(from), to && testName(to)]));
  const ofTest = changedBy(tests);
  keepWhole(orders, (action) => inAction(action, 'vm', ofTest));
  keepWhole(expect, (it) => follow(it, ['vm'], ofTest));
  const ofItem: Changed = (name) =>
    library.some((it) => it.name === name) ? name : changedBy(changes)(name);
  keepWhole(orders, (action) => follow(action, ['libraryItem'], ofItem));
};

const inTimedEntries = ({ orders, randomFaults, expect }: Scenario, kind: NamedKind, changed: Changed) => {
  keepWhole(orders, (action) => inAction(action, kind, changed));
  keepWhole(randomFaults, (plan) => {
    const targets = targetsOf(plan.fault);
    const isHit = targets.at(0)?.[1] === kind;
    return follow(plan.fields, keysOf(targets, kind), changed) && follow(plan, isHit ? ['on'] : [], changed);
  });
  keepWhole(
    expect,
    (it) => follow(it, KEYS[kind] ?? [], changed) && follow(it, ['group'], inGroupName(kind, changed)),
  );
};

const inFindings = ({ assumptions, evidence, applied = [] }: Scenario, kind: NamedKind, changed: Changed) => {
  const keys = KEYS[kind] ?? [];
  keepWhole(assumptions, (it) => follow(it, keys, changed));
  keepWhole(evidence, (it) => follow(it, keys, changed));
  // What was applied is history, and keeps the name of an object that is gone.
  const kept: Changed = (name) => changed(name) ?? name;
  for (const { changes, fixes = [] } of applied) {
    for (const change of changes) follow(change, kind === 'site' ? ['site'] : ['name'], kept);
    for (const fix of fixes)
      follow(fix.kind === 'mend' ? fix.evidence : fix.kind === 'answer' ? fix.assumption : fix, keys, kept);
  }
};

/**
 * Changes the references in `scenario` itself, so pass a copy. The objects are the caller's to rename or remove. Timed
 * actions, expectations and findings about a removed object go with it. A virtual machine loses `on` with its host.
 */
export const followNames = (scenario: Scenario, kind: NamedKind, changes: NameChanges): void => {
  const changed = changedBy(changes);
  IN_DESIGN[kind](scenario, changed);
  inTimedEntries(scenario, kind, changed);
  if (kind === 'vm') inDerivedNames(scenario, changes);
  inFindings(scenario, kind, changed);
  if (kind === 'host') inEach([scenario.proposal], ['oldHosts'], changed);
  for (const { setup } of scenario.options ?? []) inOption(setup, kind, changes);
};

const ROWS: Partial<Record<NamedKind, (scenario: Scenario) => { name: string }[] | undefined>> = {
  vm: ({ vms }) => vms,
  host: ({ hosts }) => hosts,
  cluster: ({ clusters }) => clusters,
  site: ({ sites }) => sites,
  array: ({ arrays }) => arrays,
  lun: ({ arrays }) => arrays.flatMap(({ luns }) => luns),
  network: ({ networks }) => networks,
  server: ({ servers = [], equipment = [] }) => [...servers, ...equipment],
  guestCluster: ({ guestClusters }) => guestClusters,
  siteLink: ({ siteLinks }) => siteLinks,
  store: ({ backupStores }) => backupStores,
};

/**
 * Renames the same objects in the setup of an option, whose bill knows what is owned by its name. It keeps what was removed,
 * and a name that would clash with one of its own.
 */
export const inOption = (setup: Scenario, kind: NamedKind, changes: NameChanges): void => {
  const rows = ROWS[kind]?.(setup) ?? [];
  const staying = new Set(rows.flatMap(({ name }) => (changes.get(name) ? [] : nameKey(name))));
  const renamed = new Map([...changes].filter(([, to]) => to !== null && !staying.has(nameKey(to))));
  followNames(setup, kind, renamed);
  for (const row of rows) row.name = renamed.get(row.name) ?? row.name;
};
