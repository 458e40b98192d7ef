/** What a virtual machine that is down waits for at this moment, and what an administrator can do about it. */
import { addressWorks, guestSubnets } from '../domain/adapters.ts';
import type { LunId, VmId } from '../domain/ids.ts';
import { listed } from '../domain/listed.ts';
import { witnessName } from '../domain/quorum.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import { groupState, type Group } from '../domain/records/groups.ts';
import type { Host } from '../domain/records/hardware.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { isServing } from '../domain/vm-status.ts';
import type { ClockText } from '../store/clock.ts';
import type { Tables } from '../store/datacenter-store.ts';
import { activityOf, activityText, type Activity } from '../store/vm-activity.ts';
import { isWatched } from './machine-effects.ts';
import { canStartNow } from './machine-troubles.ts';
import type { Around } from './trouble.ts';

/** Nothing goes on inside or around the machine. */
const STUCK: ReadonlySet<Activity['kind']> = new Set(['none', 'hung', 'applicationFailed']);

type Words = Around & { clock: ClockText };

/** A dead owner is still the owner until its absence is noticed and quorum is decided. */
const ofDecision = (cluster: Cluster, group: Group, { tables, nameOf, clock }: Words): string | null => {
  const component = cluster.component === null ? undefined : tables.components.get(cluster.component);
  if (!component)
    return cluster.quorumModel === 'DO'
      ? `${cluster.name} has no quorum, so it runs no virtual machines. Bring back the witness disk and at least one node that can reach it, or force quorum if the disk is permanently lost.`
      : `${cluster.name} has no quorum, so it runs no virtual machines. Bring back enough nodes, or force quorum if they are permanently lost.`;
  if (component.phase.kind === 'regrouping')
    return 'The remaining nodes are agreeing on the new membership. No virtual machine moves until they have finished.';
  if (component.phase.kind === 'arbitrating')
    return `The remaining nodes are arbitrating for the ${witnessName(cluster.quorumModel)}. They will finish at ${clock(component.phase.until)}.`;
  const silence = component.silences.find(({ node }) => node === group.owner);
  return silence
    ? `${nameOf(silence.node)} is not sending heartbeats. At ${clock(silence.downAt)}, the other nodes will consider it down.`
    : null;
};

/** What has to be repaired before a virtual machine can start: its configuration, or its disks from the LUN to the switch. */
const repairStep = (vm: Vm, { tables, nameOf }: Words): string | null => {
  for (const { fault } of tables.faults.values())
    if (fault.kind === 'vmConfigCorrupt' && fault.vm === vm.id)
      return `Restore the configuration file of ${vm.name}, then start the virtual machine.`;
  const isUnavailable = (id: LunId): boolean => {
    const lun = tables.luns.get(id);
    const array = lun && tables.arrays.get(lun.array);
    return !lun || lun.lost || lun.broken || !array || array.down || array.dataLost;
  };
  const missing = vm.luns.find(isUnavailable);
  if (missing !== undefined) {
    const array = tables.arrays.get(tables.luns.get(missing)?.array ?? 'array:0');
    return array?.down || array?.dataLost
      ? `Repair ${array.name}: no host can reach its LUNs.`
      : `Repair ${nameOf(missing)}: no host can reach it.`;
  }
  const dead = [...tables.networks.values()].find(({ down, purpose }) => down && purpose === 'storage');
  return dead ? `Repair ${dead.name}. Hosts use it to access their storage.` : null;
};

/** The first try of a resource that was left Failed by its policy. */
const nextRetry = (tables: Tables, group: Group): number | null => {
  const times = group.resources.flatMap((id) => tables.resources.get(id)?.retryAt ?? []);
  return times.length === 0 ? null : Math.min(...times);
};

const ofFailed = (vm: Vm, group: Group, words: Words): string => {
  const { tables, clock } = words;
  const retryAt = group.retryAt ?? nextRetry(tables, group);
  const retry = retryAt === null ? '' : ` The cluster tries again at ${clock(retryAt)}.`;
  const repair = repairStep(vm, words);
  if (repair !== null) return `${repair}${retry}`;
  const failed =
    group.tried.length > 0
      ? `${vm.name} failed on every possible owner.`
      : `${vm.name} stays Failed because of its resource policies.`;
  return canStartNow(vm, tables)
    ? `${failed}${retry} If the cause has been fixed, start the virtual machine now.`
    : `${failed}${retry}`;
};

const ofGroup = (vm: Vm, group: Group, words: Words): string | null => {
  const { tables, nameOf } = words;
  if (group.stranded)
    return `No node that is Up can own ${vm.name}. Resume a paused node or add possible owners, and the virtual machine starts automatically.`;
  if (group.work.kind === 'changingOwner') return `${nameOf(group.work.to)} is taking over ${vm.name}.`;
  const states = group.resources.map((id) => tables.resources.get(id)?.state ?? 'Offline');
  if (groupState(states) === 'Failed') return ofFailed(vm, group, words);
  if (group.work.kind === 'comingOnline' && group.owner !== null)
    return `${nameOf(group.owner)} is bringing the disk and the configuration of ${vm.name} online.`;
  return null;
};

