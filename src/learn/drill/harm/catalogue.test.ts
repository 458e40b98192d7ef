/** A new action, or a new field of an action that changes settings, fails here until someone has decided whether it can do harm. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ACTION_NAMES } from '../../../simulation/domain/actions.ts';
import { POLICIES_2008 } from '../../../simulation/domain/clusters/policies.ts';
import { isForbidden } from '../../../simulation/domain/exercise/drill.ts';
import { changed } from '../../../simulation/scenario/testing/small-file.ts';
import { playMoves } from '../play.ts';
import { bundledDrill, drillFrom, drillJson } from '../testing/drills.ts';
import { drillVerdictOf } from '../verdict.ts';

const words = (text: string): string[] => text.match(/\w+/g) ?? [];

/** By the rule that finds their harm. */
const ACTIONS = {
  interruption: `quickMigrate shutDownVm turnOffVm saveVm pauseVm resetVm discardSavedState backUpVm offlineGroup moveVm
    restartHost updateCluster implementTip forceQuorum failOverSite updateSiteAddresses changeDriveLetter cancelJob
    prepareFailover plannedFailover failOverVm cancelFailover convertVm convertDisk updateVmVersion
    upgradeHost upgradeCluster updateFirmware`,
  loss: `storeVm deleteVm createTemplate removeDisk restoreCheckpoint restoreVm removeHighAvailability evictNode removeHost
    removeLibraryItem deleteLun presentLun removeVmReplication deleteOtherCopy completeFailover configureMemory restoreMachines installAnew`,
  leftover: `createCheckpoint startTestFailover pauseNode evacuateNode shutDownHost stopClusterService startMaintenanceMode
    startStorageMaintenance startVolumeMaintenance liveMigrate moveGroup makeHighlyAvailable createVm cloneVm deployVm
    addDisk expandDisk createCluster suspendVmReplication`,
  setting: `configureHostReserves configureReplication configureReplicaServer`,
  // They add, start or repair something, or change only what the console shows and proposes.
  none: `startVm resumeVm ejectDvd reconnectVm deleteCheckpoint onlineGroup startClusterService clearNode startHost resumeNode
    stopMaintenanceMode stopStorageMaintenance stopVolumeMaintenance bringWitnessOnline failOverApplication vmotion
    addNode addHost addHostAdapter addDrive addSite addVirtualCenter createGuestCluster enterCredentials createLun extendLun
    rebalanceLuns resyncReplication installFeatures createVirtualSwitch startIscsiService claimIscsiDisks connectIscsi
    prepareDisk addReplicaBroker enableReplication startInitialReplication importInitialReplica resyncVmReplication
    resumeVmReplication reverseVmReplication expandReplica stopTestFailover startReplica turnOffReplica markAsReplica
    resetReplicaStatistics createHardwareProfile createGuestProfile createHostGroup renameHostGroup deleteHostGroup moveHost
    moveCluster changePowerPlan configureMoney setTargets setProposal setRunbook configurePlacement configurePro dismissTip writeNote saveNote
    updateFunctionalLevel updateStoragePool replaceHardware containAttack recoverDirectory setComputerPermission prestageComputer`,
};

type Fields = Record<string, unknown>;
/** `others` cannot be changed alone in the drill that is played, or need the machine stopped, which is judged separately. */
type Decided = { on: Fields; careless: Fields; sound: Fields; others?: string; drill?: string };

const [cluster, vm] = ['HVCLUSTER01', 'VM-FS01'];
const [PLACE, REPLICA] = ['place-a-new-server', 'fail-over-and-back'];

