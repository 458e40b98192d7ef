/** Collects the objects of a datacenter and its history, so that each neutral name shows the kind of its object. */
import { ACTION_NAMES, actionOf, type ActionArgs } from '../../../domain/actions.ts';
import { HOST_LIMITS, nameAfter } from '../../../domain/hosts/new-host.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { namesInSite, newSiteNamesOf } from '../../../domain/sites/new-site.ts';
import { namesInInventory, type NewVirtualCenter } from '../../../domain/vmware/inventory.ts';
import type { SavedAction } from '../../../protocol/saved.ts';
import { NeutralNames } from './names.ts';

type ActionInput = { action: string; fields: object };

const namesOf = (things: readonly { name: string }[] = []): string[] => things.map(({ name }) => name);

/** The names that actions give to new or renamed objects of a kind. */
const createdBy = (actions: readonly ActionInput[], kind: string): string[] => {
  const creating = new Set<string>(
    ACTION_NAMES.filter((name) => actionOf(name).fields?.name?.creates === kind),
  );
  return actions.flatMap(({ action, fields }) => {
    const name: unknown = Reflect.get(fields, 'name');
    return creating.has(action) && typeof name === 'string' ? name : [];
  });
};

/** The hosts and virtual machines that a VirtualCenter server brings along are named after it. */
const defineVirtualCenters = (
  names: NeutralNames,
  { hosts }: Scenario,
  actions: readonly ActionInput[],
): void => {
  const added = actions.flatMap(({ action, fields }) =>
    action === 'addVirtualCenter' ? (fields as NewVirtualCenter) : [],
  );
  names.define('VC', [...hosts.flatMap(({ esx }) => esx?.virtualCenter ?? []), ...namesOf(added)].toSorted());
  for (const server of added) {
    const neutral = namesInInventory({ ...server, name: names.of(server.name, 'VC') });
    namesInInventory(server).forEach(([, name], i) => names.set(name, neutral[i][1]));
  }
};

const addedSites = (actions: readonly ActionInput[]) =>
  actions.flatMap(({ action, fields }) => (action === 'addSite' ? (fields as ActionArgs['addSite']) : []));

/**
 * Placement breaks ties between hosts by name, so the neutral names keep their order. The hosts of an added site begin
 * with SITE, so those that follow them need a later stem. Each branch can add another site, and a host between two
 * of them sorts right after those of the first.
 */
const defineHosts = (
  names: NeutralNames,
  hosts: readonly string[],
  actions: readonly ActionInput[],
): void => {
  const firstHostOf = (site: string) => newSiteNamesOf(site).host(0);
  const sites = [...new Set(namesOf(addedSites(actions)))].sort((a, b) =>
    firstHostOf(a) < firstHostOf(b) ? -1 : 1,
  );
  if (sites.length > 1) names.define('Site', sites);
  const stems = Map.groupBy(hosts.toSorted(), (host) => {
    const before = sites.findLast((site) => firstHostOf(site) < host);
    if (before === undefined) return 'HOST';
    return before === sites.at(-1) ? 'VMHOST' : `${names.of(before, 'Site').toUpperCase()}-VMHOST`;
  });
  for (const [stem, some] of stems) names.define(stem, some);
};

/** The hosts, arrays, domain controller and link of an added site are named after the site. */
const defineSites = (
  names: NeutralNames,
  { sites, arrays }: Scenario,
  actions: readonly ActionInput[],
): void => {
  const added = addedSites(actions);
  names.define('Site', [...namesOf(sites), ...added.flatMap(({ firstSite, name }) => [firstSite, name])]);
  for (const { name: site } of added) {
    const neutral = namesInSite(names.of(site, 'Site'), arrays.length);
    namesInSite(site, arrays.length).forEach(([, name], i) => names.set(name, neutral[i][1]));
  }
};

/**
 * Lists all names that ports may have. An added port's name increments that of another port or of its network, and only
 * the engine knows which.
 */
const possiblePorts = ({ hosts, networks }: Scenario, actions: readonly ActionInput[]): string[] => {
  const added = actions.filter(({ action }) => action === 'addHostAdapter').length;
  const ports = new Set(namesOf(hosts.flatMap(({ nics }) => nics)));
  const possible = new Set(ports);
  for (const first of added === 0 ? [] : [...ports, ...namesOf(networks)])
    for (let [name, left] = [first, Math.min(added, HOST_LIMITS.adapters)]; left > 0;) {
      name = nameAfter(name, []);
      possible.add(name);
      if (!ports.has(name)) left -= 1;
    }
  return [...possible];
};

const OF_OPTIONS = [
  'hosts',
  'clusters',
  'arrays',
  'networks',
  'sites',
  'siteLinks',
  'servers',
  'backupStores',
] as const;

/** Adds the objects of the options to the lists of a datacenter, only to name them. */
const withObjectsOfOptions = (file: Scenario): Scenario => {
  const setups = [file, ...(file.options ?? []).map(({ setup }) => setup)];
  const lists = OF_OPTIONS.map((key) => [key, setups.flatMap((it): object[] => it[key] ?? [])]);
  return { ...file, ...Object.fromEntries(lists) };
};

export const definedNames = (file: Scenario, journal: readonly SavedAction[]): NeutralNames => {
  const scenario = withObjectsOfOptions(file);
  const actions = [
    ...journal.map(({ name, args }): ActionInput => ({ action: name, fields: args })),
    ...scenario.orders.map((timedAction): ActionInput => ({ action: timedAction.do, fields: timedAction })),
  ];
  const all = (things: readonly { name: string }[] | undefined, kind: string) => [
    ...namesOf(things),
    ...createdBy(actions, kind),
  ];
  const names = new NeutralNames();
  const luns = scenario.arrays.flatMap((array) => array.luns);
  defineVirtualCenters(names, scenario, actions);
  defineHosts(names, all(scenario.hosts, 'host'), actions);
  names.define('CLUSTER', [
    ...all(scenario.clusters, 'cluster'),
    ...scenario.hosts.flatMap(({ esx }) => esx?.cluster ?? []),
  ]);
  names.define('VM', all(scenario.vms, 'vm'));
  names.define('GUESTCLUSTER', all(scenario.guestClusters, 'guestCluster'));
  names.define('SERVER', namesOf(scenario.servers));
  names.define('Equipment', namesOf(scenario.equipment));
  names.define('ARRAY', namesOf(scenario.arrays));
  names.define('VOLUME', all(luns, 'lun'));
  const switches = actions.flatMap(({ action, fields }) =>
    action === 'createVirtualSwitch' ? ((fields as { name?: string | null }).name ?? []) : [],
  );
  names.define('Network', [...namesOf(scenario.networks), ...switches]);
  names.define('Port', possiblePorts(scenario, actions));
  defineSites(names, scenario, actions);
  names.define('Link', namesOf(scenario.siteLinks));
  names.define('Store', all(scenario.backupStores, 'store'));
  names.define('HostGroup', all(scenario.hostGroups, 'hostGroup'));
  names.define('Service', all(scenario.services, 'service'));
  names.define('Item', all(scenario.library, 'libraryItem'));
  names.define('Option', namesOf(scenario.options));
  return names;
};
