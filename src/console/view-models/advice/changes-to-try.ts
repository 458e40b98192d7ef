/** The changes that might have prevented or shortened an outage. Only simulating them shows whether they do. */
import { causeOf, type Cause } from '../../../simulation/domain/outages/causes.ts';
import { CHANGES, type Change, type ChangeKind } from '../../../simulation/domain/replay/changes.ts';
import type { ExaminedOutage } from '../../../simulation/domain/replay/comparison.ts';
import type { Blocker, ClusterDiagnosis, Obstacle } from '../../../simulation/domain/diagnosis.ts';
import type { SimEventName } from '../../../simulation/domain/events.ts';
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import { couldRunServerCore } from '../../../simulation/domain/machines/guests.ts';
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import type { StorageArray } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DowntimeReason } from '../../../simulation/domain/outages/report.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { vmDesignOf, withClusterOf, type OutageStory } from './advice.ts';
import {
  designFor,
  hasFastestStorage,
  hasGrowingDisks,
  hasGuestTeam,
  hasOutsideController,
  hasSameProcessors,
  hasSecondPath,
  hostsOfDesign,
  possibleOwnersOf,
  policiesIn,
  sharesLun,
  type VmDesign,
} from './design.ts';
import { isDisasterEvent } from '../../../simulation/domain/film/disaster-steps.ts';

const NODE_LOST: ChangeKind[] = ['highlyAvailable', 'oneMoreNode', 'serverCore'];
const MORE_VOTES: ChangeKind[] = ['witness', 'nodeVotes', 'oneMoreNode'];

const BY_FAULT: Partial<Record<FaultKind, ChangeKind[]>> = {
  nodePowerLoss: ['evacuation', ...NODE_LOST],
  blueScreen: NODE_LOST,
  clusterServiceKill: NODE_LOST,
  clusterServiceHang: NODE_LOST,
  partition: ['secondNetwork'],
  split: ['secondNetwork'],
  pairLoss: ['secondNetwork'],
  routeLoss: ['secondNetwork'],
  heartbeatJitter: ['secondNetwork'],
  storagePathLoss: ['secondPath'],
  hostStorageLoss: ['secondPath'],
  lunLost: ['separateLun'],
  lunFill: ['separateLun', 'fixedDisks'],
  controllerFailover: ['secondController'],
  secondDiskFailure: ['raid6'],
  cpuMismatch: ['processorCompatibility'],
  vmWorkerCrash: ['highlyAvailable', 'serverCore'],
  guestShutdown: ['highlyAvailable'],
  guestBugcheck: ['serverCore'],
  guestHang: ['heartbeatMonitoring'],
  resourceHang: ['separateMonitor'],
  dcDown: ['secondDomainController'],
};

const BY_EVENT: Partial<Record<SimEventName, ChangeKind[]>> = {
  quorumLost: MORE_VOTES,
  groupUnmonitored: ['shorterIsolation'],
  vmPausedWithoutStorage: ['longerStorageWait'],
  arbitrationStarted: ['oneMoreNode'],
  migrationStarted: ['liveMigration', 'fasterStorage', 'lessMemory'],
  groupStranded: ['allOwners', 'oneMoreNode'],
  vmStateUnfit: ['sameProcessors', 'processorCompatibility'],
  vmRestoreFailed: ['sameProcessors', 'processorCompatibility'],
  vmStartFailed: ['moreMemory', 'oneMoreNode'],
  vmNotShutDown: ['saveWhenOffline'],
};

const BY_BLOCKER: Partial<Record<Blocker['kind'] | Obstacle['kind'], ChangeKind[]>> = {
  memory: ['moreMemory', 'oneMoreNode'],
  unmonitored: ['shorterIsolation'],
  noPath: ['secondPath'],
  savedState: ['sameProcessors', 'processorCompatibility'],
  noOwner: ['allOwners'],
  notClustered: ['highlyAvailable'],
  guestHung: ['heartbeatMonitoring'],
  noLink: ['teamedAdapters'],
  lunFull: ['separateLun', 'fixedDisks'],
  sharedLun: ['separateLun'],
};

/** Returns the changes that address a stopped cluster. More votes do not help while no node is running. */
const ofStop = ({ stop, sides }: ClusterDiagnosis): ChangeKind[] => [
  ...(stop?.controllers ? (['secondDomainController'] as const) : []),
  ...(stop?.lacks === 'votes' && sides.length > 0 ? MORE_VOTES : []),
  ...(stop?.lacks === 'network' ? (['secondNetwork', 'witness'] as const) : []),
];

const ofReason = ({ blocker, cluster }: DowntimeReason): ChangeKind[] =>
  cluster
    ? ofStop(cluster)
    : (BY_BLOCKER[blocker.kind === 'obstacle' ? blocker.obstacle.kind : blocker.kind] ?? []);

