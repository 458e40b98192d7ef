/** General advice on an outage of a virtual machine of ESX. Nothing in it speaks of quorum, nodes or the logs of Windows. */
import type { Cause } from '../domain/outages/causes.ts';
import type { Fact } from '../domain/facts.ts';
import type { FaultKind } from '../domain/faults.ts';
import { hasHa } from '../domain/vmware/esx.ts';
import type { Design } from './design.ts';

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

const OF_EVENT: Partial<Record<Fact['kind'], string>> = {
  vmotionPaused:
    'The only part of VMotion that users can notice is the pause at the end, which is shorter than a second.',
  vmConverting:
    'A virtual machine is off while its disks are converted, so the downtime grows with their size. Convert large ones outside of working hours.',
  haCannotRestart:
    'On the other ESX hosts, keep enough memory free for the virtual machines of one failed host.',
};

const OF_WINDOWS = /\b(cluster|nodes?|quorum|event \d+|Windows Server)\b/i;

/** The sentences of advice for Hyper-V that hold for ESX, too: those on storage, networks and guests. */
const inCommon = (advice: readonly string[]): string[] =>
  advice.map((text) =>
    text
      .split(/(?<=\.) /)
      .filter((sentence) => !OF_WINDOWS.test(sentence))
      .join(' '),
  );

const ofFault = (fault: FaultKind, { vm, host }: Design): string | undefined =>
  fault in OF_HOST && vm.esx && !hasHa(vm, host) ? UNPROTECTED : (OF_HOST[fault] ?? OTHERWISE[fault]);

/** `general`: the advice that the same outage would get on Hyper-V. */
export const esxAdvice = (
  cause: Cause | undefined,
  events: readonly Fact[],
  design: Design,
  general: readonly string[],
): string[] => {
  const own = cause?.fault ? ofFault(cause.fault, design) : undefined;
  const ofEvents = events.flatMap(({ kind }) => OF_EVENT[kind] ?? []);
  return [...new Set([...(own ? [own] : inCommon(general)), ...ofEvents])].filter((text) => text !== '');
};