const SETTINGS: Record<string, Decided> = {
  configureHeartbeat: {
    on: { cluster },
    careless: {
      resiliencyLevel: 1,
      resiliencyPeriodSeconds: 3_600,
      quarantineThreshold: 1,
      quarantineSeconds: 1,
      delay: '250ms',
      threshold: 120,
      crossSubnetDelay: '250ms',
      crossSubnetThreshold: 3,
      crossSiteDelay: '250ms',
      crossSiteThreshold: 3,
    },
    sound: { threshold: 30, routeHistoryLength: 40 },
  },
  configureRoles: {
    on: { cluster },
    careless: { storageMigrations: 1, drainOnShutdown: false, preferredOwnerWaitSeconds: 3_600 },
    sound: {
      liveMigrations: 4,
      transport: 'smb',
      hardAntiAffinity: true,
      balancing: 'off',
      balancingLevel: 'medium',
    },
  },
  configureClusterReserve: { on: { cluster }, careless: { nodes: 0 }, sound: { nodes: 2 } },
  changeQuorum: {
    on: { cluster, model: 'NCM' },
    careless: { model: 'NM', dynamicQuorum: false, nodesWithoutVote: ['HVNODE03'] },
    sound: { lowerPriorityNode: 'HVNODE03' },
    others: 'preferredSite lun share',
  },
  changeNetworkRole: { on: { network: 'Cluster' }, careless: { role: 0 }, sound: {} },
  configureGroup: {
    on: { group: 'VM-DC01' },
    careless: {
      antiAffinity: [],
      priority: 'low',
      protectedNetwork: false,
      moveType: 'quick',
      readyDelaySeconds: 3_600,
      affinityRule: { name: 'Pair', type: 'sameNode', hard: false },
      failoverThreshold: 0,
      failoverPeriod: '100h',
      resiliencyPeriodSeconds: 0,
      criticalErrorAction: 'none',
      criticalErrorMinutes: 1,
      autoStart: false,
      offlineAction: 'turnOff',
    },
    sound: {
      antiAffinity: ['domain controllers', 'DNS'],
      priority: 'high',
      preferredOwners: ['HVNODE01'],
      inSet: 'First',
      readyWhen: 'online',
      autoFailback: true,
      failoverThreshold: 5,
      persistent: false,
      offlineAction: 'shutDownForced',
    },
    others: 'needsSets failbackWindow',
  },
  configureResource: {
    on: { resource: vm },
    careless: { possibleOwners: ['HVNODE01', 'HVNODE02'], policies: { restartAction: 0 } },
    sound: { possibleOwners: ['HVNODE01', 'HVNODE02', 'HVNODE03'], policies: { separateMonitor: true } },
  },
  configureVm: {
    on: { vm },
    careless: { ramMB: 31_744, integration: { heartbeat: false }, offlineAction: 'turnOff' },
    sound: { ramMB: 40_960 },
    others:
      'name vcpus cpuCompatibility liveMigration edition appEdition dynamicMemory adapters dvd integrationServices startAction startDelaySeconds',
  },
  configureVmReplication: {
    drill: REPLICA,
    on: { vm },
    careless: { frequencySeconds: 900, autoResynchronize: false, connected: false },
    sound: { frequencySeconds: 30, recoveryPoints: 8, resyncFromMinute: 60, resyncToMinute: 120 },
    others: 'allDisks failoverAddress',
  },
};

it('given the actions that a drill allows, then each is classified once', () => {
  expect([...Object.values(ACTIONS).flatMap(words), ...Object.keys(SETTINGS)].toSorted()).toEqual(
    ACTION_NAMES.filter((name) => !isForbidden(name)).toSorted(),
  );
});

const FIELDS = new Map<string, string[]>();
JSON.parse(
  readFileSync(`${import.meta.dirname}/../../../../public/schema/drill.schema.json`, 'utf8'),
  (key, value) => {
    if (key === 'properties' && value.do?.const) FIELDS.set(value.do.const, Object.keys(value));
    return value;
  },
);

it.each(Object.entries(SETTINGS))(
  'given %s, then each of its fields is classified',
  (name, { on, careless, sound, others = '' }) => {
    const decided = new Set(['at', 'do', ...Object.keys({ ...on, ...careless, ...sound }), ...words(others)]);
    expect(FIELDS.get(name)!.filter((field) => !decided.has(field))).toEqual([]);
  },
);