const ofCause = ({ fault, ids }: Cause, { networks }: Tables): ChangeKind[] => {
  if (fault !== 'nicFailure' && fault !== 'networkDown') return (fault && BY_FAULT[fault]) ?? [];
  const purpose = ids.network && networks.get(ids.network)?.purpose;
  if (purpose === 'storage') return ['secondPath'];
  if (purpose !== 'guest') return ['secondNetwork'];
  // Teamed adapters do not help if their only switch fails.
  return fault === 'nicFailure' ? ['teamedAdapters'] : [];
};

type Setting = VmDesign & { array: StorageArray };

/** Filters out changes that the datacenter already has, or that cannot affect the virtual machine. */
const IS_WORTH_A_RUN: Partial<Record<ChangeKind, (setting: Setting) => boolean>> = {
  highlyAvailable: ({ vm }) => vm.group === null && vm.esx === null,
  evacuation: ({ vm }) => vm.group !== null,
  oneMoreNode: ({ vm }) => vm.group !== null,
  serverCore: ({ vm, host }) => couldRunServerCore(vm) || (vm.group === null && host.install === 'Full'),
  witness: ({ cluster }) => cluster?.quorumModel === 'NM',
  nodeVotes: ({ cluster }) => cluster?.quorumModel === 'DO',
  secondPath: (setting) => !hasSecondPath(setting),
  fasterStorage: (setting) => !hasFastestStorage(setting),
  teamedAdapters: (setting) => !hasGuestTeam(setting),
  sameProcessors: (setting) => !hasSameProcessors(setting),
  separateLun: (setting) => setting.vm.esx === null && sharesLun(setting),
  fixedDisks: hasGrowingDisks,
  secondController: ({ array }) => array.controllers === 1,
  raid6: ({ array }) => array.raid !== 'RAID-6',
  allOwners: (setting) => possibleOwnersOf(setting).length < hostsOfDesign(setting).length,
  heartbeatMonitoring: ({ vm }) => vm.group !== null && !vm.checkHeartbeat,
  processorCompatibility: ({ vm }) => vm.group !== null && !vm.cpuCompatibility,
  separateMonitor: (setting) => setting.vm.group !== null && !policiesIn(setting).separateMonitor,
  saveWhenOffline: ({ vm }) => vm.group !== null && vm.offlineAction !== 'save',
  lessMemory: ({ vm }) => vm.dynamicMemory === null,
};

/** `arrayId`: the array that failed, if any. */
const changesOf = (kinds: Iterable<ChangeKind>, design: VmDesign, arrayId?: ArrayId): Change[] => {
  const { vm, cluster, tables } = design;
  const array = tables.arrays.get(arrayId ?? tables.luns.get(vm.luns[0])!.array)!;
  return [...new Set(kinds)]
    .filter((kind) => IS_WORTH_A_RUN[kind]?.({ ...design, array }) ?? true)
    .flatMap((kind): Change[] => {
      const { of } = CHANGES[kind];
      if (of === null) return [{ kind }];
      const target = { clusters: cluster, networks: null, arrays: array, vms: vm }[of];
      return target ? [{ kind, name: target.name }] : [];
    });
};

/** Returns the changes that address the cause of a virtual machine's outage. */
export const changesToTry = (story: OutageStory, vm: Vm, tables: Tables): Change[] => {
  // No setting of a cluster brings back lost files.
  if (story.causes.some(isDisasterEvent)) return [];
  const cause = causeOf(story.causes, nameOfIn(tables));
  const events = [...story.causes, ...story.outage.circumstances, ...story.recovery].map(({ kind }) => kind);
  const [isStopped, isOutvoted] = [events.includes('clusterDown'), events.includes('quorumLost')];
  // If the cluster kept running, only a minority lost quorum. Different votes would spare this machine only by chance.
  const addressed = isStopped ? events : events.filter((kind) => kind !== 'quorumLost');
  const kinds = new Set([
    ...(cause ? ofCause(cause, tables) : []),
    ...addressed.flatMap((kind) => BY_EVENT[kind] ?? []),
  ]);
  // An evacuated node stays on and keeps its vote, which would look like an improvement.
  if (isStopped || isOutvoted || story.outage.planned) kinds.delete('evacuation');
  // All nodes were lost. An added node has no faults, which would also look like an improvement.
  if (isStopped && !isOutvoted) kinds.delete('oneMoreNode');
  const design = withClusterOf(story, vmDesignOf(story, vm, tables));
  if (isStopped && !hasOutsideController(design)) kinds.add('secondDomainController');
  return changesOf(kinds, design, cause?.ids.array);
};

/** Returns the changes that address what kept a virtual machine down, which can differ from what took it down. */
export const changesAgainst = (reasons: readonly DowntimeReason[], vm: Vm, tables: Tables): Change[] =>
  changesOf(reasons.flatMap(ofReason), designFor(vm, tables.hosts.get(vm.lastHost)!, tables));

export const distinctChanges = (changes: readonly Change[]): Change[] => [
  ...new Map(changes.map((change) => [`${change.kind} ${change.name}`, change])).values(),
];

export const examinedOutage = (
  { outage: { from, to }, causes }: OutageStory,
  { id, name }: Vm,
): ExaminedOutage => ({
  id,
  vm: name,
  causedAt: causes.at(0)?.at ?? from,
  from,
  to,
});
