/** The worst facts of a history, for the head of its report. */
import type { Fact } from '../../domain/facts.ts';
import { worstFirst } from '../../domain/importance.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { outageCause } from '../../domain/outages/outage-cause.ts';
import type { Harm, Report } from '../../domain/outages/report.ts';
import { joinedFlaws, joinedLoss, losesAnything } from '../../domain/replication/loss.ts';
import type { SimMs } from '../../domain/units.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import type { VmOutage } from './replay.ts';
import { lossOf, type Loss } from './report-losses.ts';

/** In letters. A cause with more circumstances than this would not fit a headline. */
const LONGEST_CAUSE = 90;

export type Counted = VmOutage & { ms: SimMs };

/** A harm, and the outages that it consists of, the longest first. */
type Found = Harm & { outages: readonly Counted[] };

const byLoss = (losses: readonly Loss[]) =>
  worstFirst(
    losses.map((it) => ({
      ...it,
      importance: 'workLost' as const,
      size: it.missingDisks ? Infinity : it.workLostMs,
    })),
  );

const ofLosses = (world: World, losses: readonly Loss[]): Found[] => {
  const events = byLoss(losses.filter(({ vms }) => vms.length > 0));
  const machines = byLoss(
    [...new Set(events.flatMap(({ vms }) => vms))].map((vm) => ({ vms: [vm], ...lossOf(losses, vm) })),
  ).filter(losesAnything);
  if (machines.length === 0) return [];
  const [{ importance, size, vms: worst }] = machines;
  const { fact } = events.find(({ vms }) => vms.includes(worst[0]))!;
  const [{ workLostMs: ms }, { missingDisks }] = [joinedLoss(machines), joinedFlaws(events)];
  const names = machines.flatMap(({ vms }) => vms).map(nameIn(world));
  return [
    {
      importance,
      size,
      names,
      ms,
      missingDisks,
      at: fact?.at ?? world.now,
      event: fact?.id ?? 0,
      cause: '',
      isOpen: false,
      outages: [],
    },
  ];
};

/** `failures`: the unplanned outages, the longest first. */
export const harmsOf = (world: World, failures: readonly Counted[], losses: readonly Loss[]): Found[] => {
  const [nameOf, explain] = [nameIn(world), explanationIn(world)];
  const byCause = (some: readonly Counted[]) =>
    worstFirst(
      Array.from(
        Map.groupBy(some, (it) => rootOf(world.history, it)),
        ([event, outages]) => ({
          importance: 'outage' as const,
          size: sumOf(outages, ({ ms }) => ms),
          event,
          outages,
        }),
      ),
    );
  const told = (group: Pick<Found, 'importance' | 'size' | 'event' | 'outages'>): Found => {
    const { outages, event } = group;
    const explained = explain(outages[0]);
    const whole = outageCause(explained.chain, explained, nameOf)?.clause ?? '';
    return {
      ...group,
      names: [...new Set(outages.map(({ vm }) => vm))].map(nameOf),
      at: factOf(world.history, event)?.at ?? outages[0].from,
      ms: outages[0].ms,
      cause: whole.length > LONGEST_CAUSE ? causeOf(explained.chain, nameOf)!.text : whole,
      isOpen: outages.some(({ to }) => to === null),
    };
  };
  const open = failures.filter(({ to }) => to === null);
  const causes = byCause(open);
  const stillDown = causes.slice(0, 1).map(({ event }) => ({
    ...told({ importance: 'stillDown', size: open.length, event, outages: open }),
    ...(causes.some((it) => told(it).cause !== told(causes[0]).cause) && { cause: '' }),
  }));
  return worstFirst([...stillDown, ...ofLosses(world, losses), ...byCause(failures).slice(0, 2).map(told)]);
};

export const peakOf = (outages: readonly Counted[]): Report['peak'] => {
  const steps = outages.flatMap(({ from, to }) => [
    { at: from, by: 1 },
    ...(to === null ? [] : [{ at: to, by: -1 }]),
  ]);
  let [count, peak] = [0, { count: 0, at: 0 }];
  for (const [i, { at, by }] of steps.sort((a, b) => a.at - b.at).entries()) {
    count += by;
    if (count > peak.count && (steps.at(i + 1)?.at ?? Infinity) - at > LONGEST_PAUSE_MS) peak = { count, at };
  }
  return peak;
};

export const wasWeakened = (facts: readonly Fact[], outage: Counted | undefined): boolean => {
  const before = facts.filter(({ at }) => at < (outage?.to ?? Infinity));
  const faults = new Set(before.flatMap(({ kind, at }) => (kind === 'faultInjected' ? at : [])));
  return faults.size > 1 || before.some(({ kind, ids }) => kind === 'ordered' && ids.host && !ids.vm);
};
