/** Finds why a virtual machine that is off or saved does not start. */
import type { AbsentHost, Blocker } from '../../../domain/diagnosis.ts';
import type { HostId } from '../../../domain/ids.ts';
import { isUnderCreation } from '../../../domain/machines/vm-status.ts';
import { can } from '../../../domain/versions/versions.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { isEligible, isPossibleOwner, lacksVmVersion } from '../../cluster/groups/failover-policy.ts';
import { isPending, resourcesOf } from '../../cluster/resources/resource.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { roleBlocker } from './roles.ts';
import { esxBlocker } from './esx.ts';
import { startingHostsOf } from '../../manage/vmware/hosts.ts';
import { absentHost, hostAbsence, memberAbsence } from '../../checks/absence.ts';
import {
  diedInPlannedWork,
  failedWhileStopping,
  isStoppedOnPurpose,
  maintainedVolume,
  wasShutDownInside,
  isOffSinceCancel,
} from './intent.ts';
import { obstacleOn, obstructedOn } from '../../checks/obstacles.ts';
import { failoverBlocker, isLeftOff, siteBlocker } from '../../manage/sites/blockers.ts';
import { ofClosedVolume, ofIsolation } from './waiting.ts';
import { isSetToStart } from '../../hyperv/start-with-host.ts';
import { lunElsewhere } from '../../cluster/storage/site-storage.ts';
import { accepts } from '../offers/refusal.ts';

type Machine = ReadWorld['vms'][string];
type Group = ReadWorld['groups'][string];

/** Returns the hosts on which the virtual machine could be started now, the owner first. */
export const possibleHostsOf = (world: ReadWorld, vm: Machine): HostId[] => {
  const { group: id } = vm;
  if (id === null)
    return startingHostsOf(world, vm).flatMap((host) =>
      hostAbsence(world, host.id) === null ? host.id : [],
    );
  const { cluster, owner } = world.groups[id];
  const { component } = world.clusters[cluster];
  return (component === null ? [] : livingMembers(world, component))
    .filter((node) => isEligible(world, id, node))
    .toSorted((a, b) => Number(b === owner) - Number(a === owner))
    .map((node) => world.nodes[node].host);
};

const ofUnclustered = (world: ReadWorld, vm: Machine): Blocker => {
  const { lastHost: host, outage } = vm;
  const why = hostAbsence(world, host);
  // If the array is down too, the host alone would not bring the machine back, and whether it starts depends on the
  // order of the repairs.
  const lacksArray = Object.values(world.faults).some(
    ({ fault }) => fault.kind === 'arrayDown' && vm.luns.some((lun) => world.luns[lun].array === fault.array),
  );
  if (why !== null && !lacksArray)
    return { kind: 'notClustered', host: absentHost(world, host, why), startsWithHost: isSetToStart(vm) };
  return (
    ofClosedVolume(world, vm) ??
    obstructedOn(world, vm, [host]) ?? { kind: 'idle', why: outage?.planned ? 'hostStopped' : 'notClustered' }
  );
};

const noOwner = (world: ReadWorld, { id, cluster }: Group): Blocker => {
  const { nodes } = world.clusters[cluster];
  const owners = nodes
    .filter((node) => isPossibleOwner(world, id, node))
    .map((node): AbsentHost => ({
      host: world.nodes[node].host,
      why: memberAbsence(world, node) ?? 'paused',
    }));
  const near = nodes.filter((node) => lunElsewhere(world, id, world.nodes[node].host) === null);
  const site =
    owners.length > 0 &&
    owners.length === near.length &&
    near.length < nodes.length &&
    world.hosts[owners[0].host].site;
  const unfit = nodes.flatMap((node) => (lacksVmVersion(world, id, node) ? world.nodes[node].host : []));
  return { kind: 'noOwner', owners, ...(site && { site }), ...(unfit.length > 0 && { unfit }) };
};

/** No group changes its owner or starts anything until a lost node has been removed and quorum is decided. */
const ofDecision = (world: ReadWorld, { cluster, owner, work }: Group): Blocker | null => {
  const { phase, silences, members } = world.components[world.clusters[cluster].component!];
  const nodes = [owner, work.kind === 'changingOwner' ? work.to : null];
  const silent = silences.find(({ node }) => nodes.includes(node));
  const deciding = {
    kind: 'deciding',
    nodes: members.filter((node) => !silences.some((one) => one.node === node)).length,
    cluster,
    host: silent ? world.nodes[silent.node].host : null,
  } as const;
  if (phase.kind === 'regrouping') return { ...deciding, step: 'regroup', until: null };
  if (phase.kind === 'arbitrating') return { ...deciding, step: 'arbitration', until: phase.until };
  return silent ? { ...deciding, step: 'heartbeats', until: silent.downAt } : null;
};

