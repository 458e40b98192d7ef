/** Runs two histories, or one with and without a change, and finds what differs. */
import type { Change } from '../domain/replay/changes.ts';
import type {
  ApplicationDifference,
  Comparison,
  Difference,
  MeasuredDowntime,
  NotApplicable,
  VmOutcome,
  Pair,
  SideResult,
} from '../domain/replay/comparison.ts';
import { DEGRADED_ABOVE } from '../domain/load/contention.ts';
import type { SimMs } from '../domain/units.ts';
import { isServing, vmHost, vmStatus } from '../domain/machines/vm-status.ts';
import { frozenIn } from '../engine/checks/stalls.ts';
import { memoryState } from '../engine/hyperv/memory.ts';
import { contentionIn } from '../engine/load/contention.ts';
import { nameIn } from '../engine/checks/names.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { moneyIn } from '../engine/business/figures/figures.ts';
import { widestGapAt } from './widest-gap.ts';
import { comparedFiguresOf, measuredRun, type MeasuredRun } from './measured-run.ts';
import { comparisonVerdictOf } from './verdict.ts';
import { replayPlansOf, type History } from './history.ts';
import { runAsPart, Replay, type ReplayRun, type InterruptibleWork } from './replay.ts';

/** The outcome of a virtual machine that was deleted, or created only on the other side. */
const ABSENT: VmOutcome = {
  host: null,
  status: 'Does not exist',
  isAvailable: false,
  downtimeMs: 0,
  memoryMB: 0,
  memoryLosses: 0,
};

/** Keyed by name, because ids may differ between the sides. */
const outcomesOf = ({ world, outages }: ReplayRun): Map<string, VmOutcome> => {
  const outcomes = new Map<string, VmOutcome>();
  const slowdownOf = contentionIn(world).at(world.now);
  const frozen = frozenIn(world);
  for (const vm of Object.values(world.vms)) {
    const isAvailable = isServing(vm) && !frozen.has(vm.id);
    const { factor } = slowdownOf(vm.id);
    const host = vmHost(vm.phase);
    outcomes.set(vm.name, {
      host: host && world.hosts[host].name,
      status: vmStatus(vm.phase),
      isAvailable,
      ...(frozen.has(vm.id) && { isFrozen: true }),
      downtimeMs: 0,
      memoryMB: memoryState(world, vm.id).assignedMB,
      memoryLosses: 0,
      ...(isAvailable && factor > DEGRADED_ABOVE && { slowdown: Math.round(factor) }),
    });
  }
  const nameOf = nameIn(world);
  for (const { vm, from, to, memory } of outages) {
    const outcome = outcomes.get(nameOf(vm)) ?? { ...ABSENT };
    outcomes.set(nameOf(vm), outcome);
    outcome.downtimeMs += (to ?? world.now) - from;
    if (to === null) outcome.isStillDown = true;
    if (memory === 'lost') outcome.memoryLosses += 1;
  }
  return outcomes;
};

const gapOf = ({ left, right }: Pair<VmOutcome | MeasuredDowntime>): SimMs => {
  if (left.isStillDown && right.isStillDown) return 0;
  if (left.isStillDown || right.isStillDown) return Number.MAX_SAFE_INTEGER;
  return Math.abs(left.downtimeMs - right.downtimeMs);
};

const applicationIn = ({ world, applications }: ReplayRun, name: string): MeasuredDowntime => {
  const own = applications.filter(({ of }) => world.guestClusters[of].name === name);
  return {
    downtimeMs: sumOf(own, ({ from, to }) => (to ?? world.now) - from),
    isStillDown: own.some(({ to }) => to === null),
  };
};

/** Compares the guest clusters that both sides have. */
const differingApplications = ({ left, right }: Pair<ReplayRun>): ApplicationDifference[] => {
  const others = Object.values(right.world.guestClusters);
  return Object.values(left.world.guestClusters)
    .filter(({ name }) => others.some((other) => other.name === name))
    .map(({ name, members }) => ({
      name,
      members: members.map(({ vm }) => nameIn(left.world)(vm)),
      left: applicationIn(left, name),
      right: applicationIn(right, name),
    }))
    .filter((it) => gapOf(it) > 0);
};

