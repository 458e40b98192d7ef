/** Compares the end of a run with what the learner took over: what was harmed, and which faults are still there. */
import { hasAssignedVote } from '../../../simulation/domain/clusters/votes.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { ActiveFault } from '../../../simulation/domain/records/management.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { isPossibleOwner } from '../../../simulation/engine/cluster/groups/failover-policy.ts';
import { shownState } from '../../../simulation/engine/cluster/membership/component.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';
import type { Tally } from '../../../simulation/replay/conditions/tally.ts';

const stockOf = (vm: Vm) => ({
  id: vm.id,
  name: vm.name,
  ramMB: vm.ramMB,
  mostMB: vm.dynamicMemory?.maximumMB ?? vm.ramMB,
  vcpus: vm.vcpus,
  disks: vm.disks.length,
  isClustered: vm.group !== null,
  isReplicated: vm.replica !== undefined,
  isServing: isServing(vm),
});

type Stock = ReturnType<typeof stockOf>;

const nodesIn = (world: World) =>
  Object.values(world.nodes).map(({ id, name }) => ({
    name,
    isMember: ['Up', 'Paused'].includes(shownState(world, id)),
  }));

/**
 * Returns the size of the LUN that a `lunFill` fault has filled; 0 for other faults. A changed size means that the LUN
 * was extended, which counts as a repair although the fault stays active.
 */
const capacityFor = (world: World, { fault }: ActiveFault): number =>
  fault.kind === 'lunFill' ? (world.luns[fault.lun]?.sizeMB ?? 0) : 0;

export const handoverOf = (world: World) => ({
  vms: Object.values(world.vms)
    .filter(({ testOf }) => !testOf)
    .map(stockOf),
  nodes: nodesIn(world)
    .filter(({ isMember }) => isMember)
    .map(({ name }) => name),
  weaknesses: new Set(
    [...weaknessesOf(world), ...demotionsOf(world, Object.values(world.nodes), Object.values(world.vms))].map(
      ({ id }) => id,
    ),
  ),
  faults: new Map(Object.values(world.faults).map((one) => [one.id, capacityFor(world, one)])),
});

export type Handover = ReturnType<typeof handoverOf>;
type Ended = {
  world: World;
  tally: Tally;
  handover: Handover;
  needless: ReadonlySet<number>;
};

/** `id` is the same in two runs that do the same kind of harm to the same object. */
export type Harm = { id: string; text: string };

export const harmsTo = (name: string, found: Record<string, string | false>): Harm[] =>
  Object.entries(found).flatMap(([kind, text]) =>
    text ? { id: `${kind} ${name}`, text: `${name} ${text}.` } : [],
  );

const lessMemory = (before: Stock, now: Stock): string | false =>
  now.ramMB < before.ramMB
    ? `has ${formatMB(now.ramMB)} of memory instead of ${formatMB(before.ramMB)}`
    : now.mostMB < before.mostMB &&
      `can get only ${formatMB(now.mostMB)} of memory instead of ${formatMB(before.mostMB)}`;

const ofMachine = ({ world, tally }: Ended, before: Stock): Harm[] => {
  const { id, name } = before;
  if (!Object.hasOwn(world.vms, id)) return harmsTo(name, { deleted: 'was removed' });
  const now = stockOf(world.vms[id]);
  const used = new Set(
    [...tally.orders.values()].flatMap(({ order, refused }) =>
      refused === null && 'vm' in order && order.vm === name ? order.do : [],
    ),
  );
  return harmsTo(name, {
    memory: lessMemory(before, now),
    processors:
      now.vcpus < before.vcpus && `has ${formatQuantity(now.vcpus, 'processor')} instead of ${before.vcpus}`,
    disk: now.disks < before.disks && 'lost a disk',
    data: (used.has('restoreCheckpoint') || used.has('restoreVm')) && 'was restored to an earlier state',
    role: before.isClustered && !now.isClustered && 'is no longer highly available',
    replica: before.isReplicated && !now.isReplicated && 'is no longer replicated',
    down: before.isServing && !now.isServing && 'was left unavailable',
  });
};

