/** Records what a verdict on a cluster can check with its files, how much its hosts use, and which version they run. */
import { CHECKS, type Check } from '../../../domain/evidence.ts';
import { supportFor } from '../../../domain/weak-points/support.ts';
import { RVTOOLS_SHEETS } from '../forms/columns.ts';
import type { Inventory, InventoryCluster, InventoryHost, InventoryMachine, Platform } from '../inventory.ts';
import { platformOf } from './groups.ts';
import type { Context } from './machines.ts';
import type { Part } from './parts.ts';

/** `hosts` and `machines` are those that run. A proposed host is null. */
type Files = {
  cluster: InventoryCluster | null;
  hosts: (InventoryHost | null)[];
  machines: InventoryMachine[];
  kinds: Set<string | null>;
  hasNetworks: boolean;
};

const isKnown = (value: unknown): boolean => value !== null && value !== undefined;

const eachHost = (has: (host: InventoryHost) => unknown) => (files: Files) =>
  files.hosts.every((host) => host !== null && has(host));

const eachMachine = (has: (machine: InventoryMachine) => unknown) => (files: Files) =>
  files.machines.every(has);

/** Whether the files tell it. Null if the cluster has no such thing. */
const TOLD = {
  memory: (it) => eachHost(({ memoryMB }) => memoryMB)(it) && it.machines.every(({ memoryMB }) => memoryMB),
  'memory-use': eachHost(({ memoryUsedPercent }) => isKnown(memoryUsedPercent)),
  processors: (it) => {
    const most = it.machines.reduce((a, { processors }) => Math.max(a, processors ?? Infinity), 0);
    const isSure = ({ logicalProcessors: count, mayHaveThreads }: InventoryHost) =>
      count && (!mayHaveThreads || most <= count || most > 2 * count);
    return most < Infinity && eachHost(isSure)(it);
  },
  'processor-use': eachHost(({ cpuUsedPercent }) => isKnown(cpuUsedPercent)),
  'machine-count': eachHost(({ runningMachines }) => isKnown(runningMachines)),
  ha: ({ cluster }) => isKnown(cluster?.haEnabled),
  monitoring: ({ cluster }) => isKnown(cluster?.hostMonitoring),
  priorities: eachMachine(({ priority, clustered }) => priority ?? clustered === false),
  quorum: ({ cluster }) => isKnown(cluster?.witness),
  roles: eachMachine(({ clustered }) => isKnown(clustered)),
  owners: ({ machines }) => machines.some(({ possibleOwners }) => possibleOwners.length > 0),
  storage: (it) =>
    eachMachine(({ volumes }) => volumes.length)(it) && !it.kinds.has(null) && !it.kinds.has('drive'),
  disks: eachMachine(({ areDisksListed }) => areDisksListed),
  paths: (it) =>
    it.cluster?.storageSpacesDirect ||
    (it.kinds.size > 0 && [...it.kinds].every((kind) => WITHOUT_PATHS.has(kind)))
      ? null
      : eachHost(({ paths }) => paths.length)(it),
  networks: ({ hasNetworks }) => hasNetworks,
  switches: (it) =>
    it.machines.some(({ switches }) => switches.length > 0) &&
    eachHost(({ switches }) => switches.length)(it),
  'port-groups': (it) =>
    it.machines.some(({ portGroups }) => portGroups?.length) &&
    eachHost(({ portGroups }) => portGroups?.length)(it),
  rules: eachMachine(({ areRulesListed, clustered }) => areRulesListed === true || clustered === false),
  enforcement: ({ cluster, machines }) =>
    machines.some(({ antiAffinity, hardRules = [] }) => antiAffinity.length > hardRules.length)
      ? isKnown(cluster?.enforcesAntiAffinity)
      : null,
} satisfies Partial<Record<Check, (files: Files) => boolean | null>>;

const WITHOUT_PATHS: ReadonlySet<string | null> = new Set(['nfs', 'vsan', 'smb', 'local']);

/** They belong to another check, and are named only if the files have that one and lack them. */
const DETAIL_OF: Partial<Record<Check, Check>> = {
  'machine-count': 'memory',
  monitoring: 'ha',
  disks: 'storage',
  'port-groups': 'switches',
  enforcement: 'rules',
};

const SIZES = ['memory', 'processors', 'processor-use'] as const;
const OF_BOTH = [...SIZES, 'priorities', 'storage', 'disks', 'paths', 'switches', 'rules'] as const;

