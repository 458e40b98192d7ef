/** General advice on an outage of an ESX virtual machine. It never mentions quorum, nodes or Windows logs. */
import type { Cause } from '../../../simulation/domain/outages/causes.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import { hasHa } from '../../../simulation/domain/vmware/esx.ts';
import type { VmDesign } from './design.ts';
import { ownLun, SECOND_ARRAY } from './prevention.ts';

const ONLY_HOSTS = 'VMware HA reacts only to the failure of a host.';
const UNPROTECTED =
  'VMware HA does not protect this virtual machine. It needs a cluster of ESX hosts with VMware HA turned on, and a restart priority.';
const REBOOTS = 'VMware HA restarts the virtual machine on another host; it does not keep it running.';

const OF_HOST: Partial<Record<FaultKind, string>> = {
  nodePowerLoss: `Memory is always lost when a host loses power. ${REBOOTS} Before a planned outage, use VMotion.`,
  blueScreen: `Memory is always lost when a host crashes. ${REBOOTS}`,
};

const OTHERWISE: Partial<Record<FaultKind, string>> = {
  vmWorkerCrash: `When the VMX process of a virtual machine crashes, all data in memory is lost. ${ONLY_HOSTS}`,
  guestHang: `${ONLY_HOSTS} Monitor the application itself.`,
  appCrash: `${ONLY_HOSTS} Monitor the application itself.`,
  guestShutdown: ONLY_HOSTS,
  lunPathLoss: `Present each datastore to all ESX hosts in the same way. ${ONLY_HOSTS}`,
  virtualNetworkMissing: 'Create a virtual network with the same name on every ESX host.',
  sitePowerLoss:
    'VMware HA does not protect against the loss of its site. An uninterruptible power supply bridges minutes; for longer failures, you need a generator or a second site.',
};

const OF_EVENT: Partial<Record<SimEvent['kind'], string>> = {
  vmotionPaused:
    'The only part of VMotion that users can notice is the pause at the end, which is shorter than a second.',
  vmConverting:
    'A virtual machine is off while its disks are converted, so the downtime grows with their size. Convert large ones outside of working hours.',
  haCannotRestart:
    'On the other ESX hosts, keep enough memory free for the virtual machines of one failed host.',
};

/** The storage and guest faults for which the advice in `PREVENTION` also applies to ESX. */
const AS_ON_HYPER_V: ReadonlySet<FaultKind> = new Set([
  'trunkLoss',
  'storagePathLoss',
  'hostStorageLoss',
  'controllerFailover',
  'secondDiskFailure',
  'lunFill',
  'dirtyVolume',
  'savedStateCorrupt',
  'guestBugcheck',
  'dataEncrypted',
]);

const isAsOnHyperV = ({ fault, ids }: Cause, { tables }: VmDesign): boolean => {
  if (fault !== 'nicFailure' && fault !== 'networkDown') return AS_ON_HYPER_V.has(fault!);
  const purpose = tables.networks.get(ids.network!)?.purpose;
  return purpose === 'storage' || purpose === 'guest';
};

const ofFault = (fault: FaultKind, { vm, host }: VmDesign): string | undefined =>
  fault in OF_HOST && vm.esx && !hasHa(vm, host) ? UNPROTECTED : (OF_HOST[fault] ?? OTHERWISE[fault]);

/**
 * `failure`: the advice that the cause would get on Hyper-V. `recovery`: the recovery advice that applies to both
 * platforms.
 */
export const esxAdvice = (
  cause: Cause | undefined,
  events: readonly SimEvent[],
  design: VmDesign,
  { failure, recovery }: Record<'failure' | 'recovery', readonly string[]>,
): string[] => {
  const own = cause?.fault ? ofFault(cause.fault, design) : undefined;
  const general = [
    ...(cause && isAsOnHyperV(cause, design) ? failure : []),
    cause?.fault === 'lunLost' && ownLun(design),
    cause?.fault === 'arrayDown' && SECOND_ARRAY,
    ...recovery,
  ];
  const ofEvents = events.flatMap(({ kind }) => OF_EVENT[kind] ?? []);
  return [...new Set([...(own ? [own] : general), ...ofEvents])].flatMap((text) => text || []);
};