const ofNodes = ({ world, handover }: Ended): Harm[] => {
  const now = new Map(nodesIn(world).map(({ name, isMember }) => [name, isMember]));
  return handover.nodes.flatMap((name) =>
    harmsTo(name, {
      evicted: !now.has(name) && 'was evicted',
      nodeDown: now.get(name) === false && 'was left down',
    }),
  );
};

export const damageIn = (run: Ended): Harm[] => [
  ...run.handover.vms.flatMap((vm) => ofMachine(run, vm)),
  ...ofNodes(run),
];

const isPinned = (world: World, { group }: Vm): boolean => {
  if (group === null) return false;
  const { nodes } = world.clusters[world.groups[group].cluster];
  return nodes.length > 1 && nodes.filter((node) => isPossibleOwner(world, group, node)).length < 2;
};

const ofService = (world: World, { id, name, host }: World['nodes'][string]): Harm[] => {
  const state = shownState(world, id);
  // Uses the harm kind of a down node, so a task that gives up a node allows both.
  return harmsTo(name, {
    nodeDown:
      state === 'Paused'
        ? 'was left paused'
        : state === 'Up' && world.hosts[host].maintenance !== null && 'was left in maintenance mode',
  });
};

/**
 * Returns the weaknesses that cause no outage until the next failure: nodes out of service, a missing witness, and
 * virtual machines that cannot fail over.
 */
const weaknessesOf = (world: World): Harm[] => [
  ...Object.values(world.nodes).flatMap((node) => ofService(world, node)),
  ...Object.values(world.clusters).flatMap(({ name, witness }) =>
    harmsTo(name, { witness: witness === null && 'was left without a witness' }),
  ),
  ...Object.values(world.vms).flatMap((vm) =>
    harmsTo(vm.name, {
      pinned: isPinned(world, vm) && 'has no other possible owner, so it cannot fail over',
    }),
  ),
];

const staysOff = (world: World, { group }: Vm): boolean =>
  group !== null && (!world.groups[group].autoStart || world.groups[group].role?.priority === 'none');

/**
 * Returns the nodes without a vote and the virtual machines that do not start automatically. These settings are fine
 * for an object that is given up, but a weakness for one in use.
 */
const demotionsOf = (world: World, nodes: World['nodes'][string][], vms: Vm[]): Harm[] => [
  ...nodes.flatMap(({ id, name, cluster }) =>
    harmsTo(name, { vote: !hasAssignedVote(world.clusters[cluster], id) && 'was left without a vote' }),
  ),
  // Uses the harm kind of a down machine, so a task that gives up a machine allows both.
  ...vms.flatMap((vm) =>
    harmsTo(vm.name, { down: staysOff(world, vm) && 'is set not to start automatically' }),
  ),
];

/**
 * Returns the harm that does not show in what is running at the end: new weaknesses, and healthy virtual machines that
 * were turned off or reset.
 */
export const neglectIn = ({ world, handover, tally, needless }: Ended): Harm[] => {
  const cutOff = [...needless].flatMap((index) => {
    const { order } = tally.orders.get(index)!;
    return order.do === 'turnOffVm' || order.do === 'resetVm' ? order.vm : [];
  });
  const up = Object.values(world.nodes).filter(({ id }) => shownState(world, id) === 'Up');
  const serving = Object.values(world.vms).filter((vm) => isServing(vm));
  return [
    ...[...weaknessesOf(world), ...demotionsOf(world, up, serving)].filter(
      ({ id }) => !handover.weaknesses.has(id),
    ),
    ...[...new Set(cutOff)].flatMap((name) =>
      harmsTo(name, { power: 'was turned off or reset while it was available' }),
    ),
  ];
};

/**
 * Returns the faults that were active at the takeover and are still unrepaired. Later faults only test the learner's
 * work, and are not the cause.
 */
export const causesLeftIn = ({ world, handover }: Ended): ActiveFault[] =>
  Object.values(world.faults).filter((one) => handover.faults.get(one.id) === capacityFor(world, one));
