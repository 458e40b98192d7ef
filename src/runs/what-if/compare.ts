/** Runs two histories, or one with and without a change, and finds what differs. */
import type { Change } from '../../domain/changes.ts';
import type {
  Comparison,
  Difference,
  NotApplicable,
  Outcome,
  Pair,
  SideResult,
} from '../../domain/comparison.ts';
import type { SimMs } from '../../domain/units.ts';
import { isServing, vmHost, vmStatus } from '../../domain/vm-status.ts';
import { memoryState } from '../../engine/hyperv/memory.ts';
import { plansOf, type History } from './history.ts';
import { part, Replay, type Run, type VmOutage, type Work } from './replay.ts';

const outcomesOf = ({ world, outages }: Run): Map<string, Outcome> => {
  const outcomes = new Map<string, Outcome>();
  for (const vm of Object.values(world.vms)) {
    const host = vmHost(vm.phase);
    outcomes.set(vm.name, {
      host: host && world.hosts[host].name,
      status: vmStatus(vm.phase),
      isAvailable: isServing(vm),
      downtimeMs: 0,
      memoryMB: memoryState(world, vm.id).assignedMB,
      memoryLosses: 0,
    });
  }
  for (const { vm, from, to, memory } of outages) {
    const outcome = outcomes.get(world.vms[vm].name)!;
    outcome.downtimeMs += (to ?? world.now) - from;
    if (memory === 'lost') outcome.memoryLosses += 1;
  }
  return outcomes;
};

const gapOf = ({ left, right }: Difference): SimMs => Math.abs(left.downtimeMs - right.downtimeMs);

const differencesOf = (runs: Pair<Run>): Difference[] => {
  const others = outcomesOf(runs.right);
  return [...outcomesOf(runs.left)]
    .map(([name, left]) => ({ name, left, right: others.get(name)! }))
    .filter(({ left, right }) => JSON.stringify(left) !== JSON.stringify(right))
    .toSorted((a, b) => gapOf(b) - gapOf(a));
};

const outageKey = ({ vm, from, to }: VmOutage): string => `${vm} ${from} ${to}`;

const differsFrom = ({ left, right }: Pair<Run>): SimMs | null => {
  const unmatched = new Map(left.outages.map((outage) => [outageKey(outage), outage.from]));
  for (const outage of right.outages)
    if (!unmatched.delete(outageKey(outage))) unmatched.set(outageKey(outage), outage.from);
  return unmatched.size === 0 ? null : [...unmatched.values()].reduce((a, b) => Math.min(a, b));
};

const PARTS = 400;

const downOf = ({ world, outages }: Run): number[] => {
  const down = Array.from({ length: PARTS }, () => 0);
  const partMs = Math.max(1, world.now) / PARTS;
  // A virtual machine counts once in a part, however many outages it has there.
  const countedUntil = new Map<string, number>();
  for (const { vm, from, to } of outages) {
    const end = Math.min(PARTS, Math.ceil((to ?? world.now) / partMs));
    for (let i = Math.max(Math.floor(from / partMs), countedUntil.get(vm) ?? 0); i < end; i += 1)
      down[i] += 1;
    countedUntil.set(vm, end);
  }
  return down;
};

const resultOf = (run: Run, { at }: History): SideResult => ({
  endsAt: at,
  downtimeMs: run.outages.reduce((sum, { from, to }) => sum + (to ?? run.world.now) - from, 0),
  stillDown: run.outages.filter(({ to }) => to === null).length,
  down: downOf(run),
  refused: run.refused,
});

export type Compared = { comparison: Comparison; replays: Pair<Replay> };

export function* compare(
  left: History,
  right: History | Change,
  until: SimMs,
): Work<Compared | NotApplicable> {
  const plans = plansOf(left);
  const others = 'kind' in right ? plans : plansOf(right);
  const plan = 'kind' in right ? plans.changed(right) : others.original;
  if ('reason' in plan) return plan;
  const replays = { left: new Replay(plans.original), right: new Replay(plan) };
  const runs = {
    left: yield* part(replays.left.run(until, { checkpoints: true }), 0, 2),
    right: yield* part(replays.right.run(until, { checkpoints: true }), 1, 2),
  };
  const comparison: Comparison = {
    until,
    vms: left.scenario.vms.length,
    left: resultOf(runs.left, left),
    right: resultOf(runs.right, 'kind' in right ? left : right),
    differences: differencesOf(runs),
    differsFrom: differsFrom(runs),
    isFaithful: plans.isFaithful() && others.isFaithful(),
  };
  return { comparison, replays };
}
