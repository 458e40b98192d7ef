/** Runs a history again for a report. The simulation itself drops old events and outages, but a report needs them all. */
import type { Change } from '../../domain/changes.ts';
import type { Fact } from '../../domain/facts.ts';
import type { VmId } from '../../domain/ids.ts';
import type { MachineDowntime, Period, Report, TotalSaving } from '../../domain/report.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { chainOf, factsSince } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/names.ts';
import { causeIn, why } from '../../engine/outage-list.ts';
import { plansOf, type History } from './history.ts';
import { AFTERWARDS_MS, measure } from './prove.ts';
import { part, Replay, type Plan, type Run, type VmOutage, type Work } from './replay.ts';
import { isNotable, momentsOf } from './report-moments.ts';

const LONGEST_EXPLAINED = 16;
/** An older cause is named, but the replay does not go back to it. */
const LONGEST_LEAD_MS = 5 * MINUTE;

function* runWithEvents(plan: Plan, { from, to }: Period): Work<Run & { notable: Fact[] }> {
  const replay = new Replay(plan);
  const { world } = replay;
  const work = replay.run(to);
  const notable: Fact[] = [];
  for (;;) {
    const first = world.nextFact;
    const next = work.next();
    if (next.done) return { ...next.value, notable };
    if (world.now >= from) notable.push(...factsSince(world.history, first).filter(isNotable));
    yield next.value;
  }
}

type Counted = VmOutage & { ms: SimMs };

/** The longest first. */
const countedIn = (outages: readonly VmOutage[], { from, to }: Period): Counted[] =>
  outages
    .map((outage) => ({ ...outage, ms: (outage.to ?? to) - Math.max(outage.from, from) }))
    .filter((outage) => outage.ms > 0 || outage.to === null)
    .toSorted((a, b) => b.ms - a.ms);

const sumOf = (outages: readonly Counted[]): SimMs => outages.reduce((sum, { ms }) => sum + ms, 0);

const machinesOf = (world: World, outages: readonly Counted[], period: Period): MachineDowntime[] => {
  const causeOf = causeIn(world);
  const byVm = new Map<VmId, Counted[]>(outages.map(({ vm }) => [vm, []]));
  for (const outage of outages) byVm.get(outage.vm)!.push(outage);
  return Array.from(byVm, ([vm, own]): MachineDowntime => {
    const inOrder = own.toSorted((a, b) => a.from - b.from);
    return {
      name: world.vms[vm].name,
      firstDownAt: Math.max(inOrder[0].from, period.from),
      lastBackAt: inOrder.at(-1)!.to,
      outages: own.length,
      downtimeMs: sumOf(own),
      plannedMs: sumOf(own.filter(({ planned }) => planned)),
      lostMemory: own.some(({ memory }) => memory === 'lost'),
      causes: [...new Set(own.map((outage) => causeOf(outage) || 'The cause is no longer stored'))],
    };
  }).toSorted((a, b) => b.downtimeMs - a.downtimeMs);
};

export function* report(history: History, period: Period): Work<Report> {
  const plans = plansOf(history);
  const { world, outages, notable } = yield* runWithEvents(plans.original, period);
  const counted = countedIn(outages, period);
  const machines = machinesOf(world, counted, period);
  const roots = counted.flatMap(({ because }) => chainOf(world.history, because).slice(0, 1));
  const starts = roots.map(({ at }) => at).filter((at) => at >= period.from - LONGEST_LEAD_MS);
  const { name, startsAt, seed, timing, clusters, hosts, vms } = history.scenario;
  return {
    name,
    startsAt,
    seed,
    timing,
    clusters,
    period,
    hosts: hosts.length,
    vms: vms.length,
    machines,
    ...momentsOf({ roots, notable, machines }, nameIn(world)),
    longest: counted.slice(0, LONGEST_EXPLAINED).flatMap((outage) => {
      const told = why(world, outage);
      return told ? { ...told, outage } : [];
    }),
    beganAt: starts.length === 0 ? period.from : starts.reduce((a, b) => Math.min(a, b)),
    isFaithful: plans.isFaithful(),
  };
}

/**
 * Measures what each change that applies would have saved, the best first. The runs continue after the period without new
 * actions, or an outage that a change makes longer or later would count as saved.
 */
export function* savings(
  history: History,
  { from, to }: Period,
  changes: readonly Change[],
): Work<TotalSaving[]> {
  const plans = plansOf(history);
  const counted = { from, until: to + AFTERWARDS_MS };
  const run = (plan: Plan, place: number) => {
    const replay = new Replay({ ...plan, steps: plan.steps.filter(({ at }) => at <= to) });
    return part(replay.run(counted.until), place, changes.length + 1);
  };
  const left = measure((yield* run(plans.original, 0)).outages, counted);
  const found: TotalSaving[] = [];
  for (const [place, change] of changes.entries()) {
    const plan = plans.changed(change);
    if ('reason' in plan) continue;
    const { outages, refused } = yield* run(plan, place + 1);
    found.push({ change, ...counted, left, right: measure(outages, counted), refused: refused.length });
  }
  return found.toSorted((a, b) => a.right.downtimeMs - b.right.downtimeMs);
}
