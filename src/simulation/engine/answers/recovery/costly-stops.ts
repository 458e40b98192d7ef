/** Stopping a virtual machine is an administrator's choice, so a plan leaves it alone unless people wait for it. */
import type { JobKind } from '../../../domain/actions/job-labels.ts';
import type { VmId } from '../../../domain/ids.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import { causesOf } from '../../../domain/services/causes-text.ts';
import { intervalsWithout, stopsUsers } from '../../../domain/services/intervals.ts';
import type { ServiceInterval } from '../../../domain/services/service.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { incidentsIn } from '../../business/incident-period.ts';
import { presentServices, servicesIn } from '../../business/services/defined.ts';
import { presentIntervals } from '../../business/services/states.ts';
import { chainOf } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { blockerOf } from '../diagnosis/machines.ts';
import { awaitsEmptyHost } from './plays.ts';

type Machine = World['vms'][string];

const STOPPING: ReadonlySet<JobKind> = new Set(['shutDownVm', 'turnOffVm', 'saveVm']);

const waitsForMaintenance = ({ hosts, history }: World, { outage, lastHost }: Machine): boolean => {
  const action = outage?.planned ? chainOf(history, outage.because).at(0)?.ids : undefined;
  return (
    action?.host === lastHost &&
    !action.vm &&
    !action.group &&
    hosts[lastHost].maintenance?.starting === false
  );
};

const isSavedForMaintenance = (world: World, { id, lastHost }: Machine): boolean =>
  world.hosts[lastHost].maintenance !== null && awaitsEmptyHost(world, id);

/** Whether a machine that ran was stopped by an administrator, and no job works on it or on its host's maintenance. */
const waitsForStart = (world: World, vm: Machine): boolean =>
  stopOf(vm) !== null &&
  vm.job === null &&
  !vm.loss &&
  world.hosts[vm.lastHost].maintenance === null &&
  blockerOf(world, vm).kind === 'stopped';

/** Returns those of the machines that the outages of services name, by themselves or by their guest cluster. */
const membersOf = (outages: readonly string[][], vms: readonly Machine[]): Machine[] => {
  const members = new Set(outages.flat());
  return vms.filter(({ id, guestCluster }) => members.has(id) || members.has(guestCluster ?? id));
};

const waitsAmong = (intervals: readonly ServiceInterval[]): string[][] =>
  intervals
    .filter(stopsUsers)
    .map((it) =>
      causesOf(it).flatMap((cause): string[] => ('member' in cause && cause.member ? [cause.member] : [])),
    );

/**
 * Returns the members behind each wait: of the services now, of the services if only the `stopped` machines were down,
 * which a failure may hide, and of the machines that have users of their own.
 */
function* waitsIn(world: World, stopped: ReadonlySet<string>): Sliced<string[][]> {
  const { now } = world;
  const services = servicesIn(world);
  const present = yield* presentIntervals(world, { contention: false });
  const hidden = intervalsWithout(presentServices(world, services), (member) => stopped.has(member), 1);
  const incidents = yield* incidentsIn(world, services, { from: now, to: now + 1 });
  return [
    ...waitsAmong([...present, ...hidden]),
    ...incidents.flatMap(({ hindrances }) =>
      hindrances.flatMap(({ outage }) => (outage && 'vm' in outage ? [[outage.vm]] : [])),
    ),
  ];
}

/**
 * Returns the virtual machines that are stopped on purpose, and that people wait for. A stop that is still under way
 * counts, or the plan would wait for its other steps before it sees the machine. Maintenance mode ends for a whole host,
 * so all machines that it stops there are included.
 */
export function* costlyStopsIn(world: World): Sliced<VmId[]> {
  const vms = allOf(world.vms);
  const stopping = new Set(
    allOf(world.jobs).flatMap(({ kind, endedAt, vm }) => (endedAt === null && STOPPING.has(kind) ? vm : [])),
  );
  const maintained = vms.filter((vm) => waitsForMaintenance(world, vm) || isSavedForMaintenance(world, vm));
  const stopped = vms.filter((vm) => stopping.has(vm.id) || waitsForStart(world, vm));
  if (maintained.length + stopped.length === 0) return [];
  const waits = yield* waitsIn(world, new Set([...maintained, ...stopped].map(({ id }) => id)));
  const hosts = new Set(membersOf(waits, maintained).map(({ lastHost }) => lastHost));
  // If a service also lacks a machine that failed, it may not need the stopped one once that machine is back.
  const ids = new Set<string>(stopped.flatMap(({ id, guestCluster }) => [id, guestCluster ?? id]));
  const ofStops = waits.filter((members) => members.every((member) => ids.has(member)));
  return [...maintained.filter(({ lastHost }) => hosts.has(lastHost)), ...membersOf(ofStops, stopped)].map(
    ({ id }) => id,
  );
}