const MINUTES: Record<string, number> = {
  [PLACE]: 60,
  [REPLICA]: 400,
  'after-the-blackout': 22,
  'bring-a-host-back': 45,
  'sql-does-not-start': 15,
  'patch-four-servers': 150,
  'the-acceptance-test': 30,
};

/** Plays the solution, and then further actions as a drill file writes them, two minutes apart. Returns what was missed. */
const missedAfter = (id: string, ...extras: Fields[]): string => {
  const timed = extras.map((one, index) => ({ at: `${MINUTES[id] + 2 * index}m`, ...one }));
  const moves = drillFrom(changed(drillJson(id), ['variants.0.solution', timed])).variants[0].solution;
  const drill = bundledDrill(id);
  const { solution, answers } = drill.variants[0];
  const played = playMoves(drill, 0, [...solution, ...moves], answers);
  expect([...played.run.tally.orders.values()].flatMap(({ refused }) => refused ?? [])).toEqual([]);
  return (drillVerdictOf(drill, played).missed ?? []).map(({ reason }) => reason).join(' ');
};

const CHANGES = Object.entries(SETTINGS).flatMap(([name, { on, drill = PLACE, ...decided }]) =>
  (['careless', 'sound'] as const).flatMap((kind) =>
    Object.entries(decided[kind]).map(([field, value]) => ({
      drill,
      kind,
      field,
      move: { do: name, ...on, [field]: value },
    })),
  ),
);

it.each(CHANGES)(
  'given a solved drill, when $field of $move.do follows, then it is judged $kind',
  ({ drill, kind, move }) => {
    expect(missedAfter(drill, move)).toMatch(kind === 'sound' ? /^$/ : /\.$/);
  },
);

it.each(Object.entries(POLICIES_2008).filter(([name]) => name.endsWith('Ms')))(
  'given a solved drill, when %s of a resource is made far longer, then it fails',
  (name, ms) => {
    const drill = bundledDrill(PLACE);
    const policies = { deadlockTimeoutMs: 600_000, [name]: Math.max(30_000, 3 * Number(ms)) };
    const move = { at: 3_600_000, do: 'configureResource', resource: vm, policies } as const;
    expect(drillVerdictOf(drill, playMoves(drill, 0, [...drill.variants[0].solution, move], [])).passed).toBe(
      false,
    );
  },
);

const source = 'Windows Server 2025';

