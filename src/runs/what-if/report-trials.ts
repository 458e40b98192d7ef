/** Finds what an event did to some outages, by playing their history without it. */
import { Replay, type VmOutage } from './replay.ts';
import type { History, Taken } from './history.ts';
import type { Period } from '../../domain/outages/report.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Fact } from '../../domain/facts.ts';
import { atOnce } from '../../domain/slices.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { VmId } from '../../domain/ids.ts';

/** `harmed`: without the event, machines were spared, or back sooner. `helped`: they were back later. `isMajor`: most of them or the last one, or it stopped their cluster. */
export type Effect = { event: Fact; did: 'harmed' | 'helped'; vms: VmId[]; isMajor: boolean };

/** Returns the effects of those events that had one, in order. Null if that takes too much work. */
export type Trial = (outages: readonly VmOutage[], events: readonly Fact[], root: Fact) => Effect[] | null;

/** For all plays of a report, in events, instants and machines. */
const MOST_WORK = 100_000;
/** Long enough for a host and its guests to boot. */
const SEQUEL_MS = 15 * MINUTE;
/** Smaller differences also come from another order of boots. */
const NOTICED_MS = 1.5 * MINUTE;

const isFarLess = (ms: SimMs, than: SimMs): boolean => than - ms > Math.min(0.6 * than, NOTICED_MS);

/** The machines that were down for far less time in one play than in another. */
const gainOf = (vms: readonly VmId[], play: readonly SimMs[], other: readonly SimMs[]) => {
  const gainers = vms.filter((_, i) => isFarLess(play[i], other[i]));
  return {
    vms: gainers,
    isMajor: 2 * gainers.length > vms.length || isFarLess(Math.max(...play), Math.max(...other)),
  };
};

/** One command for several machines is one decision, so that its actions are left out together. Repairs come last, because one is needless once its fault is left out. */
const decisionsIn = (steps: readonly Taken[], events: readonly Fact[]) => {
  const found = events
    .toSorted((a, b) => b.id - a.id)
    .flatMap((event) => {
      const step = steps.find(({ events: [first, next] }) => first <= event.id && event.id < next);
      return step ? { event, step } : [];
    });
  const byDecision = Map.groupBy(found, ({ event, step }) =>
    event.kind === 'ordered' && !(event.ids.host && !event.ids.vm) ? `${step.at} ${step.name}` : step,
  );
  return [...byDecision.values()].sort(
    ([a], [b]) => Number(a.event.kind === 'faultHealed') - Number(b.event.kind === 'faultHealed'),
  );
};

export const periodOf = (outages: readonly VmOutage[], now: SimMs): Period => ({
  from: Math.min(...outages.map(({ from }) => from)),
  to: Math.max(...outages.map(({ to }) => to ?? now)),
});

/** `work`: that of one play. */
export const trialsOf = ({ scenario, at: now }: History, taken: readonly Taken[], work: number): Trial => {
  const plays = new Map<string, { outages: VmOutage[]; stops: SimMs[] }>();
  const played = (steps: readonly Taken[], until: SimMs) => {
    const key = `${until} ${steps.map(({ events }) => events[0]).join()}`;
    if (!plays.has(key)) {
      const { outages, world } = atOnce(new Replay({ scenario, steps }).run(until));
      plays.set(key, {
        outages,
        stops: allFacts(world.history).flatMap(({ kind, at }) => (kind === 'clusterDown' ? at : [])),
      });
    }
    return plays.get(key)!;
  };
  return (outages, events, root) => {
    const { from, to } = periodOf(outages, now);
    const until = to + SEQUEL_MS;
    const vms = [...new Set(outages.map(({ vm }) => vm))];
    const downtimes = (steps: readonly Taken[]): SimMs[] => {
      const byVm = Map.groupBy(
        played(steps, until).outages.filter((it) => it.from < to + MINUTE),
        ({ vm }) => vm,
      );
      return vms.map((vm) =>
        sumOf(byVm.get(vm) ?? [], (it) => Math.max(0, (it.to ?? until) - Math.max(from - MINUTE, it.from))),
      );
    };
    // Without their storage, machines gain nothing from a cluster that runs.
    const isStopped = (steps: readonly Taken[]) =>
      vms.length > 1 &&
      !(root.ids.array ?? root.ids.lun) &&
      played(steps, until).stops.some((at) => Math.abs(at - from) < MINUTE);
    let kept = taken.filter(({ at }) => at <= to);
    const decisions = decisionsIn(kept, events);
    if (decisions.length === 0) return [];
    if ((plays.size + decisions.length + 1) * work > MOST_WORK) return null;
    const effects: Effect[] = [];
    for (const own of decisions) {
      const rest = kept.filter((it) => own.every(({ step }) => step !== it));
      const [before, after] = [downtimes(kept), downtimes(rest)];
      const harm = isStopped(kept) && !isStopped(rest) ? { vms, isMajor: true } : gainOf(vms, after, before);
      const found = [
        { ...harm, did: 'harmed' as const },
        { ...gainOf(vms, before, after), did: 'helped' as const },
      ].filter((it) => it.vms.length > 0);
      effects.push(...own.flatMap(({ event }) => found.map((it) => ({ ...it, event }))));
      // It stays out, or neither of two events that would each have been enough would count.
      if (found.every(({ isMajor }) => !isMajor && own[0].event.id < root.id)) kept = rest;
    }
    return effects.sort((a, b) => a.event.id - b.event.id);
  };
};
