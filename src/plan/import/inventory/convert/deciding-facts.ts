/**
 * The facts that decide each topic of a verdict. A topic counts as checked only if the files contain all of them.
 * `deciding-facts.test.ts` plants a bad value for each, to prove that it is both collected and used.
 */
import type { Check } from '../../../../simulation/domain/import/evidence.ts';
import type {
  InventoryCluster,
  InventoryHost,
  InventoryMachine,
  InventoryVolume,
  Platform,
} from '../inventory.ts';

/** A cluster's running hosts and machines, and the volumes that those machines use. A proposed host is null. */
export type ClusterInventory = {
  cluster: InventoryCluster | null;
  hosts: (InventoryHost | null)[];
  machines: InventoryMachine[];
  volumes: Partial<InventoryVolume>[];
  hasNetworks: boolean;
};

/** Returns whether the files contain a fact, or null if it does not apply to the cluster. */
type IsKnown = (files: ClusterInventory) => boolean | null;

/**
 * `on`: the platforms that have the fact (default: all). `lacking`: the check that a verdict names if the fact is
 * missing (default: its topic).
 */
export type DecidingFact = { isKnown: IsKnown; on?: (Platform | 'other')[]; lacking?: Check };

const isKnown = (value: unknown): boolean => value !== null && value !== undefined;

const ofCluster =
  (field: keyof InventoryCluster): IsKnown =>
  ({ cluster }) =>
    isKnown(cluster?.[field]);
const eachHost =
  (has: (host: InventoryHost) => unknown): IsKnown =>
  ({ hosts }) =>
    hosts.every((it) => it !== null && has(it));
const ofHosts = (field: keyof InventoryHost): IsKnown => eachHost((it) => isKnown(it[field]));
const eachMachine =
  (has: (machine: InventoryMachine) => unknown): IsKnown =>
  ({ machines }) =>
    machines.every(has);
const eachRole = (has: (machine: InventoryMachine) => unknown): IsKnown =>
  eachMachine((it) => it.clustered === false || has(it));
const eachShared =
  (has: (volume: Partial<InventoryVolume>) => unknown): IsKnown =>
  ({ volumes }) =>
    volumes.every((it) => it.kind === 'local' || has(it));
const where =
  (applies: (files: ClusterInventory) => unknown, isKnown: IsKnown): IsKnown =>
  (files) =>
    applies(files) ? isKnown(files) : null;

const hasPool = ({ cluster }: ClusterInventory) => cluster?.storageSpacesDirect;

const WITHOUT_PATHS: ReadonlySet<unknown> = new Set(['nfs', 'vsan', 'smb', 'local']);
const hasPaths = (files: ClusterInventory) =>
  !hasPool(files) &&
  (files.volumes.length === 0 || files.volumes.some(({ kind }) => !WITHOUT_PATHS.has(kind)));

/** A count of cores is enough unless the largest machine would fit only with their threads. */
const hasProcessors: IsKnown = (files) => {
  const maxProcessors = files.machines.reduce((a, { processors }) => Math.max(a, processors ?? 0), 0);
  return eachHost(
    ({ logicalProcessors: count, mayHaveThreads }) =>
      count && (!mayHaveThreads || maxProcessors <= count || maxProcessors > 2 * count),
  )(files);
};

const hasSwitches = eachHost(({ switches }) => switches.length);

