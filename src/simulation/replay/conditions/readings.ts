/** Getters for the current value of each field that a condition can test. A value is calculated only on demand. */
import { savedAt, textsOfNote } from '../../domain/connect/note.ts';
import type { Condition } from '../../domain/replay/condition.ts';
import { countAmong } from '../../domain/clusters/votes.ts';
import { groupState } from '../../domain/records/groups.ts';
import { isActive, isServing, statusOfVm, vmHost, wasColdBooted } from '../../domain/machines/vm-status.ts';
import { shownState } from '../../engine/cluster/membership/component.ts';
import { guestVotes } from '../../engine/guests/member.ts';
import { memoryState } from '../../engine/hyperv/memory.ts';
import type { World } from '../../engine/kernel/world.ts';
import { groupNamed, named } from '../../engine/checks/names.ts';
import { pointsNow } from '../../engine/manage/copy-loss.ts';
import { drawOf } from '../../engine/manage/hosts/power-plan.ts';
import { guestIn } from '../../engine/manage/machines/connect.ts';
import { validate } from '../../engine/manage/validation/report.ts';
import { lastOutageMs, sumsOf, type Service, type Tally } from './tally.ts';
import { isReplicated } from '../../engine/manage/replica/ends.ts';
import { pathsOf } from '../../domain/storage/fabrics.ts';
import { configurationOf } from '../../engine/checks/vm-version.ts';
import { installedOn } from '../../engine/hardware/version.ts';
import { FUNCTIONAL_LEVELS } from '../../domain/versions/rolling-upgrade.ts';

export type Value = string | number | boolean | null;
type About<Subject extends string> = Extract<Condition, Record<Subject, unknown>>;
type Readings<Subject extends string> = Record<
  Exclude<keyof About<Subject>, Subject | 'test' | 'exists'>,
  () => Value
>;

const ofOutages = (world: World, tally: Tally, services: () => readonly Service[]) => ({
  downtime: () => sumsOf(world, tally, services()).downtime,
  longest: () => sumsOf(world, tally, services()).longest,
  lostMemory: () => sumsOf(world, tally, services()).lostMemory,
});

const ofService = (world: World, tally: Tally, service: Service) => ({
  outageMs: () => lastOutageMs(world, service),
  outage: () => lastOutageMs(world, service),
  ...ofOutages(world, tally, () => [service]),
});

export const ofVm = (world: World, tally: Tally, condition: About<'vm'>): Readings<'vm'> => {
  const vm = named(world, 'vms', condition.vm)!;
  const host = vmHost(vm.phase);
  const placed = (name: string, together: boolean) => {
    const other = named(world, 'vms', name);
    return other && host !== null && (vmHost(other.phase) === host) === together ? name : 'not true';
  };
  return {
    state: () => statusOfVm(vm),
    on: () => (host === null ? null : world.hosts[host].name),
    guest: () => ('guest' in vm.phase ? vm.phase.guest.kind : 'none'),
    ...ofService(world, tally, vm),
    assignedMB: () => memoryState(world, vm.id).assignedMB,
    memoryStatus: () => memoryState(world, vm.id).status,
    replication: () => vm.replica?.state ?? null,
    replicaHealth: () => vm.replica?.health ?? null,
    recoveryPoints: () => (isReplicated(vm) ? Math.max(0, pointsNow(world, vm).length - 1) : 0),
    workAtRisk: () => (isReplicated(vm) ? (pointsNow(world, vm).at(0)?.workLostMs ?? null) : null),
    workLost: () => vm.replica?.lastFailover?.workLostMs ?? null,
    runningCopies: () =>
      Number(isActive(vm.phase)) + Number((vm.replica?.former?.runsSince ?? null) !== null),
    screen: () => guestIn(world, vm.id).screen,
    note: () => textsOfNote(vm.note).text,
    unsaved: () => textsOfNote(vm.note).text !== savedAt(vm.note),
    uptime: () => guestIn(world, vm.id).uptimeMs ?? 0,
    pingsLost: () => guestIn(world, vm.id).pingGaps.at(-1)?.lost ?? 0,
    coldBoot: () => wasColdBooted(vm, world.now),
    available: () => isServing(vm),
    offlineAction: () => vm.offlineAction,
    configurationVersion: () => configurationOf(world, vm.id) ?? null,
    apartFrom: () => placed(condition.apartFrom!, false),
    togetherWith: () => placed(condition.togetherWith!, true),
  };
};

export const ofHost = (world: World, tally: Tally, name: string): Readings<'host'> => {
  const { id, power, node, vms, maintenance } = named(world, 'hosts', name)!;
  return {
    power: () => power.kind,
    os: () => installedOn(world, id),
    node: () => (node === null ? 'none' : shownState(world, node)),
    parked: () => drawOf(world, id).parked,
    watts: () => drawOf(world, id).watts,
    machines: () => vms.filter((vm) => isActive(world.vms[vm].phase)).length,
    inService: () =>
      power.kind === 'on' && !maintenance && (node === null || shownState(world, node) === 'Up'),
    paths: () => (world.hosts[id].power.kind === 'on' ? pathsOf(world.hosts[id]).up : 0),
    restarted: () => tally.boots.get(id) ?? 0,
  };
};

export const clusterReadings = (world: World, { cluster, test }: About<'cluster'>): Readings<'cluster'> => {
  const { id, component, witness, nodes } = named(world, 'clusters', cluster)!;
  const members = component === null ? [] : world.components[component].members;
  const witnessVotes = witness !== null && world.resources[witness].state === 'Online';
  const { votes, need } = countAmong(world.clusters[id], members, witnessVotes);
  return {
    result: () => {
      const report = validate(world, id)!;
      if (test === undefined) return report.result;
      return (
        report.tests.find(({ name }) => name === test)?.result ??
        'not available, because this version of Windows Server does not have the test'
      );
    },
    failedTests: () => validate(world, id)!.tests.filter(({ result }) => result === 'Failed').length,
    up: () => component !== null,
    functionalLevel: () => FUNCTIONAL_LEVELS[world.clusters[id].os] ?? 0,
    votes: () => votes,
    spareVotes: () => votes - need,
    nodes: () => nodes.length,
  };
};

export const groupReadings = (world: World, name: string): Readings<'group'> => {
  // A virtual machine that is not highly available has no group.
  const group = groupNamed(world, name);
  return {
    state: () => (group ? groupState(group.resources.map((id) => world.resources[id].state)) : 'none'),
    owner: () => (group?.owner ? world.nodes[group.owner].name : null),
  };
};

export const ofGuestCluster = (world: World, tally: Tally, name: string): Readings<'guestCluster'> => {
  const cluster = named(world, 'guestClusters', name)!;
  const { id, application, members } = cluster;
  const up = members.filter(({ state }) => state === 'up').length;
  return {
    application: () => application.kind,
    active: () => ('on' in application ? world.vms[application.on].name : null),
    votes: () => (up === 0 ? 0 : guestVotes(world, id).votes),
    ...ofService(world, tally, cluster),
  };
};

export const ofAll = (world: World, tally: Tally): Readings<'all'> => {
  const vms = Object.values(world.vms);
  const deleted = () =>
    [...tally.ended.keys()]
      .filter((id) => id.startsWith('vm:') && !Object.hasOwn(world.vms, id))
      .map((id) => ({ id, outage: null, pastOutages: [] }));
  return {
    unavailable: () => vms.filter((vm) => !isServing(vm)).length,
    hostsOn: () => Object.values(world.hosts).filter(({ power }) => power.kind === 'on').length,
    ...ofOutages(world, tally, () => [...vms, ...deleted()]),
  };
};
