/** Preconditions for actions on a virtual machine. */
import { busyWithBackup } from '../../domain/backup/backup.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import { groupState, unsettledAs } from '../../domain/records/groups.ts';
import { type GuestPhase } from '../../domain/records/virtual-machines.ts';
import {
  FILE_WORK,
  isBlockingStart,
  vmHost,
  vmStatus,
  waitsForStorage,
} from '../../domain/machines/vm-status.ts';
import { isPossibleOwner } from '../cluster/groups/failover-policy.ts';
import { resourcesOf } from '../cluster/resources/resource.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { checkDisksMounted } from './storage-checks.ts';
import { checkGroupTarget, checkClusterIsUp, checkDisksInSite, checkOwnerAnswers } from './cluster-checks.ts';
import { checkInOrder, checkKnownHost, refuse, type CheckResult } from './command-rule.ts';
import { checkRunsVersionOf } from './vm-version.ts';

type Machine = ReadWorld['vms'][string];
type Group = ReadWorld['groups'][string];

const groupWith = (world: ReadWorld, { group }: Machine): Group | null =>
  group === null ? null : world.groups[group];

export const groupOf = (world: ReadWorld, vm: VmId): Group | null => groupWith(world, world.vms[vm]);

const checkKnownVm = (world: ReadWorld, vm: VmId): CheckResult =>
  Object.hasOwn(world.vms, vm) ? null : refuse('unknown-vm', 'vm', { id: vm });

const isTransient = ({ kind }: Machine['phase']): boolean =>
  kind === 'starting' || kind === 'saving' || kind === 'restoring' || kind === 'stopping';

/**
 * Whether a start job is still bringing the disk or configuration of this one virtual machine online. The rest of its
 * group is unaffected.
 */
const isBeingStarted = (world: ReadWorld, { phase, job }: Machine): boolean =>
  job !== null && (phase.kind === 'off' || phase.kind === 'saved') && world.jobs[job].kind === 'startVm';

const checkSettled = (world: ReadWorld, machine: Machine, group: Group | null): CheckResult => {
  const { phase, name, fileWork } = machine;
  const transient = isTransient(phase);
  if (machine.move !== null)
    return refuse('operation-pending', 'vm', { group: name, state: 'moving with its files' });
  const state = busyWithBackup(machine.backupWork);
  if (state !== null) return refuse('operation-pending', 'vm', { group: name, state });
  if (machine.esx !== null && machine.migration !== null)
    return refuse('operation-pending', 'vm', { group: name, state: 'moving with VMotion' });
  if (isBlockingStart(fileWork))
    return refuse('operation-pending', 'vm', { group: name, state: FILE_WORK[fileWork!.kind] });
  if (transient || group === null)
    return transient ? refuse('operation-pending', 'vm', { group: name, state: vmStatus(phase) }) : null;
  if (group.unmonitored)
    return refuse('operation-pending', 'vm', { group: group.name, state: 'Unmonitored' });
  if (isBeingStarted(world, machine))
    return refuse('operation-pending', 'vm', {
      group: name,
      state: 'waiting for the resources that it depends on',
    });
  // On a node that is cut off, the virtual machine keeps running while its group is already elsewhere.
  const on = vmHost(phase);
  const astray = on !== null && world.hosts[on].node !== group.owner;
  if (group.work.kind === 'none' && group.owner !== null && !astray) return null;
  return refuse('operation-pending', 'vm', {
    group: group.name,
    state: unsettledAs(group, stateOf(world, group) === 'Pending'),
  });
};

const stateOf = (world: ReadWorld, group: Group) =>
  groupState(resourcesOf(world, group).map(({ state }) => state));

const checkRuns = ({ phase, name }: Machine, orPaused: boolean): CheckResult =>
  phase.kind === 'running' || (orPaused && phase.kind === 'paused')
    ? null
    : refuse('vm-not-running', 'vm', { vm: name, state: vmStatus(phase) });

/** Refuses while a virtual machine waits for its storage: it can only be turned off then. */
export const checkHasStorage = (world: ReadWorld, vm: VmId): CheckResult => {
  const { phase, name } = world.vms[vm];
  return waitsForStorage(phase)
    ? refuse('operation-pending', 'vm', { group: name, state: 'paused until its storage is back' })
    : null;
};

export const checkRunning = (world: ReadWorld, vm: VmId, orPaused = false): CheckResult =>
  checkRuns(world.vms[vm], orPaused);

/** Checks that the management service responds on the host that runs the virtual machine, or would start it. */
const checkManaged = (
  world: ReadWorld,
  { name, phase, lastHost }: Machine,
  group: Group | null,
): CheckResult => {
  const owner = group?.owner ?? null;
  const host = world.hosts[vmHost(phase) ?? (owner === null ? lastHost : world.nodes[owner].host)];
  return host.vmms === 'stopped' ? refuse('vmms-stopped', 'vm', { vm: name, host: host.name }) : null;
};

const checkAnswers = (world: ReadWorld, vm: Machine, group: Group | null): CheckResult =>
  (group === null ? null : checkClusterIsUp(world, group.cluster, 'vm')) ??
  checkSettled(world, vm, group) ??
  checkManaged(world, vm, group);

export const checkVmCommand = (world: ReadWorld, vm: VmId, ...more: (() => CheckResult)[]): CheckResult =>
  checkKnownVm(world, vm) ?? checkAnswers(world, world.vms[vm], groupOf(world, vm)) ?? checkInOrder(...more);