export const DECIDING_FACTS = {
  memory: {
    hostMemory: { isKnown: ofHosts('memoryMB') },
    machineMemory: { isKnown: eachMachine((it) => it.memoryMB) },
    hostState: { isKnown: ofHosts('state'), lacking: 'host-states' },
    machineCount: { isKnown: ofHosts('runningMachines'), on: ['vmware', 'other'], lacking: 'machine-count' },
  },
  'memory-use': { memoryUse: { isKnown: ofHosts('memoryUsedPercent'), on: ['vmware'] } },
  processors: {
    hostProcessors: { isKnown: hasProcessors },
    machineProcessors: { isKnown: eachMachine((it) => it.processors) },
  },
  'processor-use': {
    processorUse: {
      isKnown: (files) =>
        ofHosts('logicalProcessors')(files) &&
        (ofHosts('cpuUsedPercent')(files) || eachMachine((it) => isKnown(it.cpuUsedPercent))(files)),
    },
  },
  ha: {
    haEnabled: { isKnown: ofCluster('haEnabled'), on: ['vmware'] },
    monitoring: { isKnown: ofCluster('hostMonitoring'), on: ['vmware'], lacking: 'monitoring' },
    protection: {
      isKnown: ({ machines }) => machines.some((it) => isKnown(it.isProtected)),
      on: ['vmware'],
      lacking: 'protection',
    },
  },
  priorities: { priority: { isKnown: eachRole((it) => it.priority) } },
  quorum: {
    witness: { isKnown: ofCluster('witness'), on: ['hyper-v'] },
    witnessState: {
      isKnown: where(({ cluster }) => cluster?.witness !== 'none', ofCluster('witnessWorks')),
      on: ['hyper-v'],
      lacking: 'witness-state',
    },
    witnessPlace: {
      isKnown: where(({ cluster }) => cluster?.witness === 'share', ofCluster('witnessServer')),
      on: ['hyper-v'],
      lacking: 'witness-place',
    },
    votes: { isKnown: ofHosts('hasVote'), on: ['hyper-v'], lacking: 'votes' },
  },
  roles: { clustered: { isKnown: eachMachine((it) => isKnown(it.clustered)), on: ['hyper-v'] } },
  owners: {
    machineOwners: {
      isKnown: eachRole((it) => it.possibleOwners.length > 0 || it.areResourcesListed),
      on: ['hyper-v'],
    },
    resourceOwners: {
      isKnown: eachRole((it) => it.areResourcesListed),
      on: ['hyper-v'],
      lacking: 'resource-owners',
    },
  },
  storage: {
    configurationPlace: {
      isKnown: (files) =>
        eachMachine((it) => it.volumes.length)(files) &&
        files.volumes.every(({ kind }) => kind && kind !== 'drive'),
    },
    diskPlace: { isKnown: eachMachine((it) => it.areDisksListed), lacking: 'disks' },
    isoPlace: { isKnown: eachRole((it) => it.areIsosListed), on: ['hyper-v'], lacking: 'isos' },
    volumeState: { isKnown: eachShared((it) => isKnown(it.accessible)), lacking: 'volume-states' },
    volumeHosts: { isKnown: eachShared((it) => it.hosts?.length), on: ['vmware'], lacking: 'volume-hosts' },
    resiliency: {
      isKnown: where(
        hasPool,
        eachShared((it) => isKnown(it.resiliency?.tolerates)),
      ),
      on: ['hyper-v'],
      lacking: 'resiliency',
    },
    volumeHealth: {
      isKnown: where(
        hasPool,
        eachShared((it) => isKnown(it.isHealthy)),
      ),
      on: ['hyper-v'],
      lacking: 'volume-health',
    },
    driveHealth: {
      isKnown: where(
        hasPool,
        eachHost(({ drives }) => drives.length > 0 && drives.every((it) => isKnown(it.isHealthy))),
      ),
      on: ['hyper-v'],
      lacking: 'drive-health',
    },
  },
  paths: {
    pathState: {
      isKnown: where(
        hasPaths,
        eachHost(({ paths }) => paths.length),
      ),
    },
    pathAdapters: {
      isKnown: where(
        hasPaths,
        eachHost(({ paths }) => paths.every((it) => it.working < 2 || it.adapters)),
      ),
      lacking: 'adapters',
    },
  },
  networks: { networkState: { isKnown: ({ hasNetworks }) => hasNetworks, on: ['hyper-v'] } },
  switches: {
    switchName: { isKnown: (files) => files.machines.some((it) => it.switches.length) && hasSwitches(files) },
    // The table of switches is recognized by this column, so listed switches have a type.
    switchType: { isKnown: hasSwitches, on: ['hyper-v'] },
    uplinks: {
      isKnown: eachHost(({ switches }) => switches.every((it) => isKnown(it.uplinks) || it.isInternal)),
      lacking: 'uplinks',
    },
    portGroups: {
      isKnown: (files) =>
        files.machines.some((it) => it.portGroups?.length) && eachHost((it) => it.portGroups?.length)(files),
      on: ['vmware'],
      lacking: 'port-groups',
    },
  },
  rules: {
    rule: { isKnown: eachRole((it) => it.areRulesListed) },
    enforcement: {
      isKnown: where(
        ({ machines }) =>
          machines.some(({ antiAffinity, hardRules = [] }) => antiAffinity.length > hardRules.length),
        ofCluster('enforcesAntiAffinity'),
      ),
      on: ['hyper-v'],
      lacking: 'enforcement',
    },
  },
} satisfies Partial<Record<Check, Record<string, DecidingFact>>>;
