/** Stopping a virtual machine is an administrator's choice, so a plan leaves it alone unless it keeps a service down. */
import type { VmId } from '../../../domain/ids.ts';
import { stopOf } from '../../../domain/outages/freezes.ts';
import { causesOf } from '../../../domain/services/causes-text.ts';
import { isUnavailable } from '../../../domain/services/intervals.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { presentIntervals } from '../../business/services/states.ts';
import { chainOf } from '../../kernel/history.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { blockerOf } from '../diagnosis/machines.ts';

type Machine = World['vms'][string];

const waitsForMaintenance = ({ hosts, history }: World, { outage, lastHost }: Machine): boolean => {
  const action = outage?.planned ? chainOf(history, outage.because).at(0)?.ids : undefined;
  return (
    action?.host === lastHost &&
    !action.vm &&
    !action.group &&
    hosts[lastHost].maintenance?.starting === false
  );
};

/** Whether a machine that ran was stopped by an administrator, and no job works on it or on its host's maintenance. */
const waitsForStart = (world: World, vm: Machine): boolean =>
  stopOf(vm) !== null &&
  vm.job === null &&
  world.hosts[vm.lastHost].maintenance === null &&
  blockerOf(world, vm).kind === 'stopped';

/** Returns those of the machines that the outages of services name, by themselves or by their guest cluster. */
const membersOf = (outages: readonly string[][], vms: readonly Machine[]): Machine[] => {
  const members = new Set(outages.flat());
  return vms.filter(({ id, guestCluster }) => members.has(id) || members.has(guestCluster ?? id));
};

/**
 * Returns the virtual machines that were stopped on purpose, and without which a service is unavailable. Maintenance
 * mode ends for a whole host, so all machines that it stopped there are included.
 */
export function* costlyStopsIn(world: World): Sliced<VmId[]> {
  const vms = allOf(world.vms);
  const maintained = vms.filter((vm) => waitsForMaintenance(world, vm));
  const stopped = vms.filter((vm) => waitsForStart(world, vm));
  if (maintained.length + stopped.length === 0) return [];
  const intervals = yield* presentIntervals(world, { contention: false });
  const outages = intervals
    .filter(isUnavailable)
    .map((it) =>
      causesOf(it).flatMap((cause): string[] => ('member' in cause && cause.member ? [cause.member] : [])),
    );
  const hosts = new Set(membersOf(outages, maintained).map(({ lastHost }) => lastHost));
  // If a service also lacks a machine that failed, it does not need the stopped one once that machine is back.
  const ids = new Set<string>(stopped.flatMap(({ id, guestCluster }) => [id, guestCluster ?? id]));
  const ofStops = outages.filter((members) => members.every((member) => ids.has(member)));
  return [...maintained.filter(({ lastHost }) => hosts.has(lastHost)), ...membersOf(ofStops, stopped)].map(
    ({ id }) => id,
  );
}
