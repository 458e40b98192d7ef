/** Hostile random inventories: any value can be missing, absurd or inconsistent with the others. */
import { OS_KEYS } from '../../../../../simulation/domain/versions/cluster-os.ts';
import { diceOf, type Dice } from '../../../../../simulation/engine/testing/dice.ts';
import type {
  Inventory,
  InventoryCluster,
  InventoryHost,
  InventoryMachine,
  InventoryVolume,
} from '../../inventory.ts';

export const cluster = (name: string, more: Partial<InventoryCluster> = {}): InventoryCluster => ({
  name,
  platform: null,
  os: null,
  witness: null,
  witnessWorks: null,
  haEnabled: null,
  admissionControl: null,
  hostCount: null,
  driveLetters: null,
  sameSubnetDelayMs: null,
  sameSubnetThreshold: null,
  crossSubnetDelayMs: null,
  crossSubnetThreshold: null,
  dynamicQuorum: null,
  drainOnShutdown: null,
  quarantineThreshold: null,
  resiliencyPeriodSeconds: null,
  storageSpacesDirect: null,
  ...more,
});

export const host = (name: string, more: Partial<InventoryHost> = {}): InventoryHost => ({
  name,
  platform: null,
  cluster: null,
  standalone: false,
  state: null,
  memoryMB: null,
  logicalProcessors: null,
  processorModel: null,
  os: null,
  hasVote: null,
  hasVoteNow: null,
  site: null,
  isUnlisted: false,
  runningMachines: null,
  memoryUsedPercent: null,
  paths: [],
  switches: [],
  drives: [],
  ...more,
});

export const machine = (name: string, more: Partial<InventoryMachine> = {}): InventoryMachine => ({
  name,
  power: null,
  memoryMB: null,
  dynamicMemory: null,
  processors: null,
  host: null,
  cluster: null,
  clustered: null,
  physical: null,
  system: null,
  diskMB: null,
  usedDiskMB: null,
  volumes: [],
  switches: [],
  hasLocalIso: false,
  priority: null,
  antiAffinity: [],
  affinity: [],
  preferredOwners: [],
  possibleOwners: [],
  autoFailback: null,
  failoverThreshold: null,
  failoverPeriodHours: null,
  ...more,
});

export const inventory = (source: Partial<Inventory>): Inventory => ({
  files: [],
  clusters: [],
  hosts: [],
  machines: [],
  volumes: [],
  networks: [],
  findings: [],
  ...source,
});

// prettier-ignore
const NAMES = [
  'web', 'WEB', 'web-2', 'dc01', 'sql 01', 'Cluster Group', '10.0.0.7', '10.0.0.8', 'fe80::1', 'esx.a.example', 'esx.b.example',
  '<b>x</b>', '???', '.hidden', 'a\u200Bb', 'e\u0301', '服务器', '😀', 'x'.repeat(200), `${'x'.repeat(199)}y`, 'Witness',
  'Volume1', 'HVNODE01', 'HVCLUSTER01', 'LAN', 'VM traffic A', '__proto__', '\u0301', 'straße', 'STRASSE',
];
const SYSTEMS = [
  'Windows 2000',
  'Windows XP',
  'Windows Server 2008',
  'Windows Server 2019',
  'CentOS 7',
  'OS/2',
];
const GB = 1_024;
const MACHINE_MB = [1, 512, 2 * GB, 4 * GB, 4 * GB, 8 * GB, 16 * GB, 30 * GB, 100 * GB, 5_000 * GB, 1e9];
const HOST_MB = [100, 16 * GB, 32 * GB, 64 * GB, 64 * GB, 524_143, 1e9];
const DISK_MB = [1, 40 * GB, 500 * GB, 3_000 * GB, 60_000 * GB, 1e9];
const NUMBERS = [0, 1, 5, 20, 1_000, 4_294_967_295];

const tools = ({ roll, below, pick }: Dice) => {
  const known = pick([0, 0.5, 0.8, 1]);
  const maybe = <const T>(values: readonly T[]): T | null =>
    values.length > 0 && roll() < known ? pick(values) : null;
  const times = <T>(count: number, make: () => T): T[] => Array.from({ length: count }, make);
  const some = <T>(values: readonly T[], most = 3): T[] =>
    values.length > 0 && roll() < 0.3 ? times(below(most + 1), () => pick(values)) : [];
  const names = (count: number): string[] => [
    ...new Set(times(count, () => (roll() < 0.5 && count < 20 ? pick(NAMES) : `n${below(1e6)}`))),
  ];
  return { maybe, times, some, names, flag: () => maybe([true, true, false]) };
};