/** `asked` of the files; `never` checked, whatever they have. Of another platform, only sizes are read. */
const OF_PLATFORMS: Record<Platform | 'other', { asked: (keyof typeof TOLD)[]; never: readonly string[] }> = {
  vmware: {
    asked: [...OF_BOTH, 'memory-use', 'machine-count', 'ha', 'monitoring', 'port-groups'],
    never: Object.values(RVTOOLS_SHEETS).flatMap(({ unchecked }) => Object.keys(unchecked)),
  },
  'hyper-v': {
    asked: [...OF_BOTH, 'quorum', 'roles', 'owners', 'networks', 'enforcement'],
    never: ['devices', 'vlans', 'space'],
  },
  other: {
    asked: ['memory', 'processors', 'machine-count'],
    never: ['processor-use', 'ha', 'storage', 'paths', 'switches', 'rules'],
  },
};

/** Live Optics has sheets about these, which are not read. */
const UNREAD_OF_LIVE_OPTICS: readonly Check[] = ['storage', 'disks', 'switches'];

const filesOf = (
  { group: { cluster }, hosts, placed }: Part,
  { networks }: Inventory,
  { volumes }: Context,
): Files => {
  const machines = placed.flatMap(({ machine }) => (machine.state === 'running' ? machine.given : []));
  const used = new Set(machines.flatMap((it) => it.volumes));
  return {
    cluster,
    hosts: hosts.flatMap(({ isOn, given }) => (isOn ? [given] : [])),
    machines,
    kinds: new Set(Array.from(used, (name) => volumes.get(name)?.kind ?? null)),
    hasNetworks: networks.some((it) => it.cluster === cluster?.name && it.up !== null),
  };
};

const showChecks = (part: Part, inventory: Inventory, context: Context): void => {
  const files = filesOf(part, inventory, context);
  const { asked, never } = OF_PLATFORMS[platformOf(part.group) ?? 'other'];
  const told = new Map<Check, boolean | null>(asked.map((check) => [check, TOLD[check](files)]));
  const unread = [
    ...(files.machines.some(({ isOfLiveOptics }) => isOfLiveOptics) ? UNREAD_OF_LIVE_OPTICS : []),
    // Get-VM has the CPUUsage of one instant, which is not read.
    ...(platformOf(part.group) === 'hyper-v' ? ['processor-use'] : []),
  ];
  const lacking = CHECKS.filter(
    (it) => told.get(it) === false && (!DETAIL_OF[it] || told.get(DETAIL_OF[it])),
  );
  // The way to a file server is a network, which no list of paths has.
  const isOnShares = told.get('paths') === null && (files.kinds.has('nfs') || files.kinds.has('smb'));
  const unchecked = isOnShares ? [...never, 'paths'] : never;
  context.notes.show({
    topic: 'checked',
    cluster: part.name,
    checked: CHECKS.filter((it) => told.get(it) && !DETAIL_OF[it]),
    notInFiles: lacking.filter((it) => !unread.includes(it)),
    notChecked: CHECKS.filter(
      (it) => unchecked.includes(it) || (lacking.includes(it) && unread.includes(it)),
    ),
  });
};

const showUse = ({ name: cluster, hosts }: Part, { notes }: Context): void => {
  for (const { name: host, given, isOn } of hosts) {
    const { memoryMB, memoryUsedPercent = null, cpuUsedPercent = null, coreMHz } = given ?? {};
    if (!isOn || (memoryUsedPercent === null && cpuUsedPercent === null)) continue;
    const cores = given?.cores ?? given?.logicalProcessors;
    notes.show({
      topic: 'host-use',
      cluster,
      host,
      ...(memoryMB && { hasMB: memoryMB }),
      ...(memoryMB &&
        memoryUsedPercent !== null && { neededMB: Math.round((memoryMB * memoryUsedPercent) / 100) }),
      ...(cpuUsedPercent !== null && { cpuPercent: Math.round(cpuUsedPercent) }),
      ...(cores && { cores }),
      ...(coreMHz && { coreMHz }),
    });
  }
};

/** An import has no clock, so the review names the versions whose support ends before a fixed year. */
const SOON = '2028';

const showProducts = ({ name: cluster, hosts }: Part, { notes }: Context): void => {
  const ending: string[] = [];
  for (const [product, own] of Map.groupBy(hosts, ({ given }) => given?.product)) {
    if (!product) continue;
    notes.show({ topic: 'product', cluster, product, hosts: own.map(({ name }) => name) });
    const { endsOn, text } = supportFor(product);
    if (endsOn < SOON) ending.push(text);
  }
  if (ending.length > 0) notes.find('support', `${cluster}: ${ending.join(' ')}`);
};

export const recordChecks = (part: Part, inventory: Inventory, context: Context): void => {
  showChecks(part, inventory, context);
  showUse(part, context);
  showProducts(part, context);
};