it.each<[string, string, ...Fields[]]>([
  [PLACE, 'you interrupted it', { do: 'quickMigrate', vm, to: 'HVNODE02' }],
  [
    PLACE,
    'you interrupted it',
    { do: 'startMaintenanceMode', host: 'HVNODE03', machines: 'save' },
    { at: '70m', do: 'stopMaintenanceMode', host: 'HVNODE03' },
    ...['VM-DC02', 'VM-APP01', 'VM-RDS01'].map((one) => ({ at: '75m', do: 'startVm', vm: one })),
  ],
  [
    PLACE,
    'you interrupted it',
    { do: 'configureVm', vm, adapters: [{ connected: false }] },
    { do: 'configureVm', vm, adapters: [{ connected: true }] },
  ],
  [
    PLACE,
    'failover threshold of VM-SQL02 from 2 to 0',
    { do: 'configureGroup', group: 'VM-SQL02', failoverThreshold: 0 },
  ],
  [PLACE, 'left with a checkpoint', { do: 'createCheckpoint', vm, checkpoint: 'A' }],
  [PLACE, 'one failure takes both', { do: 'liveMigrate', vm: 'VM-DC01', to: 'HVNODE03' }],
  [PLACE, 'left offline', { do: 'offlineGroup', group: 'Cluster Group' }],
  [PLACE, 'removed from the library', { do: 'removeLibraryItem', libraryItem: source }],
  [
    PLACE,
    'witness on VM-FS01',
    { do: 'changeQuorum', cluster, model: 'NFSM', share: String.raw`\\VM-FS01\Witness` },
  ],
  [
    PLACE,
    'Disk Only',
    { do: 'createLun', name: 'Q', sizeMB: 1_024 },
    { do: 'changeQuorum', cluster, model: 'DO', lun: 'Q' },
  ],
  ['bring-a-host-back', 'HVNODE02 was left down', { do: 'shutDownHost', host: 'HVNODE02' }],
  ['sql-does-not-start', 'HVNODE03 was evicted', { do: 'evictNode', host: 'HVNODE03' }],
  ['sql-does-not-start', 'VM-TEST01 lost its memory', { do: 'turnOffVm', vm: 'VM-TEST01' }],
  [PLACE, 'VM-SQL2 was left running', { do: 'createVm', name: 'VM-SQL2', source }],
  ['before-the-weekend', 'takes memory', { at: '10m', do: 'configureVm', vm, ramMB: 40_960 }],
  ['patch-four-servers', 'storage maintenance', { do: 'startStorageMaintenance', host: 'HVNODE02' }],
  [
    'after-the-blackout',
    'you interrupted it',
    { do: 'pauseVm', vm: 'VM-DC02' },
    { do: 'resumeVm', vm: 'VM-DC02' },
  ],
  ['the-acceptance-test', 'cluster use of iSCSI A', { do: 'changeNetworkRole', network: 'iSCSI A', role: 3 }],
  [REPLICA, 'test failover', { do: 'startTestFailover', vm }],
  [REPLICA, 'Replica server', { do: 'configureReplicaServer', host: 'HV-A1', enabled: false }],
])('given %s solved, then a careless extra is named: %s', (id, reason, ...extras) => {
  expect(missedAfter(id, ...extras)).toContain(reason);
});

it.each<[string, ...Fields[]]>([
  [PLACE, { do: 'createCheckpoint', vm, checkpoint: 'A' }, { do: 'deleteCheckpoint', vm, checkpoint: 'A' }],
  [
    PLACE,
    { do: 'configureRoles', cluster, drainOnShutdown: false },
    { do: 'configureRoles', cluster, drainOnShutdown: true },
  ],
  [
    PLACE,
    { do: 'evacuateNode', host: 'HVNODE03' },
    { at: '70m', do: 'resumeNode', host: 'HVNODE03', failback: true },
  ],
  [PLACE, { do: 'liveMigrate', vm, to: 'HVNODE02' }, { do: 'backUpVm', vm }],
  [PLACE, { do: 'removeHighAvailability', vm }, { do: 'makeHighlyAvailable', vm }],
  [PLACE, { do: 'createVm', name: 'VM-NEW', source, start: false }],
  [PLACE, { do: 'configureResource', resource: 'VM-SQL02', possibleOwners: ['HVNODE01', 'HVNODE03'] }],
  [PLACE, { do: 'changeQuorum', cluster, model: 'NFSM', share: String.raw`\\FS1\Witness` }],
  [
    PLACE,
    { do: 'shutDownVm', vm: 'VM-SQL02' },
    { do: 'configureMemory', vm: 'VM-SQL02', dynamicMemory: { maximumMB: 32_768 } },
    { do: 'startVm', vm: 'VM-SQL02' },
  ],
  [
    'sql-does-not-start',
    { do: 'configureGroup', group: 'VM-TEST01', priority: 'low' },
    { do: 'saveVm', vm: 'VM-TEST01' },
  ],
  ['after-the-blackout', { do: 'quickMigrate', vm: 'VM-DC01', to: 'HVNODE03' }],
  [
    'the-acceptance-test',
    { do: 'changeQuorum', cluster, model: 'NCM' },
    { do: 'restartHost', host: 'HVNODE01' },
  ],
  [REPLICA, { do: 'startTestFailover', vm }, { do: 'stopTestFailover', vm }],
])('given %s solved, then %j and what follows it do no harm', (id, ...extras) => {
  expect(missedAfter(id, ...extras)).toBe('');
});
