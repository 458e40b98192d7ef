/** Collects the outages of everything that a service can consist of, from the datacenter's retained history. */
import type { ServerRole } from '../../../domain/records/hardware.ts';
import type { Outage } from '../../../domain/records/virtual-machines.ts';
import type { MemberId, Service } from '../../../domain/services/service.ts';
import { recoveryMs, type DownPeriod, type MemberHistory } from '../../../domain/services/intervals.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { SimMs } from '../../../domain/units.ts';
import { hostAbsence } from '../../checks/absence.ts';
import { memberOf, type ReadGuestCluster } from '../../guests/member.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { chainOf } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { OUTAGES_LISTED } from '../../kernel/outages.ts';
import { openOutages } from '../downtime.ts';
import { lifeIn } from './defined.ts';
import { readEach } from '../../kernel/small-tables.ts';

type Known = Omit<Outage, 'endedBy'> & { role?: ServerRole };
type Noted = DownPeriod & { role: ServerRole | undefined };

/** Whether a guest cluster is merely frozen. Otherwise its application restarts, on the same node or another. */
const isOnlyFrozen = ({ application, members }: ReadGuestCluster): boolean =>
  application.kind === 'online' && !memberOf({ members }, application.on).silent?.gone;

/** Planned downtime counts as unplanned if the machine should run, but its cluster has stopped or cannot start it. */
const waitsForCluster = (
  { resources, groups, clusters }: ReadWorld,
  { resource, group }: ReadWorld['vms'][string],
): boolean =>
  resource !== null &&
  resources[resource].wanted &&
  (resources[resource].state === 'Failed' ||
    groups[group!].stranded ||
    clusters[groups[group!].cluster].component === null);

/**
 * Planned downtime also counts as unplanned if the machine was stopped for work on its host and not started after that
 * work ended.
 */
const isLeftOff = (world: ReadWorld, vm: ReadWorld['vms'][string]): boolean => {
  const { phase, resource, migration, outage } = vm;
  if (isActive(phase) || migration !== null || (resource !== null && world.resources[resource].wanted))
    return false;
  const { host, job, ...actionIds } = chainOf((world as World).history, outage!.because).at(0)?.ids ?? {};
  if (!host || actionIds.vm || actionIds.group || (job && world.jobs[job]?.endedAt === null)) return false;
  return world.hosts[host]?.maintenance === null && !hostAbsence(world, host);
};

/** Returns until when outages that were dropped from their lists may have affected a service, or 0 if none was dropped. */
export const forgottenUntil = ({ outages }: ReadWorld, services: readonly Service[]): SimMs => {
  const { past, dropped, others = [] } = outages;
  const ends = [
    // The list is ordered by end time, so no dropped outage ended after its first entry.
    ...(Object.keys(dropped).length > 0 ? [past.at(0)?.to ?? 0] : []),
    ...(others.length >= OUTAGES_LISTED ? [others[0].to ?? others[0].from] : []),
  ];
  return ends.length === 0 ? 0 : Math.max(...ends) + recoveryMs(services);
};

/** Outages that ended before `since` are left out. */
export const memberHistoryIn = (world: ReadWorld, since: SimMs): MemberHistory => {
  const downs = new Map<MemberId, Noted[]>();
  const note = (member: MemberId, { from, to, planned, memory, because, role, frozenUntil }: Known) => {
    const cause = {
      kind: 'down' as const,
      member,
      since: from,
      because,
      planned,
      ...(memory && { memory }),
      ...(role && { role }),
    };
    if (!downs.has(member)) downs.set(member, []);
    downs.get(member)!.push({
      from,
      to: to ?? Infinity,
      cause,
      role,
      ...(frozenUntil !== undefined && { frozenUntil: frozenUntil ?? Infinity }),
    });
  };
  const { past } = world.outages;
  for (const outage of past.slice(past.findLastIndex(({ to }) => to < since) + 1)) note(outage.vm, outage);
  for (const outage of world.outages.others ?? []) if ((outage.to ?? since) >= since) note(outage.of, outage);
  for (const outage of openOutages(world)) {
    const [vm] = readEach(world.vms, [outage.vm]);
    const isOverdue = outage.planned && (waitsForCluster(world, vm) || isLeftOff(world, vm));
    note(vm.id, isOverdue ? { ...outage, planned: false } : outage);
  }
  for (const cluster of Object.values(world.guestClusters))
    if (cluster.outage)
      note(cluster.id, { ...cluster.outage, ...(!isOnlyFrozen(cluster) && { memory: 'lost' }) });
  for (const { id, vm, reachableAt } of Object.values(world.servers))
    if (vm === null) note(id, { from: 0, to: reachableAt, planned: false, because: 0 });
  // The outages of a server that is a virtual machine are those of that machine.
  const machineOf = (member: MemberId): MemberId =>
    (Object.hasOwn(world.servers, member) ? world.servers[member].vm : null) ?? member;
  return {
    lifeOf: (member) => lifeIn(world, machineOf(member)),
    downsOf: (member, service) => {
      const machine = machineOf(member);
      const life = downs.has(machine) ? lifeIn(world, machine) : null;
      if (life === null) return [];
      const isServer = member.startsWith('server:');
      return downs
        .get(machine)!
        .filter(({ role }) => !role || role === service.role || (isServer && !service.role))
        .map(({ from, to, ...rest }) => ({
          ...rest,
          from: Math.max(from, life.from),
          to: Math.min(to, life.to),
        }));
    },
  };
};
