/** Runs a history again for a report. The simulation itself drops old events and outages, but a report needs them all. */
import { isNeverStarted } from '../../domain/machines/vm-status.ts';
import type { Change } from '../../domain/runs/changes.ts';
import type { Measured, Pair } from '../../domain/runs/comparison.ts';
import { stayingOf } from '../../domain/runs/staying.ts';
import type { Fact } from '../../domain/facts.ts';
import type { VmId } from '../../domain/ids.ts';
import type { MachineDowntime, Period, Report, TotalSaving, VmNames } from '../../domain/outages/report.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import { chainOf, factsSince } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { causeIn, why } from '../../engine/answers/outage-list.ts';
import { hasTurned } from '../../engine/answers/outage-origin.ts';
import { sum } from '../../format/numbers.ts';
import { plansOf, type History } from './history.ts';
import { AFTERWARDS_MS, measure } from './prove.ts';
import { Reasons } from './reasons.ts';
import { part, Replay, type Plan, type Run, type VmOutage, type Work } from './replay.ts';
import { Freezes } from './report-freezes.ts';
import { earlierIn, isNotable, isSetback, momentsOf, unpoweredAround } from './report-moments.ts';
import type { Earlier, Unpowered } from './report-moments.ts';
import { Names } from './report-names.ts';
import { warningsAtEnd } from './report-warnings.ts';

const LONGEST_EXPLAINED = 16;
/** An older cause is named, but the replay does not go back to it. */
const LONGEST_LEAD_MS = 5 * MINUTE;

type Watched = Run & {
  notable: Fact[];
  setbacks: Fact[];
  earlier: Earlier[];
  unpowered: Unpowered;
  reasons: Reasons;
  freezes: Freezes;
};

