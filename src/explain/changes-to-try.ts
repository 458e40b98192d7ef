/** The changes that might have prevented an outage or made it shorter. Only running them shows whether they do. */
import { causeOf, type Cause } from '../domain/causes.ts';
import { CHANGES, type Change, type ChangeKind } from '../domain/changes.ts';
import type { Incident } from '../domain/comparison.ts';
import { pathsOf } from '../domain/fabrics.ts';
import type { FactName } from '../domain/facts.ts';
import type { FaultKind } from '../domain/faults.ts';
import { couldRunServerCore } from '../domain/guests.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import type { Host, StorageArray } from '../domain/records/hardware.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { canGrow } from '../domain/virtual-disks.ts';
import type { Tables } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import type { Told } from './advice.ts';

const NODE_LOST: ChangeKind[] = ['highlyAvailable', 'oneMoreNode', 'serverCore'];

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

const BY_EVENT: Partial<Record<FactName, ChangeKind[]>> = {
  quorumLost: ['witness', 'oneMoreNode'],
  arbitrationStarted: ['oneMoreNode'],
  migrationStarted: ['liveMigration', 'fasterStorage', 'lessMemory'],
  groupStranded: ['allOwners', 'oneMoreNode'],
  vmStateUnfit: ['sameProcessors', 'processorCompatibility'],
  vmRestoreFailed: ['sameProcessors', 'processorCompatibility'],
  vmStartFailed: ['moreMemory', 'oneMoreNode'],
  vmTerminated: ['saveWhenOffline'],
};

const ofCause = ({ fault, ids }: Cause, { networks }: Tables): ChangeKind[] => {
  if (fault !== 'nicFailure' && fault !== 'networkDown') return (fault && BY_FAULT[fault]) ?? [];
  const purpose = ids.network && networks.get(ids.network)?.purpose;
  if (purpose === 'storage') return ['secondPath'];
  if (purpose !== 'guest') return ['secondNetwork'];
  // A network has only one switch, so a team on two switches cannot be run.
  return fault === 'nicFailure' ? ['teamedAdapters'] : [];
};

type Setting = { vm: Vm; host: Host; cluster?: Cluster; array?: StorageArray; tables: Tables };

const neighborsOf = ({ vm, tables }: Setting): Vm[] =>
  vm.luns.flatMap((lun) => tables.luns.get(lun)!.vms).map((id) => tables.vms.get(id)!);

/** Leaves out changes that the datacenter obviously has already, or that cannot concern the virtual machine. */
const IS_WORTH_A_RUN: Partial<Record<ChangeKind, (setting: Setting) => boolean>> = {
  highlyAvailable: ({ vm }) => vm.group === null,
  evacuation: ({ vm }) => vm.group !== null,
  oneMoreNode: ({ vm }) => vm.group !== null,
  serverCore: ({ vm, host }) => couldRunServerCore(vm) || (vm.group === null && host.install === 'Full'),
  witness: ({ cluster }) => cluster?.quorumModel === 'NM' || cluster?.quorumModel === 'DO',
  secondPath: ({ host }) => pathsOf(host).of === 1,
  separateLun: (setting) => neighborsOf(setting).some(({ id }) => id !== setting.vm.id),
  fixedDisks: (setting) => neighborsOf(setting).some(({ disks }) => disks.some(({ type }) => canGrow(type))),
  secondController: ({ array }) => array?.controllers === 1,
  heartbeatMonitoring: ({ vm }) => vm.group !== null && !vm.checkHeartbeat,
  processorCompatibility: ({ vm }) => vm.group !== null && !vm.cpuCompatibility,
  lessMemory: ({ vm }) => vm.dynamicMemory === null,
};

export const changesToTry = ({ causes, recovery }: Told, vm: Vm, tables: Tables): Change[] => {
  const cause = causeOf(causes, nameOfIn(tables));
  const host = tables.hosts.get(cause?.ids.host ?? vm.lastHost)!;
  const cluster = host.cluster ? tables.clusters.get(host.cluster) : undefined;
  const array = cause?.ids.array && tables.arrays.get(cause.ids.array);
  const kinds = new Set([
    ...(cause ? ofCause(cause, tables) : []),
    ...[...causes, ...recovery].flatMap(({ kind }) => BY_EVENT[kind] ?? []),
  ]);
  // An evacuated node stays on and keeps its vote, which would pass for a saving.
  if ([...causes, ...recovery].some(({ kind }) => kind === 'quorumLost')) kinds.delete('evacuation');
  return [...kinds]
    .filter((kind) => IS_WORTH_A_RUN[kind]?.({ vm, host, cluster, array, tables }) ?? true)
    .flatMap((kind): Change[] => {
      const { of } = CHANGES[kind];
      if (of === null) return [{ kind }];
      const target = { clusters: cluster, arrays: array, vms: vm }[of];
      return target ? [{ kind, name: target.name }] : [];
    });
};

export const incidentOf = ({ outage: { from, to }, causes }: Told, { name }: Vm): Incident => ({
  vm: name,
  causedAt: causes.at(0)?.at ?? from,
  from,
  to,
});