/** Whether the cluster is working on the group, as opposed to waiting for a retry or an administrator. */
const isBusy = (world: ReadWorld, group: Group): boolean =>
  group.work.kind !== 'none' ||
  group.heldFailure !== null ||
  resourcesOf(world, group).some(
    ({ state, timer, retryAt }) =>
      isPending(state) || (state === 'Failed' && timer !== null && retryAt === null),
  );

const ofRest = (world: ReadWorld, vm: Machine, group: Group): Blocker | null => {
  const { state, wanted } = world.resources[vm.resource!];
  const owner = group.owner === null ? null : world.nodes[group.owner];
  if (owner !== null && owner.hungUntil !== null)
    return {
      kind: 'serviceHung',
      host: owner.host,
      until: owner.hungUntil,
      hostStaysOn: can(world.clusters[owner.cluster].os, 'hangEndsService'),
    };
  if (state === 'Online') return { kind: 'unnoticed' };
  const isBySetting =
    vm.outage?.planned === false && !(group.autoStart && group.persistent && group.role?.priority !== 'none');
  if (!wanted && failedWhileStopping(world, vm)) return { kind: 'idle', why: 'failedWhileStopping' };
  if (!wanted && wasShutDownInside(world, vm)) return { kind: 'idle', why: 'shutDownInside' };
  if (!wanted && maintainedVolume(world, vm)) return { kind: 'idle', why: 'volumeMaintenance' };
  if (!wanted && isBySetting) return { kind: 'idle', why: 'noAutoStart' };
  if (!wanted)
    return { kind: 'idle', why: diedInPlannedWork(world, vm) ? 'failedWhileStopping' : 'hostStopped' };
  if (isBusy(world, group)) return null;
  const obstacle = owner && obstacleOn(world, vm, owner.host);
  if (obstacle) return { kind: 'wrongOwner', host: owner.host, lacksMemory: obstacle.kind === 'memory' };
  // A paused node starts nothing, and the next attempt may not get past the failover threshold.
  if (owner?.paused && !accepts(world, 'startVm', { vm: vm.id }))
    return { kind: 'wrongOwner', host: owner.host, lacksMemory: false, isPaused: true };
  return { kind: 'idle', why: 'failed' };
};

/** A lasting obstacle takes precedence over whatever the cluster is currently busy with. */
const ofClustered = (world: ReadWorld, vm: Machine, group: Group): Blocker | null => {
  const { cluster } = group;
  if (world.clusters[cluster].component === null) return { kind: 'clusterStopped', cluster };
  const hosts = possibleHostsOf(world, vm);
  const lasting =
    hosts.length === 0
      ? (siteBlocker(world, group.id) ?? noOwner(world, group))
      : obstructedOn(world, vm, hosts);
  const obstacle = lasting?.kind === 'obstacle' ? lasting.obstacle.kind : (lasting?.kind ?? null);
  // The paths of other nodes do not matter until the cluster has declared the machine's node down.
  const isUntried =
    obstacle === 'noPath' &&
    group.owner !== null &&
    hostAbsence(world, world.nodes[group.owner].host) !== null;
  return (
    roleBlocker(world, vm, obstacle) ??
    (isUntried ? ofDecision(world, group) : null) ??
    lasting ??
    ofIsolation(world, vm) ??
    ofDecision(world, group) ??
    ofRest(world, vm, group)
  );
};

/** Returns null if the cluster is about to start the virtual machine. */
export const stoppedBlocker = (world: ReadWorld, vm: Machine): Blocker | null => {
  if (vm.move?.resumes === true && vm.move.stage !== 'restoring') return null;
  if (vm.backupWork?.resumes === true || vm.backupWork?.stage === 'writing') return null;
  if (isUnderCreation(vm)) return { kind: 'stopped', state: 'being created' };
  const failover = failoverBlocker(world, vm);
  if (failover !== null) return failover;
  if (!isLeftOff(world, vm) && isStoppedOnPurpose(world, vm))
    return { kind: 'stopped', state: vm.phase.kind === 'saved' ? 'saved' : 'off' };
  const blocker =
    vm.group === null
      ? (esxBlocker(world, vm) ?? ofUnclustered(world, vm))
      : ofClustered(world, vm, world.groups[vm.group]);
  if (blocker?.kind === 'idle' && blocker.why !== 'failed' && isOffSinceCancel(world, vm))
    return { kind: 'idle', why: 'failoverCanceled' };
  // A failover starts the replica only on request.
  if (
    blocker?.kind === 'idle' &&
    blocker.why === 'hostStopped' &&
    vm.replica?.lastFailover?.at === vm.phase.since
  )
    return { kind: 'stopped', state: 'off' };
  const isCrashed = vm.phase.kind === 'saved' && vm.phase.guest.kind === 'applicationFailed';
  return isCrashed && blocker?.kind === 'idle' ? { kind: 'idle', why: 'savedCrashed' } : blocker;
};