function* runWithEvents(plan: Plan, { from, to }: Period, today: VmNames): Work<Watched> {
  let earlier: Earlier[] = [];
  const look = { at: from, take: ({ world }: Engine) => void (earlier = earlierIn(world)) };
  const replay = new Replay({ ...plan, steps: [look, ...plan.steps].toSorted((a, b) => a.at - b.at) });
  const { world } = replay;
  const reasons = new Reasons(replay, { from, to });
  const [names, freezes] = [new Names(world, today), new Freezes(world)];
  const work = reasons.run();
  const [notable, setbacks]: Fact[][] = [[], []];
  const unpowered: Unpowered = new Map();
  for (;;) {
    const first = world.nextFact;
    const next = work.next();
    if (next.done) {
      reasons.rename(names.apply(notable));
      return { ...next.value, notable, setbacks, earlier, unpowered, reasons, freezes };
    }
    const facts = factsSince(world.history, first);
    names.follow(facts);
    // A freeze can be older than the cause.
    if (world.now >= from - 3 * LONGEST_LEAD_MS) freezes.follow(facts);
    notable.push(...facts.filter(isNotable));
    setbacks.push(...facts.filter((fact) => isSetback(fact) && fact.at >= from));
    // Several repairs can share an instant, and only its end counts.
    for (const fact of notable.slice(notable.findLastIndex(({ at }) => at < world.now) + 1))
      unpowered.set(fact.id, unpoweredAround(fact, world));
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

/** The longest downtime first. */
const machinesOf = ({ world, reasons, setbacks }: Watched, outages: readonly Counted[], period: Period) => {
  const causeOf = causeIn(world);
  // A fault that came first did not spoil a plan, even if it took effect later.
  const isSpoiled = (outage: Counted) =>
    hasTurned(world, outage) && chainOf(world.history, outage.because)[0].at >= outage.from;
  const hadSetback = new Set(setbacks.map(({ ids }) => ids.vm));
  const causeText = (outage: Counted) =>
    (isSpoiled(outage) ? 'Planned downtime became a failure. ' : '') +
    (causeOf(outage) || 'The cause is no longer stored');
  const wholeMs = ({ from, to }: Counted) => (to ?? period.to) - from;
  const byVm = new Map<VmId, Counted[]>(outages.map(({ vm }) => [vm, []]));
  for (const outage of outages) byVm.get(outage.vm)!.push(outage);
  return Array.from(byVm, ([vm, own]): MachineDowntime => {
    const inOrder = own.toSorted((a, b) => a.from - b.from);
    const isStopping = Object.hasOwn(world.vms, vm) && world.vms[vm].phase.kind === 'stopping';
    return {
      vm,
      name: nameIn(world)(vm),
      firstDownAt: Math.max(inOrder[0].from, period.from),
      ...(inOrder[0].from < period.from && { wasDown: true }),
      lastBackAt: inOrder.at(-1)!.to,
      ...(inOrder.at(-1)!.deleted && { deleted: true }),
      outages: own.length,
      downtimeMs: sumOf(own),
      plannedMs: sumOf(own.filter(({ planned }) => planned)),
      lostMemory: own.some(({ memory }) => memory === 'lost'),
      ...((isStopping || own.some(({ memory }) => memory === 'shutDown')) && { wasShutDown: true }),
      ...((reasons.hadTrouble(vm) || hadSetback.has(vm)) && { hadTrouble: true }),
      causes: [...new Set(own.toSorted((a, b) => wholeMs(b) - wholeMs(a)).map(causeText))],
      lastCause: causeText(inOrder.at(-1)!),
      reason: reasons.textOf(vm),
    };
  }).toSorted((a, b) => b.downtimeMs - a.downtimeMs);
};

const isSameFault = ({ data: a }: Fact, { data: b }: Fact): boolean =>
  a?.kind === b?.kind && a?.subject === b?.subject;

/** Of the events before `start`: the repair of each first cause, the fault of each later repair, and what was done to a machine during its outage. */
const notableFrom = (
  start: SimMs,
  all: readonly Fact[],
  roots: readonly Fact[],
  outages: readonly Counted[],
) => {
  const repairOf = (fault: Fact) =>
    all.find((it) => it.id > fault.id && it.kind === 'faultHealed' && isSameFault(it, fault));
  const repairs = new Set(Array.from(new Set(roots), repairOf));
  const faultOf = (repair: Fact) =>
    all.findLast((it) => it.id < repair.id && it.kind === 'faultInjected' && isSameFault(it, repair));
  const repaired = new Set(all.filter(({ kind, at }) => kind === 'faultHealed' && at >= start).map(faultOf));
  const older = outages.filter(({ from }) => from < start);
  return all.filter(
    (it) =>
      it.at >= start ||
      repairs.has(it) ||
      repaired.has(it) ||
      older.some(({ vm, from }) => vm === it.ids.vm && from < it.at),
  );
};

export function* report(history: History, period: Period, names: VmNames = {}): Work<Report> {
  const plans = plansOf(history);
  const run = yield* runWithEvents(plans.original, period, names);
  const { world, outages, setbacks, earlier, unpowered, reasons, freezes } = run;
  const counted = countedIn(outages, period);
  const machines = machinesOf(run, counted, period);
  const roots = counted.flatMap(({ because }) => chainOf(world.history, because).slice(0, 1));
  const starts = roots.map(({ at }) => at).filter((at) => at >= period.from - LONGEST_LEAD_MS);
  const beganAt = starts.length === 0 ? period.from : starts.reduce((a, b) => Math.min(a, b));
  const start = Math.min(beganAt, period.from);
  const [notable, frozen] = [notableFrom(start, run.notable, roots, counted), freezes.after(start)];
  const { name, startsAt, seed, timing, clusters } = history.scenario;
  return {
    name,
    startsAt,
    seed,
    timing,
    clusters,
    period,
    hosts: Object.keys(world.hosts).length,
    // The machine of a test failover would seem to have survived.
    vms:
      Object.values(world.vms).filter((vm) => !(vm.testOf && isNeverStarted(vm))).length +
      machines.filter(({ vm }) => !Object.hasOwn(world.vms, vm)).length,
    machines,
    frozen,
    reasons: reasons.sharedBy(machines.map(({ vm }) => vm)),
    warnings: warningsAtEnd(world),
    ...momentsOf({ roots, notable, earlier, unpowered, setbacks, machines, outages: counted, frozen }, world),
    longest: counted.slice(0, LONGEST_EXPLAINED).flatMap((outage) => {
      const told = why(world, outage);
      return told?.outage ? { ...told, outage: told.outage, reasons: reasons.of(outage.vm) } : [];
    }),
    beganAt,
    isFaithful: plans.isFaithful(),
  };
}

/**
 * By name, because ids may differ with a change. A long job, such as an update, may be moving a virtual machine when the
 * run ends. That one does not stay down.
 */
const outagesByName = ({ world, outages }: Run, periodEnd: SimMs): Map<string, VmOutage[]> => {
  const nameOf = nameIn(world);
  const isPassing = ({ to, planned, from }: VmOutage) => to === null && planned && from > periodEnd;
  const all = outages.map((outage) => (isPassing(outage) ? { ...outage, to: world.now } : outage));
  return Map.groupBy(all, ({ vm }) => nameOf(vm));
};

/** Such a machine comes back if it happens to be on a host that fails later, which is no merit of a change. */
const staysHung = ({ world }: Run, { to, because }: VmOutage): boolean =>
  to === null &&
  ['appCrash', 'guestHang'].includes(String(chainOf(world.history, because).at(0)?.data?.kind));

const both = ({ left, right }: Pair<VmOutage[]>, period: { from: SimMs; until: SimMs }): Pair<Measured> => ({
  left: measure(left, period),
  right: measure(right, period),
});

const savedMs = ({ left, right }: Pair<Measured>): SimMs => left.downtimeMs - right.downtimeMs;

const benefitsOf = (saving: TotalSaving): number[] => {
  const { saved, lost } = saving.staying;
  return [saved.length - lost.length, savedMs(saving) - sum(saved), savedMs(saving.continued)];
};

/** A machine that does not stay down counts for more than any time that is saved. */
const byBenefit = (a: TotalSaving, b: TotalSaving): number => {
  const [ofA, ofB] = [benefitsOf(a), benefitsOf(b)];
  return ofB.map((benefit, i) => benefit - ofA[i]).find((gap) => gap !== 0) ?? 0;
};

/**
 * Measures what each change that applies would have saved of the downtime in the period, the best first. Downtime that a
 * change adds between `beganAt` and the period, or soon after it, counts against the change: it was moved, not saved.
 */
export function* savings(
  history: History,
  { from, to, beganAt }: Period & Pick<Report, 'beganAt'>,
  changes: readonly Change[],
): Work<TotalSaving[]> {
  const plans = plansOf(history);
  const whole = { from: Math.min(from, beganAt), until: to + AFTERWARDS_MS };
  const shown = { from, until: to };
  const outside = [
    { ...whole, until: from },
    { ...whole, from: to },
  ];
  const run = (plan: Plan, place: number) => {
    const replay = new Replay({ ...plan, steps: plan.steps.filter(({ at }) => at <= to) });
    return part(replay.run(whole.until), place, changes.length + 1);
  };
  const losesMemory = (outages: readonly VmOutage[]) =>
    outages.some((it) => it.memory === 'lost' && (it.to ?? Infinity) > from);
  const unchanged = yield* run(plans.original, 0);
  const original = outagesByName(unchanged, to);
  const found: TotalSaving[] = [];
  for (const [place, change] of changes.entries()) {
    const plan = plans.changed(change);
    if ('reason' in plan) continue;
    const changed = yield* run(plan, place + 1);
    const others = outagesByName(changed, to);
    const machines = Array.from(new Set([...original.keys(), ...others.keys()]), (name) => {
      const left = original.get(name) ?? [];
      const isChance = change.kind !== 'heartbeatMonitoring' && left.some((it) => staysHung(unchanged, it));
      return { left, right: isChance ? left : (others.get(name) ?? []) };
    });
    const back = machines.filter(({ left, right }) => [...left, ...right].every((it) => it.to !== null));
    const ofBack = { left: back.flatMap(({ left }) => left), right: back.flatMap(({ right }) => right) };
    const saving = both(ofBack, shown);
    for (const { left, right } of outside.map((period) => both(ofBack, period)))
      saving.right.downtimeMs += Math.max(0, right.downtimeMs - left.downtimeMs);
    const losing = machines.filter(({ left, right }) => losesMemory(right) && !losesMemory(left));
    const savedOf = (some: typeof machines) => stayingOf(some.map((it) => both(it, whole))).saved.length;
    // A machine that the report does not list loses its memory in another incident, or by the chance of its placement.
    const listed = losing.filter(({ left }) => measure(left, shown).downtimeMs > 0);
    found.push({
      change,
      ...saving,
      continued: both(ofBack, whole),
      staying: stayingOf(machines.map((machine) => both(machine, whole))),
      differsBefore: machines.some((machine) => savedMs(both(machine, { from: 0, until: from })) !== 0),
      summed: back.filter((machine) => measure(machine.left, whole).downtimeMs > 0).length,
      memoryLosses: { saved: savedOf(losing), others: listed.length - savedOf(listed) },
      refused: changed.refused.length,
    });
  }
  return found.toSorted(byBenefit);
}