/** Checks the other virtual machines of the group, because those that share a LUN move together. */
const checkOthersAnswer = (world: ReadWorld, vm: Machine, group: Group): CheckResult => {
  for (const { vm: other } of resourcesOf(world, group)) {
    const no = other === null || other === vm.id ? null : checkAnswers(world, world.vms[other], group);
    if (no !== null) return no;
  }
  return null;
};

/** Whether a node may be the target of a quick migration; the console's list of targets asks the same function. */
export const checkMigration = (world: ReadWorld, id: VmId, to: HostId): CheckResult => {
  const unknown = checkKnownVm(world, id) ?? checkKnownHost(world, to, 'to');
  if (unknown !== null) return unknown;
  const vm = world.vms[id];
  const group = groupWith(world, vm);
  if (group === null) return refuse('not-highly-available', 'vm', { vm: vm.name });
  return (
    checkAnswers(world, vm, group) ??
    // A paused VM is a healthy Online resource; it runs again on the target.
    checkRuns(vm, true) ??
    checkHasStorage(world, id) ??
    checkOthersAnswer(world, vm, group) ??
    checkOwnerAnswers(world, group.id, 'vm') ??
    checkWholeOnline(world, group) ??
    checkGroupHasNoSharedIso(world, group) ??
    checkTakesMachines(world.hosts[to]) ??
    checkGroupTarget(world, group.id, to, vm.name)
  );
};

/** VMM places nothing on a host in maintenance mode, although the cluster's own tools can move a group there. */
const checkTakesMachines = ({ maintenance, name }: ReadWorld['hosts'][string]): CheckResult =>
  maintenance === null ? null : refuse('target-in-maintenance', 'to', { host: name });

/**
 * VMM refuses to migrate a virtual machine with a shared ISO image, although the cluster would move it (R-537;
 * Microsoft KB 2792049).
 */
export const checkHasNoSharedIso = (world: ReadWorld, id: VmId): CheckResult => {
  const { dvd, name } = world.vms[id];
  return dvd?.host === null ? refuse('shared-iso', 'vm', { vm: name, iso: dvd.iso }) : null;
};

const checkGroupHasNoSharedIso = (world: ReadWorld, group: Group): CheckResult => {
  for (const { vm } of resourcesOf(world, group)) {
    const refusal = vm && checkHasNoSharedIso(world, vm);
    if (refusal) return refusal;
  }
  return null;
};

const checkWholeOnline = (world: ReadWorld, group: Group): CheckResult => {
  for (const { state } of resourcesOf(world, group))
    if (state !== 'Online')
      return refuse('group-not-online', 'vm', { group: group.name, state: stateOf(world, group) });
  return null;
};

export const checkOwnerCanStart = (world: ReadWorld, vm: VmId): CheckResult => {
  const group = groupOf(world, vm);
  if (group === null) {
    const { power, goingDown, name } = world.hosts[world.vms[vm].lastHost];
    if (goingDown !== null) return refuse('host-going-down', 'vm', { host: name });
    return power.kind === 'on'
      ? checkDisksMounted(world, vm)
      : refuse('vm-has-no-host', 'vm', { vm: world.vms[vm].name });
  }
  const node = group.owner === null ? null : world.nodes[group.owner];
  const { name } = world.vms[vm];
  if (node?.phase.kind !== 'active') return refuse('vm-has-no-host', 'vm', { vm: name });
  if (!isPossibleOwner(world, group.id, node.id))
    return (
      checkDisksInSite(world, group.id, name, 'vm') ??
      checkRunsVersionOf(world, vm, node.host, 'vm') ??
      refuse('vm-has-no-host', 'vm', { vm: name })
    );
  if (node.hungUntil !== null) return refuse('service-hung', 'vm', { host: node.name });
  if (node.leaving !== null) return refuse('target-leaving', 'vm', { host: node.name });
  return node.paused ? refuse('target-paused', 'vm', { host: node.name }) : null;
};

export const checkSaved = (world: ReadWorld, vm: VmId): CheckResult => {
  const { phase, name } = world.vms[vm];
  return phase.kind === 'saved' ? null : refuse('no-saved-state', 'vm', { vm: name, state: vmStatus(phase) });
};

/** The guest phases in which a shutdown request is refused. */
const GUEST_BUSY: Partial<Record<GuestPhase['kind'], string>> = {
  booting: 'booting',
  shuttingDown: 'shutting down',
};

/** Refuses while a failure is undetected: the resource still counts as Online. */
export const checkNoticed = (world: ReadWorld, vm: VmId): CheckResult => {
  const { resource, name } = world.vms[vm];
  return resource !== null && world.resources[resource].state === 'Online'
    ? refuse('failure-not-noticed', 'vm', { vm: name })
    : null;
};

export const checkCanShutDown = (world: ReadWorld, vm: VmId): CheckResult => {
  const { phase, name, integration, integrationServices } = world.vms[vm];
  if (!integrationServices) return refuse('no-integration-services', 'vm', { vm: name });
  if (!integration.shutdown) return refuse('shutdown-component-off', 'vm', { vm: name });
  if (phase.kind !== 'running') return null;
  if (phase.guest.kind === 'hung') return refuse('guest-hangs', 'vm', { vm: name });
  const state = GUEST_BUSY[phase.guest.kind];
  return state === undefined ? null : refuse('guest-not-ready', 'vm', { vm: name, state });
};
