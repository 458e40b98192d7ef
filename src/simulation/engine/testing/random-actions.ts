/** Generates the actions and faults of random runs: mostly sensible ones, occasionally not. */
import { ACTIONS } from '../../domain/actions.ts';
import { mapValues } from '../../domain/actions/field.ts';
import { isNoteAction } from '../../domain/actions/notes.ts';
import { POOL_ACTIONS } from '../../domain/actions/storage.ts';
import { FAULT_KINDS, faultFields, isAmount, isChoice, isTarget, type Fault } from '../../domain/faults.ts';
import { SITE_FAULTS } from '../../domain/faults/site-faults.ts';
import { diskName } from '../../domain/machines/disk-slots.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import type { ArrayId, ClusterId, FaultId, GroupId, HostId, JobId, LunId, VmId } from '../../domain/ids.ts';
import { witnessKind } from '../../domain/clusters/quorum.ts';
import { anyVotes, cloudFault } from './random-votes.ts';
import { MAINTENANCE_CHOICES } from '../../domain/hosts/maintenance.ts';
import { POWER_PLANS } from '../../domain/hosts/power.ts';
import { AUTOMATIONS } from '../../domain/load/pro.ts';
import type { SimMs } from '../../domain/units.ts';
import { AFTER_UPDATE_CHOICES, UPDATE_CHOICES } from '../../domain/hosts/updates.ts';
import { OWN_DISK_TYPES } from '../../domain/machines/virtual-disks.ts';
import type { CommandName, JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { World } from '../kernel/world.ts';
import { PROVISIONING_GENERATORS } from './random-provisioning.ts';
import { diceOf, type Dice } from './dice.ts';
import { poolFault } from './random-pools.ts';
import { onTip } from './random-tips.ts';
import { INFRASTRUCTURE_GENERATORS } from './random-infrastructure.ts';
import { CUSTOMER_GENERATORS } from './random-customers.ts';
import { SITE_GENERATORS } from './random-sites.ts';
import { MONEY_GENERATORS } from './random-money.ts';
import { LIFECYCLE_GENERATORS } from './random-lifecycle.ts';
import { PLACEMENT_GENERATORS } from './random-placement.ts';
import { configureRoles } from './random-roles.ts';
import { SERVICE_GENERATORS } from './random-services.ts';
import { DATA_PROTECTION_GENERATORS } from './random-data-protection.ts';
import { STORAGE_GENERATORS } from './random-storage.ts';
import { VMWARE_GENERATORS } from './random-vmware.ts';
import { POOL_FAULTS } from '../../domain/faults/pool-faults.ts';
import type { PoolAction } from '../../domain/pools/actions.ts';
import { REPLICA_GENERATORS } from './random-replicas.ts';
import { SETUP_GENERATORS } from './random-setup.ts';
import { QUIET_FAULTS } from '../../domain/faults/quiet-faults.ts';
import { UPGRADE_GENERATORS } from './random-upgrades.ts';
import { DISASTER_GENERATORS } from './random-disasters.ts';
import { DISASTER_FAULTS } from '../../domain/faults/disaster-faults.ts';

const TABLES = {
  host: 'hosts',
  network: 'networks',
  lun: 'luns',
  array: 'arrays',
  vm: 'vms',
  cluster: 'clusters',
  server: 'servers',
  site: 'sites',
  siteLink: 'siteLinks',
} as const;

/** Picks at least one item, and not all if there are several. */
const someOf = <T>(all: readonly T[], dice: Dice): T[] => {
  const few = all.filter(() => dice.roll() < 0.4);
  return few.length > 0 && few.length < all.length ? few : [dice.pick(all)];
};

const ANYWHERE = FAULT_KINDS.filter(
  (kind) =>
    kind !== 'replicationError' &&
    !(kind in SITE_FAULTS) &&
    !(kind in POOL_FAULTS) &&
    !(kind in QUIET_FAULTS) &&
    !(kind in DISASTER_FAULTS) &&
    kind !== 'cloudKeyChanged',
).filter((kind) => kind !== 'equipmentFailure');

/** In a datacenter with sites, picks the loss of a site or link often enough to cause failovers. */
const siteFault = ({ siteLinks }: World, dice: Dice) =>
  Object.keys(siteLinks).length > 0 && dice.roll() < 0.35
    ? dice.pick(['siteLoss', 'siteLinkLoss'] as const)
    : null;

/** Picks any fault of the catalog and a target for it. Power loss gets extra weight. */
const anyFault = ({ world }: Engine, dice: Dice): Fault => {
  const kind =
    siteFault(world, dice) ??
    cloudFault(world, dice) ??
    poolFault(world, dice) ??
    (world.nextId.equipment !== undefined && dice.roll() < 0.1 ? 'equipmentFailure' : null) ??
    (dice.roll() < 0.15 ? 'nodePowerLoss' : dice.pick(ANYWHERE));
  const fault = faultOf(kind, world, dice);
  // A separate generator leaves the seed's other faults unchanged.
  const own = diceOf(`${world.seed}/${world.now}/${JSON.stringify(fault)}`);
  return own.roll() < 0.08
    ? faultOf(own.pick(FAULT_KINDS.filter((it) => it in QUIET_FAULTS)), world, own)
    : fault;
};

const faultOf = (kind: Fault['kind'], world: World, dice: Dice): Fault => {
  const fields = faultFields(kind).map(([name, field]) => [
    name,
    isAmount(field)
      ? // Cap percentages at 50: a network that loses most packets flaps all day.
        field.min +
        dice.below(Math.min(field.max, field.is === 'percent' ? 50 : field.defaultValue * 2) - field.min + 1)
      : isChoice(field)
        ? dice.pick(field.options)
        : !isTarget(field)
          ? dice.roll() < 0.5
          : field.many
            ? someOf(Object.keys(world[TABLES[field.is]]), dice)
            : dice.pick(Object.keys(world[TABLES[field.is]])),
  ]);
  return { kind, ...Object.fromEntries(fields) } as Fault;
};

type ActionGenerator = (engine: Engine, dice: Dice) => Omit<JournalEntry, 'at'> | null;

/** Picks an id, preferring sensible candidates but not always, because refusals are part of a run. */
const oneOf = <T extends { id: unknown }>(
  dice: Dice,
  all: readonly T[],
  makesSense: (thing: T) => boolean,
): T['id'] => {
  const sensible = dice.roll() < 0.6 ? all.filter(makesSense) : [];
  return dice.pick(sensible.length > 0 ? sensible : all).id;
};

type VmState = World['vms'][string]['phase']['kind'];

const anyVm = ({ world }: Engine, dice: Dice, ...states: VmState[]) =>
  oneOf(dice, Object.values(world.vms), ({ phase }) => states.includes(phase.kind)) as VmId;
const anyHost = ({ world }: Engine, dice: Dice, paused = false) =>
  oneOf(dice, Object.values(world.hosts), ({ power, node }) => {
    if (power.kind !== 'on') return false;
    return node === null || world.nodes[node]!.paused === paused;
  }) as HostId;

const onVm =
  (
    name:
      | 'startVm'
      | 'shutDownVm'
      | 'turnOffVm'
      | 'saveVm'
      | 'pauseVm'
      | 'resumeVm'
      | 'resetVm'
      | 'discardSavedState',
    ...states: VmState[]
  ): ActionGenerator =>
  (engine, dice) => ({ name, args: { vm: anyVm(engine, dice, ...states) } });

const CHECKPOINTS = ['Before SP1', 'After SP1', 'Tested'] as const;

const withCheckpoint = ({ world }: Engine, dice: Dice) => {
  const vm = world.vms[oneOf(dice, Object.values(world.vms), (it) => it.checkpoint !== null)]!;
  const names = vm.checkpoints.filter(({ deleted }) => !deleted).map(({ name }) => name);
  return { vm: vm.id, checkpoint: names.length > 0 ? dice.pick(names) : dice.pick(CHECKPOINTS) };
};

const DISKS = ['Data', 'Logs', 'Backup'] as const;

const anyDisk = (engine: Engine, dice: Dice, ...states: VmState[]) => {
  const vm = anyVm(engine, dice, 'off', ...states);
  const { vms } = engine.world;
  const machine = vms[vm]!;
  return { vm, disk: dice.roll() < 0.9 ? diskName(machine, dice.pick(machine.disks)) : dice.pick(DISKS) };
};

const PLACES = [null, null, null, 'SCSI 0:0', 'SCSI 1:7', 'IDE 0:1', 'IDE 1:0'] as const;

const anyCluster = (world: World, dice: Dice) => dice.pick(Object.keys(world.clusters)) as ClusterId;
const anyGroup = ({ world }: Engine, dice: Dice) => dice.pick(Object.keys(world.groups)) as GroupId;

type HostActionName =
  | 'evictNode'
  | 'clearNode'
  | 'forceQuorum'
  | 'stopClusterService'
  | 'startClusterService'
  | 'stopMaintenanceMode'
  | PoolAction
  | 'evacuateNode'
  | 'shutDownHost'
  | 'restartHost'
  | 'startHost';

const onHost =
  (
    name: HostActionName,
    makesSense: (host: World['hosts'][string]) => boolean = ({ power }) => power.kind === 'on',
  ): ActionGenerator =>
  (engine, dice) => ({
    name,
    args: { host: oneOf(dice, Object.values(engine.world.hosts), makesSense) as HostId },
  });

const GENERATORS: Record<CommandName, ActionGenerator> = {
  liveMigrate: (engine, dice) => ({
    name: 'liveMigrate',
    args: { vm: anyVm(engine, dice, 'running'), to: anyHost(engine, dice) },
  }),
  quickMigrate: (engine, dice) => ({
    name: 'quickMigrate',
    args: { vm: anyVm(engine, dice, 'running', 'paused'), to: anyHost(engine, dice) },
  }),
  startVm: onVm('startVm', 'off', 'saved'),
  shutDownVm: onVm('shutDownVm', 'running'),
  turnOffVm: onVm('turnOffVm', 'running', 'paused'),
  saveVm: onVm('saveVm', 'running', 'paused'),
  pauseVm: onVm('pauseVm', 'running'),
  resumeVm: onVm('resumeVm', 'paused'),
  discardSavedState: onVm('discardSavedState', 'saved'),
  resetVm: onVm('resetVm', 'running', 'paused'),
  writeNote: (engine, dice) => ({
    name: 'writeNote',
    args: { vm: anyVm(engine, dice, 'running'), note: `Order ${dice.below(1_000)}` },
  }),
  saveNote: (engine, dice) => ({ name: 'saveNote', args: { vm: anyVm(engine, dice, 'running') } }),
  ...LIFECYCLE_GENERATORS,
  createCheckpoint: (engine, dice) => ({
    name: 'createCheckpoint',
    args: {
      vm: anyVm(engine, dice, 'running', 'off', 'saved', 'paused'),
      checkpoint: dice.pick(CHECKPOINTS),
      description: '',
    },
  }),
  restoreCheckpoint: (engine, dice) => ({ name: 'restoreCheckpoint', args: withCheckpoint(engine, dice) }),
  deleteCheckpoint: (engine, dice) => ({ name: 'deleteCheckpoint', args: withCheckpoint(engine, dice) }),
  addDisk: (engine, dice) => {
    const { luns, vms } = engine.world;
    const vm = anyVm(engine, dice, 'running', 'off');
    const among = dice.roll() < 0.9 ? vms[vm]!.luns : (Object.keys(luns) as LunId[]);
    return {
      name: 'addDisk',
      args: {
        vm,
        disk: dice.pick(DISKS),
        type: dice.pick(OWN_DISK_TYPES),
        sizeMB: dice.pick([64, 1_024, 10_240, 60_000]),
        place: dice.pick(PLACES),
        lun: dice.pick([null, dice.pick(among)]),
      },
    };
  },
  removeDisk: (engine, dice) => ({ name: 'removeDisk', args: anyDisk(engine, dice, 'running') }),
  convertDisk: (engine, dice) => ({
    name: 'convertDisk',
    args: { ...anyDisk(engine, dice), type: dice.pick(OWN_DISK_TYPES) },
  }),
  expandDisk: (engine, dice) => ({
    name: 'expandDisk',
    args: { ...anyDisk(engine, dice), sizeMB: dice.pick([20_480, 41_000, 60_000]) },
  }),
  configureMemory: (engine, dice) => {
    const vm = anyVm(engine, dice, 'off');
    const { ramMB, dynamicMemory } = engine.world.vms[vm]!;
    const settings = {
      maximumMB: dynamicMemory?.maximumMB ?? ramMB * 3,
      bufferPercent: dice.pick([5, 20, 100]),
      weight: dice.pick([0, 5_000, 10_000]),
    };
    return {
      name: 'configureMemory',
      args: {
        vm,
        ...(dice.roll() < 0.4 && { ramMB: dice.pick([512, 1_024, 2_048]) }),
        ...(dice.roll() < 0.8 && { dynamicMemory: dice.roll() < 0.8 ? settings : null }),
      },
    };
  },
  pauseNode: (engine, dice) => ({ name: 'pauseNode', args: { host: anyHost(engine, dice) } }),
  resumeNode: (engine, dice) => {
    const host = anyHost(engine, dice, true);
    const failback = Object.values(engine.world.groups).some(({ drainedFrom }) => drainedFrom === host);
    return { name: 'resumeNode', args: { host, ...(failback && { failback }) } };
  },
  stopClusterService: onHost('stopClusterService'),
  startClusterService: onHost('startClusterService', ({ power }) => power.kind === 'on'),
  forceQuorum: onHost('forceQuorum', ({ power }) => power.kind === 'on'),
  addNode: ({ world }, dice) => ({
    name: 'addNode',
    args: {
      cluster: anyCluster(world, dice),
      host: oneOf(dice, Object.values(world.hosts), ({ node }) => node === null) as HostId,
    },
  }),
  clearNode: onHost('clearNode', ({ formerCluster }) => formerCluster !== undefined),
  evictNode: onHost('evictNode', ({ node }) => node !== null),
  ...INFRASTRUCTURE_GENERATORS,
  ...SITE_GENERATORS,
  startMaintenanceMode: (engine, dice) => ({
    name: 'startMaintenanceMode',
    args: { host: anyHost(engine, dice), machines: dice.pick(MAINTENANCE_CHOICES) },
  }),
  evacuateNode: onHost('evacuateNode', ({ node, vms }) => node !== null && vms.length > 0),
  implementTip: onTip('implementTip'),
  dismissTip: onTip('dismissTip'),
  configurePro: ({ world }, dice) => ({
    name: 'configurePro',
    args: { cluster: anyCluster(world, dice), automatic: dice.pick(AUTOMATIONS) },
  }),
  updateCluster: ({ world }, dice) => ({
    name: 'updateCluster',
    args: {
      cluster: anyCluster(world, dice),
      updates: dice.pick(UPDATE_CHOICES),
      afterward: dice.pick(AFTER_UPDATE_CHOICES),
    },
  }),
  stopMaintenanceMode: onHost('stopMaintenanceMode', ({ maintenance }) => maintenance !== null),
  shutDownHost: onHost('shutDownHost'),
  restartHost: onHost('restartHost'),
  startHost: onHost('startHost', ({ power }) => power.kind === 'off'),
  moveGroup: (engine, dice) => ({
    name: 'moveGroup',
    args: { group: anyGroup(engine, dice), to: dice.roll() < 0.5 ? null : anyHost(engine, dice) },
  }),
  offlineGroup: (engine, dice) => ({ name: 'offlineGroup', args: { group: anyGroup(engine, dice) } }),
  onlineGroup: (engine, dice) => ({ name: 'onlineGroup', args: { group: anyGroup(engine, dice) } }),
  changeQuorum: ({ world }, dice) => {
    if (Object.keys(world.clusters).length === 0) return null;
    const model = dice.pick(['NM', 'NDM', 'NFSM', 'DO'] as const);
    const onDisk = witnessKind(model) === 'disk' || dice.roll() < 0.1;
    const lun = onDisk
      ? (oneOf(dice, Object.values(world.luns), ({ vms }) => vms.length === 0) as LunId)
      : null;
    const share = witnessKind(model) === 'share' ? dice.pick([null, 'FS2 Witness', 'NODE1 Witness']) : null;
    const cluster = anyCluster(world, dice);
    return { name: 'changeQuorum', args: { cluster, model, lun, share, ...anyVotes(world, cluster, dice) } };
  },
  ...PROVISIONING_GENERATORS,
  bringWitnessOnline: ({ world }, dice) => ({
    name: 'bringWitnessOnline',
    args: { cluster: anyCluster(world, dice) },
  }),
  configureGroup: ({ world }, dice) => {
    const owners = Object.values(world.hosts).filter(() => dice.roll() < 0.4);
    const all = {
      preferredOwners: owners.map(({ id }) => id),
      antiAffinity: dice.pick([[], ['pair']]),
      autoFailback: dice.roll() < 0.6,
      failbackWindow: dice.pick([null, { start: dice.pick([0, 8]), end: dice.pick([0, 8, 9]) }]),
      failoverThreshold: dice.pick([null, 0, 1, 3]),
      failoverPeriodMs: dice.pick([60_000, 21_600_000]),
      // Never true: enabled after a failover, these would start nothing, yet look as if they should have.
      persistent: false,
      autoStart: false,
      offlineAction: dice.pick(['save', 'shutDown', 'turnOff', 'shutDownForced'] as const),
    };
    const some = Object.fromEntries(Object.entries(all).filter(() => dice.roll() < 0.3));
    return {
      name: 'configureGroup',
      args: { group: dice.pick(Object.keys(world.groups)) as GroupId, ...some },
    };
  },
  configureResource: ({ world }, dice) => {
    const owners = Object.values(world.hosts).filter(() => dice.roll() < 0.7);
    const all = {
      possibleOwners: dice.pick([null, owners.map(({ id }) => id)]),
      policies: {
        restartAction: dice.pick([0, 1, 2, 2] as const),
        restartThreshold: dice.below(3),
        retryPeriodMs: dice.pick([null, 900_000]),
        looksAliveMs: dice.pick([1_000, 5_000]),
        separateMonitor: dice.roll() < 0.5,
      },
    };
    const some = Object.fromEntries(Object.entries(all).filter(() => dice.roll() < 0.5));
    // A file cannot name the cluster's own resources.
    const ofVms = Object.values(world.resources).filter(({ group }) => world.groups[group]!.kind === 'vm');
    if (ofVms.length === 0) return null;
    return { name: 'configureResource', args: { resource: dice.pick(ofVms).id, ...some } };
  },
  failOverApplication: ({ world }, dice) => {
    const clusters = Object.values(world.guestClusters);
    if (clusters.length === 0) return null;
    const { id, members } = dice.pick(clusters);
    const to = dice.roll() < 0.5 ? null : dice.pick(members).vm;
    return { name: 'failOverApplication', args: { guestCluster: id, to } };
  },
  ...PLACEMENT_GENERATORS,
  configureRoles,
  changePowerPlan: ({ world }, dice) => ({
    name: 'changePowerPlan',
    args: { host: dice.pick(Object.keys(world.hosts)) as HostId, plan: dice.pick(POWER_PLANS) },
  }),
  ...SERVICE_GENERATORS,
  ...MONEY_GENERATORS,
  ...VMWARE_GENERATORS,
  ...CUSTOMER_GENERATORS,
  changeDriveLetter: ({ world }, dice) => ({
    name: 'changeDriveLetter',
    args: {
      lun: dice.pick(Object.keys(world.luns)) as LunId,
      letter: dice.roll() < 0.3 ? null : dice.pick(LETTERS),
    },
  }),
  rebalanceLuns: ({ world }, dice) => ({
    name: 'rebalanceLuns',
    args: { array: dice.pick(Object.keys(world.arrays)) as ArrayId },
  }),
  updateFirmware: ({ world }, dice) => ({
    name: 'updateFirmware',
    args: { array: dice.pick(Object.keys(world.arrays)) as ArrayId },
  }),
  injectFault: (engine, dice) => ({
    name: 'injectFault',
    args: { fault: anyFault(engine, dice) },
  }),
  healFault: ({ world }, dice) => {
    const faults = Object.keys(world.faults) as FaultId[];
    return faults.length === 0 ? null : { name: 'healFault', args: { fault: dice.pick(faults) } };
  },
  healEverything: () => ({ name: 'healEverything', args: {} }),
  ...STORAGE_GENERATORS,
  addDrive: onHost('addDrive'),
  startStorageMaintenance: onHost('startStorageMaintenance'),
  stopStorageMaintenance: onHost('stopStorageMaintenance'),
  ...DATA_PROTECTION_GENERATORS,
  ...DISASTER_GENERATORS,
  ...REPLICA_GENERATORS,
  ...SETUP_GENERATORS,
  ...UPGRADE_GENERATORS,
  cancelJob: ({ world }, dice) => {
    const jobs = Object.values(world.jobs);
    return jobs.length === 0
      ? null
      : { name: 'cancelJob', args: { job: oneOf(dice, jobs, ({ state }) => state === 'running') as JobId } };
  },
};

/** An action on a virtual machine is not drawn while the datacenter has none. */
export const ACTION_GENERATORS = mapValues(
  GENERATORS,
  (generate, name): ActionGenerator =>
    (engine, dice) =>
      ACTIONS[name].on === 'vm' && Object.keys(engine.world.vms).length === 0 ? null : generate(engine, dice),
);

/**
 * Actions that change a datacenter's design. They are mostly refused among so many faults, so they have separate random
 * runs.
 */
export const REDESIGNS: readonly CommandName[] = ['createGuestCluster', 'addHostAdapter', 'addSite'];

/** Work on what the clusters depend on. A swarm adds it to the mix of some runs. */
export const OUTSIDE_WORK: readonly CommandName[] = [
  'updateFirmware',
  'setComputerPermission',
  'prestageComputer',
];

/**
 * The actions of a general mix. Pool actions are added only if there is a pool. Clearing a host changes nothing in a
 * cluster, `likelyAtLimits` upgrades virtual machines, and upgrades of Windows and disasters have their own runs.
 */
export const RANDOM_ACTION_NAMES = (Object.keys(ACTION_GENERATORS) as CommandName[]).filter(
  (name) =>
    !REDESIGNS.includes(name) &&
    !OUTSIDE_WORK.includes(name) &&
    // Notes and targets change no outcome, and have their own tests.
    !isNoteAction(name) &&
    name !== 'setTargets' &&
    name !== 'setProposal' &&
    name !== 'setRunbook' &&
    !(name in POOL_ACTIONS) &&
    !(name in REPLICA_GENERATORS) &&
    !(name in DISASTER_GENERATORS) &&
    !(name in SETUP_GENERATORS) &&
    !(name in UPGRADE_GENERATORS) &&
    name !== 'clearNode' &&
    name !== 'updateVmVersion',
);

/** Actions that are seldom in the mix, because they keep a cluster down for much of the run. */
const SELDOM: ReadonlySet<CommandName> = new Set<CommandName>([
  'evictNode',
  'shutDownHost',
  'restartHost',
  'stopClusterService',
  'offlineGroup',
  'changeQuorum',
  'healEverything',
  'updateCluster',
]);

/** Draws the set of actions that one run may use, so that runs differ: some never pause a node, for example. */
export const mixOf = (dice: Dice): CommandName[] => {
  const mix = RANDOM_ACTION_NAMES.filter((name) => dice.roll() < (SELDOM.has(name) ? 0.25 : 0.7));
  return [...mix, 'quickMigrate', 'injectFault', 'healFault', 'healFault'];
};

const LONG_MS = 240_000;
/** Work that is due within this time counts as in progress. */
const SOON_MS = 7_000;

/** Long enough to detect a lost node, regroup and arbitrate. */
const AFTERMATH_MS = 15_000;

/** Sometimes returns a short delay, so that the next fault hits the aftermath of the first (F-47). */
export const followsSoon = (dice: Dice): SimMs | null =>
  dice.roll() < 0.4 ? dice.below(AFTERMATH_MS) : null;

/** Draws the wait before the next action: long, short, exactly until the next queue entry, or into work in progress. */
export const nextWait = (engine: Engine, dice: Dice): SimMs => {
  const kind = dice.roll();
  const next = (engine.nextAt() ?? Infinity) - engine.world.now;
  if (kind < 0.15 && next < LONG_MS) return next;
  if (kind < 0.35 && next < SOON_MS) return dice.below(next + 1);
  return kind < 0.5 ? dice.below(3_000) : dice.below(LONG_MS);
};