const sideBySide = (runs: Pair<ReplayRun>): Difference[] => {
  const [left, right] = [outcomesOf(runs.left), outcomesOf(runs.right)];
  return Array.from(new Set([...left.keys(), ...right.keys()]), (name) => ({
    name,
    left: left.get(name) ?? ABSENT,
    right: right.get(name) ?? ABSENT,
  }));
};

const differing = (all: readonly Difference[]): Difference[] =>
  all
    .filter(({ left, right }) => JSON.stringify(left) !== JSON.stringify(right))
    .toSorted((a, b) => gapOf(b) - gapOf(a));

const keyedOutages = ({ world, outages }: ReplayRun): [key: string, from: SimMs][] => {
  const nameOf = nameIn(world);
  return outages.map(({ vm, from, to }) => [`${nameOf(vm)} ${from} ${to}`, from]);
};

const differsFrom = ({ left, right }: Pair<ReplayRun>): SimMs | null => {
  const unmatched = new Map(keyedOutages(left));
  for (const [key, from] of keyedOutages(right)) if (!unmatched.delete(key)) unmatched.set(key, from);
  return unmatched.size === 0 ? null : [...unmatched.values()].reduce((a, b) => Math.min(a, b));
};

const resultOf = (run: ReplayRun, endsAt: SimMs): Omit<SideResult, 'bar' | 'cost'> => {
  const stillDown = new Set(run.outages.flatMap(({ vm, to }) => (to === null ? vm : [])));
  const lengthOf = ({ from, to }: ReplayRun['outages'][number]) => (to ?? run.world.now) - from;
  return {
    endsAt,
    downtimeMs: sumOf(run.outages, lengthOf),
    endedMs: sumOf(run.outages, (outage) => (stillDown.has(outage.vm) ? 0 : lengthOf(outage))),
    stillDown: stillDown.size,
    refused: run.refused,
  };
};

/** Compares two runs that end at the same time. `ends` are the ends of their histories. */
export const comparisonOf = (
  runs: Pair<MeasuredRun>,
  from: SimMs,
  ends: Pair<SimMs>,
): Omit<Comparison, 'isFaithful'> => {
  const machines = sideBySide(runs);
  const { measure, left, right } = comparedFiguresOf(runs);
  const found = {
    from,
    until: runs.left.world.now,
    vms: machines.length,
    measure,
    currency: moneyIn(runs.left.world).currency,
    left: { ...resultOf(runs.left, ends.left), ...left },
    right: { ...resultOf(runs.right, ends.right), ...right },
    differences: differing(machines),
    applications: differingApplications(runs),
    differsFrom: differsFrom(runs),
  };
  return { ...found, verdict: comparisonVerdictOf(found, runs), widestGapAt: widestGapAt(found, runs) };
};

export type ComparedRuns = { comparison: Comparison; replays: Pair<Replay> };

export function* compareRuns(
  left: History,
  right: History | Change,
  until: SimMs,
): InterruptibleWork<ComparedRuns | NotApplicable> {
  const plans = replayPlansOf(left);
  const others = 'kind' in right ? plans : replayPlansOf(right);
  const plan = 'kind' in right ? plans.changed(right) : others.original;
  if ('reason' in plan) return plan;
  const replays = { left: new Replay(plans.original), right: new Replay(plan) };
  const runs = {
    left: yield* runAsPart(measuredRun(replays.left, { from: 0, until }), 0, 2),
    right: yield* runAsPart(measuredRun(replays.right, { from: 0, until }), 1, 2),
  };
  const comparison: Comparison = {
    ...comparisonOf(runs, 0, { left: left.at, right: 'kind' in right ? left.at : right.at }),
    isFaithful: plans.isFaithful() && others.isFaithful(),
  };
  return { comparison, replays };
}
