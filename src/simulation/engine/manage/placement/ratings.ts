/** Rates hosts for virtual machines that exist or are planned. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { isHostExcluded } from '../../../domain/load/placement.ts';
import type { HostRating, PlannedVm, RatingRequest, Ratings } from '../../../domain/load/placement.ts';
import { addLoad, NO_LOAD, type Load } from '../../../domain/load/utilization.ts';
import { runToCompletion, mapInSlices, type Sliced } from '../../../../lib/slices.ts';
import { processorDoubt } from '../../checks/processor-doubt.ts';
import { rivals } from '../../cluster/groups/failover-policy.ts';
import { stateFileMB } from '../../hyperv/memory.ts';
import { vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { byRank, demandOf, placementScoreOf, starsOf, utilizationOf } from './score.ts';
import { placementContextOf, type PlacementContext } from './context.ts';
import { spread } from './spread.ts';
import { availableMB, zeroStarReasons, type PlacementCandidate } from './zero-stars.ts';

type Mover = PlacementCandidate & { demand: Load; host: HostId | null };

/** The CPU load that VMM expects of a virtual machine that has never run. It expects no I/O. */
const EXPECTED_CPU = 0.2;

const plannedMover = (vm: PlannedVm): Mover => ({
  ...vm,
  id: null,
  name: 'the new virtual machine',
  cluster: null,
  host: null,
  demand: { ...NO_LOAD, processors: EXPECTED_CPU * vm.vcpus, memoryMB: vmMemoryMB(vm.ramMB) },
});

const moverOf = ({ world, moment }: PlacementContext, id: VmId): Mover => {
  const vm = world.vms[id];
  const group = vm.group === null ? null : world.groups[vm.group];
  const files = vm.disks.filter(({ type }) => type !== 'pass-through');
  return {
    id,
    name: vm.name,
    ramMB: vm.ramMB,
    vcpus: vm.vcpus,
    diskMB: files.reduce((sum, { usedMB }) => sum + usedMB, stateFileMB(vm)),
    highlyAvailable: group !== null,
    dynamicMemory: vm.dynamicMemory !== null,
    cluster: group?.cluster ?? null,
    host: group?.owner ? world.nodes[group.owner].host : vm.lastHost,
    demand: demandOf(world, [id], moment),
  };
};

const keepApartFrom = (world: ReadWorld, host: HostId, machines: readonly Mover[]): string[] => {
  const { node, cluster } = world.hosts[host];
  const groups = machines
    .filter((vm) => vm.cluster !== null && vm.cluster === cluster)
    .flatMap(({ id }) => rivals(world, world.vms[id!].group!, node!));
  return [...new Set(groups)].map((group) => world.groups[group].name);
};

const rate = (context: PlacementContext, id: HostId, movers: readonly Mover[]): HostRating => {
  const { world } = context;
  const host = world.hosts[id];
  const machines = movers.filter((vm) => vm.host !== id);
  const demand = machines.reduce((sum, vm) => addLoad(sum, vm.demand), NO_LOAD);
  const use = utilizationOf(world, id, addLoad(context.carried(id), demand));
  const score = placementScoreOf(use, context.settings);
  const reasons = zeroStarReasons({ site: context, host, machines, demand, use });
  const doubt = machines.map((vm) => vm.id && processorDoubt(world, vm.id, id)).find(Boolean);
  return {
    host: id,
    cluster: host.cluster,
    stars: reasons.length === 0 ? starsOf(score) : 0,
    score,
    use,
    availableMB: host.power.kind === 'on' ? availableMB(world, id) : 0,
    reasons,
    keepApartFrom: keepApartFrom(world, id, machines),
    ...(doubt && { doubt }),
  };
};

const bestFirst = (world: ReadWorld, all: readonly HostRating[]): HostRating[] =>
  all
    .map((it) => ({
      it,
      name: world.hosts[it.host].name,
      rank: [
        Number(isHostExcluded(it)),
        it.reasons.length,
        it.keepApartFrom.length,
        -it.score,
        -it.availableMB,
      ],
    }))
    .sort((a, b) => byRank(a, b) || (a.name < b.name ? -1 : 1))
    .map(({ it }) => it);

/** Returns a function that rates a host for one virtual machine after another, each with those that arrived before it. */
export const starsInTurn = (world: ReadWorld): ((vm: VmId, host: HostId) => number) => {
  const context = placementContextOf(world);
  const arrived = new Map<HostId, Mover[]>();
  return (vm, host) => {
    arrived.set(host, [...(arrived.get(host) ?? []), moverOf(context, vm)]);
    return rate(context, host, arrived.get(host)!).stars;
  };
};

function* rated(
  context: PlacementContext,
  movers: readonly Mover[],
  hosts = Object.values(context.world.hosts),
): Sliced<Ratings> {
  const ids = hosts.map(({ id }) => id);
  const items = yield* mapInSlices(ids, (id) => rate(context, id, movers));
  return {
    settings: context.settings,
    items: bestFirst(context.world, items),
    spread: { quick: [], live: [] },
  };
}

/** The virtual machines of the request must exist. */
export function* ratingsInSlices(world: ReadWorld, request: RatingRequest): Sliced<Ratings> {
  const context = placementContextOf(world, request.goal);
  if ('planned' in request) return yield* rated(context, [plannedMover(request.planned)]);
  const { vms, among = 'cluster' } = request;
  // A virtual machine of ESX has no nodes to choose from.
  if (among === 'datacenter' || vms.some((id) => world.vms[id].esx))
    return yield* rated(
      context,
      vms.map((id) => moverOf(context, id)),
    );
  const together = new Set(
    vms.flatMap((id) => (world.vms[id].group === null ? [] : vmsMovingWith(world, id))),
  );
  const movers = [...together].map((id) => moverOf(context, id));
  const clusters = new Set(movers.map(({ cluster }) => cluster));
  const nodes = Object.values(world.hosts).filter(({ cluster }) => clusters.has(cluster));
  const by = (way: 'quick' | 'live') => (vms.length > 1 ? spread(context, vms, way) : []);
  return { ...(yield* rated(context, movers, nodes)), spread: { quick: by('quick'), live: by('live') } };
}

export const ratings = (world: ReadWorld, request: RatingRequest): Ratings =>
  runToCompletion(ratingsInSlices(world, request));