export const randomInventory = (seed: string): Inventory => {
  const dice = diceOf(seed);
  const { roll, below, pick } = dice;
  const { maybe, times, some, names, flag } = tools(dice);
  const clusterNames = names(below(4));
  const clusters = clusterNames.map((name) =>
    cluster(name, {
      os: maybe(OS_KEYS),
      witness: maybe(['none', 'disk', 'disk-only', 'share', 'cloud']),
      sameSubnetDelayMs: maybe(NUMBERS),
      sameSubnetThreshold: maybe(NUMBERS),
      crossSubnetDelayMs: maybe(NUMBERS),
      crossSubnetThreshold: maybe(NUMBERS),
      dynamicQuorum: flag(),
      drainOnShutdown: flag(),
      quarantineThreshold: maybe(NUMBERS),
      resiliencyPeriodSeconds: maybe(NUMBERS),
      storageSpacesDirect: maybe([true, false, false]),
      platform: maybe(['vmware', 'hyper-v']),
      haEnabled: flag(),
      admissionControl: flag(),
      hostCount: maybe([1, 3, 100]),
    }),
  );
  const hostNames = names(roll() < 0.05 ? 70 : below(8));
  const hosts = hostNames.map((name) => {
    const own = clusterNames.length > 0 && roll() < 0.8 ? pick(clusterNames) : null;
    return host(name, {
      platform: maybe(['vmware', 'hyper-v']),
      cluster: own,
      standalone: own === null && roll() < 0.4,
      state: maybe(['up', 'up', 'up', 'paused', 'down']),
      memoryMB: maybe(HOST_MB),
      logicalProcessors: maybe([1, 8, 48, 100_000]),
      processorModel: maybe(['AMD EPYC 7543', 'Intel(R) Xeon(R) Gold 5418Y', ...NAMES]),
      os: maybe(OS_KEYS),
      hasVote: flag(),
      hasVoteNow: flag(),
      site: maybe(['North', 'South']),
      isUnlisted: roll() < 0.1,
      runningMachines: maybe([0, 1, 30]),
      memoryUsedPercent: maybe([0, 40, 99]),
      switches: some(NAMES).map((one) => ({ name: one, uplinks: maybe([0, 1, 2]) })),
    });
  });
  const volumeNames = names(pick([0, 2, 4, 25]));
  const volumes = volumeNames.map((name): InventoryVolume => ({
    name,
    kind: maybe(['csv', 'disk', 'smb', 'vmfs', 'nfs', 'vsan', 'vvol', 'local', 'drive']),
    address: maybe(['naa.600a098038300001', 'naa.624a937011110001', 'filer /export']),
    sizeMB: maybe(DISK_MB),
    accessible: flag(),
    hosts: some(hostNames, 5),
  }));
  const machines = times(below(25), () => {
    const own = hosts.length > 0 && roll() < 0.85 ? pick(hosts) : null;
    const size = () => maybe(MACHINE_MB);
    return machine(roll() < 0.5 ? pick(NAMES) : `vm${below(30)}`, {
      power: maybe(['on', 'on', 'on', 'off', 'saved', 'paused']),
      memoryMB: size(),
      dynamicMemory: roll() < 0.2 ? { startupMB: size(), maximumMB: size(), demandMB: size() } : null,
      processors: maybe([1, 2, 4, 16, 5_000]),
      host: own?.name ?? null,
      cluster: own ? own.cluster : maybe(clusterNames),
      clustered: flag(),
      physical: maybe([true, false, false]),
      system: maybe(SYSTEMS),
      diskMB: maybe(DISK_MB),
      usedDiskMB: maybe([0, ...DISK_MB]),
      volumes: some(volumeNames, pick([2, 40])),
      switches: some(NAMES, 12),
      hasLocalIso: roll() < 0.1,
      priority: maybe(['high', 'medium', 'low', 'none']),
      antiAffinity: some(NAMES, 12),
      affinity: some(NAMES.slice(0, 2)),
      preferredOwners: some(hostNames),
      possibleOwners: some(hostNames),
      autoFailback: flag(),
      failoverThreshold: maybe(NUMBERS),
      failoverPeriodHours: maybe(NUMBERS),
    });
  });
  const networks = clusterNames.flatMap((own) =>
    names(pick([0, 0, 1, 3, 40])).map((name) => ({
      name,
      cluster: own,
      role: maybe(['none', 'cluster', 'cluster-and-client']),
      up: flag(),
    })),
  );
  for (const one of machines.filter(() => roll() < 0.3)) {
    const listed = maybe(hostNames);
    one.replica = {
      health: pick(['Normal', 'Normal', 'Warning', 'Critical', null] as const),
      age: roll() < 0.7 ? { minutes: pick(NUMBERS), isExact: roll() < 0.7 } : null,
      host: listed ?? maybe(NAMES),
      isListed: listed !== null,
      hasSwitch: roll() < 0.5,
      lacksDisks: roll() < 0.1,
    };
  }
  return inventory({ clusters, hosts, machines, volumes, networks });
};
