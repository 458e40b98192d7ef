/** Chooses the host and the state with which each virtual machine of a setup starts. */
import { parentMB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Scenario, ScenarioVm } from '../../domain/scenario.ts';
import { maxHostVcpus, maxRunningVms } from '../../domain/versions/limits.ts';
import { versionOn } from '../../engine/hardware/version.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Primary } from './read/primaries.ts';
import { unitsIn, type Unit } from './units.ts';
import { memoryFileAtStartMB } from '../../domain/machines/start-space.ts';
import { layDisks } from '../../domain/machines/virtual-disks.ts';

type Place = Pick<ScenarioVm, 'on' | 'state'>;
type Preference = { unit: Unit; host: Host | undefined; states: Place['state'][] };

/** A machine that a failure stopped, or that is on its way to another host, counts as running. */
const stateOf = ({ phase, outage, migration, move, backupWork }: Vm): Place['state'] => {
  if (outage?.planned === false || (migration ?? move ?? backupWork) !== null) return 'running';
  return phase.kind === 'off' || phase.kind === 'saved' ? phase.kind : 'running';
};

const preferenceOf = (unit: Unit, asPlaced: boolean): Preference => {
  const [{ row, primary }] = unit.members;
  const written = asPlaced ? undefined : unit.hosts.find(({ name }) => name === row.on);
  const states = unit.members.map((member) => {
    const [{ state }, { vm, isFailedOver }] = [member.row, member.primary];
    if (!unit.canRun || unit.unowned.includes(member)) return 'off';
    // A guest cluster must start with its quorum.
    if (vm.guestCluster !== null) return unit.isOfNewGuestCluster ? 'running' : state;
    if (isFailedOver) return state ?? 'running';
    return asPlaced ? stateOf(vm) : (state ?? stateOf(vm));
  });
  return { unit, host: written ?? unit.hosts.find(({ id }) => id === primary.host), states };
};

/** Keeps count of what runs on each host, within the limits that the checks of a file have. */
const createCapacity = (world: World) => {
  const used = new Map<Host, { megabytes: number; vcpus: number; vms: number }>();
  const usedOn = (host: Host) => used.get(host) ?? { megabytes: parentMB(host), vcpus: 0, vms: 0 };
  return {
    freeMB: (host: Host): number => host.ramMB - usedOn(host).megabytes,
    take: (host: Host, vms: readonly Vm[]): boolean => {
      const after = { ...usedOn(host) };
      for (const { ramMB, vcpus } of vms) {
        after.megabytes += vmMemoryMB(ramMB);
        after.vcpus += vcpus;
        after.vms += 1;
      }
      const os = versionOn(world, host.id);
      const fits =
        after.megabytes <= host.ramMB &&
        after.vcpus <= maxHostVcpus(host.logicalCpus, os) &&
        after.vms <= maxRunningVms(host, os);
      if (fits) used.set(host, after);
      return fits;
    },
  };
};

const runningIn = ({ unit, states }: Preference): Vm[] =>
  unit.members.flatMap(({ primary }, i) => (states[i] === 'running' ? primary.vm : []));

/** Guest clusters come first, and machines that an administrator has stopped last. */
const rankOf = ({ unit: { members } }: Preference): number => {
  if (members.some(({ primary }) => primary.vm.guestCluster !== null)) return 0;
  return members.some(({ primary }) => stateOf(primary.vm) === 'running') ? 1 : 2;
};

/** A machine starts off if its LUN has no room for its memory file, as after a disk was expanded. */
const withinSpace = (
  { arrays, vms }: Scenario,
  world: World,
  preferences: readonly Preference[],
): Preference[] => {
  const sizes = new Map(arrays.flatMap(({ luns }) => luns).map(({ name, sizeMB }) => [name, sizeMB]));
  const free = new Map(sizes);
  const take = (lun: string, megabytes: number) => free.set(lun, free.get(lun)! - megabytes);
  for (const vm of vms) for (const { lun, usedMB } of layDisks(vm, (it) => sizes.get(it)!)) take(lun, usedMB);
  return preferences
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((preference) => ({
      ...preference,
      states: preference.unit.members.map(({ row, primary }, i) => {
        const megabytes = memoryFileAtStartMB(
          { ...row, state: preference.states[i] },
          versionOn(world, primary.host),
        );
        if (megabytes > free.get(row.luns[0])!) return 'off';
        take(row.luns[0], megabytes);
        return preference.states[i];
      }),
    }));
};

/** Gives each unit the host of its preference, or else the one with the most free memory. What fits nowhere starts off. */
const placesFor = (world: World, preferences: readonly Preference[]) => {
  const capacity = createCapacity(world);
  const places = new Map<ScenarioVm, Place>();
  let stopped = 0;
  const put = ({ unit, states }: Preference, { name: on }: Host) =>
    unit.members.forEach(({ row }, i) => places.set(row, { on, state: states[i] }));
  for (const [, alike] of [...Map.groupBy(preferences, rankOf)].toSorted(([a], [b]) => a - b)) {
    const displaced: Preference[] = [];
    for (const preference of alike)
      if (preference.host && capacity.take(preference.host, runningIn(preference)))
        put(preference, preference.host);
      else displaced.push(preference);
    for (const preference of displaced) {
      const hosts = preference.unit.hosts.toSorted((a, b) => capacity.freeMB(b) - capacity.freeMB(a));
      const host = hosts.find((it) => capacity.take(it, runningIn(preference)));
      if (host) {
        put(preference, host);
        continue;
      }
      const fallback = preference.host ?? hosts[0];
      const states = preference.unit.members.map(({ primary }, i) =>
        preference.states[i] !== 'running' || capacity.take(fallback, [primary.vm])
          ? preference.states[i]
          : 'off',
      );
      stopped += 1;
      put({ ...preference, states }, fallback);
    }
  }
  return { places, stopped };
};

/** The application of a guest cluster starts where the file has it, or else on the first member that runs. */
const withActiveMembers = ({ guestClusters, vms }: Scenario): Pick<Scenario, 'guestClusters'> => {
  const running = new Set(vms.flatMap(({ name, state }) => (state === 'running' ? name : [])));
  return {
    guestClusters: guestClusters?.map((cluster) => {
      const candidates = cluster.members.filter((name) => running.has(name));
      return candidates.includes(cluster.active) ? cluster : { ...cluster, active: candidates[0] };
    }),
  };
};

/** `primaries` are in the order of the file's machines. With `asPlaced`, they stay on their present hosts. */
export const placed = (
  file: Scenario,
  { world, primaries, asPlaced }: { world: World; primaries: readonly Primary[]; asPlaced: boolean },
): Scenario => {
  const units = unitsIn(file, world, primaries);
  const preferences = withinSpace(
    file,
    world,
    units.map((unit) => preferenceOf(unit, asPlaced)),
  );
  let best = placesFor(world, preferences);
  if (best.stopped > 0 && !asPlaced) {
    // The present hosts have room for all that runs now, even where those of the file have not.
    const present = placesFor(
      world,
      preferences.map((preference) => ({ ...preference, host: preferenceOf(preference.unit, true).host })),
    );
    if (present.stopped < best.stopped) best = present;
  }
  const result = { ...file, vms: file.vms.map((vm) => ({ ...vm, ...best.places.get(vm) })) };
  return { ...result, ...withActiveMembers(result) };
};
