/** Compares the end of a run with what the learner took over: what was harmed, and which faults are still there. */
import { isServing } from '../../domain/machines/vm-status.ts';
import type { ActiveFault } from '../../domain/records/management.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { shownState } from '../../engine/cluster/membership/component.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatMB, formatQuantity } from '../../format/format.ts';
import type { Tally } from '../conditions/tally.ts';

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

/** The size of a LUN that was filled. Extending it is a repair, although the files stay. */
const roomFor = (world: World, { fault }: ActiveFault): number =>
  fault.kind === 'lunFill' ? (world.luns[fault.lun]?.sizeMB ?? 0) : 0;

export const handoverOf = (world: World) => ({
  vms: Object.values(world.vms)
    .filter(({ testOf }) => !testOf)
    .map(stockOf),
  nodes: nodesIn(world)
    .filter(({ isMember }) => isMember)
    .map(({ name }) => name),
  faults: new Map(Object.values(world.faults).map((one) => [one.id, roomFor(world, one)])),
});

export type Handover = ReturnType<typeof handoverOf>;
type Ended = { world: World; tally: Tally; handover: Handover };

/** `id` is the same in two runs that do the same kind of harm to the same object. */
type Harm = { id: string; text: string };

const harmsTo = (name: string, found: Record<string, string | false>): Harm[] =>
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

export const harmsIn = (run: Ended): Harm[] => [
  ...run.handover.vms.flatMap((vm) => ofMachine(run, vm)),
  ...ofNodes(run),
];

/** Faults that come after the takeover test the learner's work, and are not the cause. */
export const causesLeftIn = ({ world, handover }: Ended): ActiveFault[] =>
  Object.values(world.faults).filter((one) => handover.faults.get(one.id) === roomFor(world, one));