const ofStopped = (vm: Vm, { tables, nameOf }: Words): string | null => {
  if (vm.phase.kind === 'paused')
    return vm.phase.outOfSpace
      ? `Free up space on ${vm.luns.map(nameOf).join(' or ')}, then resume ${vm.name}.`
      : `${vm.name} is paused. Resume it.`;
  if (vm.phase.kind !== 'off' && vm.phase.kind !== 'saved') return null;
  const host = tables.hosts.get(vm.lastHost);
  if (host?.power.kind !== 'on' && vm.group === null)
    return host?.power.kind === 'booting'
      ? `${host.name} is starting. ${vm.name} is not highly available, so no other host can take it over.`
      : `${nameOf(vm.lastHost)} is off, and ${vm.name} is not highly available, so no other host can take it over. Bring ${nameOf(vm.lastHost)} back up.`;
  const isCorrupt = [...tables.faults.values()].some(
    ({ fault }) => fault.kind === 'savedStateCorrupt' && fault.vm === vm.id,
  );
  if (isCorrupt)
    return `The saved state of ${vm.name} is corrupt. Discard the saved state, then start the virtual machine.`;
  return vm.phase.kind === 'saved'
    ? `${vm.name} is saved. Start it to continue where it left off.`
    : `${vm.name} is off. Start it.`;
};

/** Why users cannot reach a machine that is running. */
const ofConnection = (vm: Vm, host: Host | undefined, { tables, nameOf }: Words): string => {
  if (!host) return 'The virtual machine is running without a network connection.';
  const subnetsOf = ({ nics }: Host) => guestSubnets(nics, (id) => tables.networks.get(id)?.subnet ?? '');
  if (!addressWorks(vm.subnet, subnetsOf(host))) {
    const homes = [...tables.hosts.values()].filter(
      (other) => other.cluster === host.cluster && addressWorks(vm.subnet, subnetsOf(other)),
    );
    const back =
      homes.length === 0
        ? ''
        : ` Migrate it to ${homes.length > 1 ? 'one of ' : ''}${listed(homes.map(({ name }) => name))}.`;
    return `${vm.name} has an address in ${vm.subnet}, but the network for virtual machines on ${host.name} is ${subnetsOf(host)[0]}.${back}`;
  }
  const orMove = vm.group === null ? '' : ', or move the virtual machine to another node';
  if (!host.guestNetwork) return `${host.name} has no virtual network. Create it again${orMove}.`;
  const networks = host.nics.filter(({ purpose }) => purpose === 'guest').map(({ network }) => network);
  const dead = networks.find((id) => id !== null && tables.networks.get(id)?.down);
  return dead
    ? `Repair ${nameOf(dead)}: it is down for all hosts, so moving the virtual machine does not help.`
    : `${host.name} has lost the network link of its virtual machines. Repair the network adapter${orMove}.`;
};

/** What the cluster of 2008 does not notice, or has not noticed yet. */
const ofUnnoticed = (vm: Vm, words: Words): string | null => {
  const { tables } = words;
  if (vm.phase.kind === 'running' && vm.phase.guest.kind === 'hung')
    return isWatched(vm)
      ? `The guest of ${vm.name} does not respond. The cluster restarts the virtual machine after a minute without a heartbeat.`
      : vm.group === null
        ? `The guest of ${vm.name} does not respond. Reset the virtual machine.`
        : `The guest of ${vm.name} does not respond. The cluster does not notice because it checks only whether the virtual machine is running. Reset the virtual machine.`;
  if (vm.phase.kind === 'running' && vm.phase.guest.kind === 'applicationFailed')
    return `The application on ${vm.name} has stopped, but the guest is still running. Start the application again, or reset the virtual machine.`;
  if (vm.phase.kind === 'running' && vm.phase.guest.kind === 'ready' && !vm.connected)
    return ofConnection(vm, tables.hosts.get(vm.phase.on), words);
  const owner = vm.group === null ? null : (tables.groups.get(vm.group)?.owner ?? null);
  const watched = owner !== null && tables.nodes.get(owner)?.phase.kind === 'active';
  const online = vm.resource !== null && tables.resources.get(vm.resource)?.state === 'Online';
  return watched && online && vm.phase.kind === 'off'
    ? `The cluster has not yet noticed that ${vm.name} is off. It checks every 5 s and will restart the virtual machine.`
    : null;
};

/** A sentence or two; empty for a machine that is available. */
export const nextStep = (vm: Vm | undefined, words: Words): string => {
  if (!vm || isServing(vm)) return '';
  const unnoticed = ofUnnoticed(vm, words);
  if (unnoticed !== null) return unnoticed;
  const { tables } = words;
  const doing = activityText(activityOf(vm, tables, words.now));
  if (doing !== '') return `${doing}.`;
  const group = vm.group === null ? undefined : tables.groups.get(vm.group);
  const cluster = group && tables.clusters.get(group.cluster);
  const wanted = vm.resource === null || (tables.resources.get(vm.resource)?.wanted ?? false);
  const clustered =
    group && cluster && wanted ? (ofDecision(cluster, group, words) ?? ofGroup(vm, group, words)) : null;
  return clustered ?? ofStopped(vm, words) ?? '';
};

/** What to do about an outage that does not end without an administrator; empty while all machines are on their way back. */
export const nextStepOf = (hit: readonly VmId[], words: Words): string => {
  for (const id of hit) {
    const vm = words.tables.vms.get(id);
    if (vm?.outage && STUCK.has(activityOf(vm, words.tables, words.now).kind)) return nextStep(vm, words);
  }
  return '';
};
