/** Compares the head, the timeline and the rows of a report with the events of a run of its own. */
import type { Fact, FactName } from '../../../domain/facts.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Report } from '../../../domain/outages/report.ts';
import { SECOND, type SimMs, MINUTE } from '../../../domain/units.ts';
import { nameIn } from '../../../engine/checks/names.ts';
import { createEngine, type Engine } from '../../../engine/engine.ts';
import { factsSince, chainOf } from '../../../engine/kernel/history.ts';
import { shownSum } from '../../../engine/kernel/shown-sum.ts';
import type { Dice } from '../../../engine/testing/dice.ts';
import type { History } from '../../../engine/testing/random-history.ts';
import { clamp, sumOf } from '../../../format/numbers.ts';
import { report } from '../../../runs/what-if/report.ts';
import { finished } from '../../../runs/what-if/testing/histories.ts';
import { outagesInFacts } from '../../../runs/what-if/testing/trace-downtime.ts';
import { answer } from '../../../engine/answers/queries.ts';
import { reportText, type ReportText } from '../../../features/report/report-text.ts';
import { formatDuration, formatElapsed } from '../../../format/format.ts';
import { joined } from '../../../features/report/harm-text.ts';

const watched = ({ scenario, journal }: History, to: SimMs) => {
  const engine = createEngine(scenario);
  const { world } = engine;
  const facts: Fact[] = [];
  const actions = journal.filter(({ at }) => at <= to);
  for (let first = world.nextFact, isLast = false; !isLast; first = world.nextFact) {
    engine.runUntil(Math.min(to, engine.nextAt() ?? to, actions.at(0)?.at ?? to));
    for (; actions.at(0)?.at === world.now; actions.shift()) engine.order(actions[0].name, actions[0].args);
    facts.push(...factsSince(world.history, first));
    isLast = world.now === to;
  }
  const rows = outagesInFacts(scenario, facts)
    .map(({ id, outages }) => ({ id, gaps: outages.filter((gap) => gap.to !== gap.from) }))
    .filter(({ gaps }) => gaps.length > 0);
  return { world, facts, rows };
};

type Case = ReturnType<typeof watched> & {
  told: Report;
  text: ReportText;
  history: History;
  nameOf: (id: VmId) => string;
};

const differs = (kind: string, told: unknown, expected: unknown): string[] => {
  const [is, should] = [JSON.stringify(told), JSON.stringify(expected)];
  return is === should ? [] : [`${kind}: the report has ${is} instead of ${should}`];
};

const ofMachines = ({ told, rows, nameOf }: Case): string[] => [
  ...differs('machine in the report', told.machines.length, rows.length),
  ...rows.flatMap(({ id, gaps }) => {
    const row = told.machines.find(({ vm }) => vm === id);
    // The events of one instant cannot tell whether a machine was available between them.
    const touching = gaps.filter((gap, i) => i > 0 && gap.from === gaps[i - 1].to).length;
    return differs(
      'machine in the report',
      [row?.name, row?.firstDownAt, row?.lastBackAt, row?.outages, row?.downtimeMs],
      [
        nameOf(id),
        gaps[0].from,
        gaps.at(-1)!.to,
        clamp(row?.outages ?? 0, gaps.length - touching, gaps.length),
        sumOf(gaps, (gap) => (gap.to ?? told.to) - gap.from),
      ],
    );
  }),
];

/** A machine that has never been available has no outage. */
const ofPresent = ({ told, history, nameOf }: Case): string[] =>
  Object.values(history.engine.world.vms).flatMap((vm) =>
    differs(
      'machine in the report',
      [vm.name, told.machines.some(({ name, lastBackAt }) => name === nameOf(vm.id) && lastBackAt === null)],
      [vm.name, !isServing(vm) && (vm.outage !== null || vm.pastOutages.length > 0)],
    ),
  );

/** The first figure is the longest gap in the events. Gaps that touch can be one outage, and a short pause need not be told. */
const ofWorstOutage = ({ told, text, rows }: Case): string[] => {
  let [least, most] = [0, 0];
  for (const { gaps } of rows) {
    let start = 0;
    for (const [i, { from, to }] of gaps.entries()) {
      if (from !== gaps[i - 1]?.to) start = from;
      least = Math.max(least, (to ?? told.to) - from);
      most = Math.max(most, (to ?? told.to) - start);
    }
  }
  if (least <= 2 * SECOND) return [];
  const { ms = 0, isOpen = false } = told.longestOutage ?? {};
  const [{ value, caption }] = text.figures;
  const worst = (isOpen ? formatElapsed : formatDuration)(clamp(ms, least, most));
  // Beside a larger failure, planned downtime is in the caption.
  return told.longestOutage?.planned && caption.endsWith(worst) ? [] : differs('worst outage', value, worst);
};

/** These discard work without saying how much, so the worst loss can be larger than any that an event has. */
const DISCARDS = new Set<FactName>(['checkpointRestored', 'twoTruthsEnded', 'replicaFailoverChanged']);

/** A machine has lost at least its largest loss, and at most all of them and the time for which its former primary ran. */
const ofWorstLoss = ({ told, text, facts }: Case): string[] => {
  const isUndone = ({ id, kind, ids }: Fact) => {
    if (kind !== 'replicaFailedOver') return false;
    const next = facts.find(
      (it) =>
        it.id > id &&
        it.ids.vm === ids.vm &&
        (it.kind === kind || it.kind === 'replicaPrepared' || it.data?.what === 'canceled'),
    );
    return next?.kind === kind
      ? facts.some((it) => it.id === next.cause && it.kind === 'replicaChanged')
      : next?.kind === 'replicaFailoverChanged';
  };
  const lostMs = (it: Fact) => (isUndone(it) ? 0 : Number(it.data?.workLostMs ?? 0));
  const ranMs = ({ id, kind, ids, at }: Fact) =>
    kind === 'formerPrimaryStopped'
      ? at -
        (facts.findLast((it) => it.id < id && it.kind === 'formerPrimaryRuns' && it.ids.vm === ids.vm)?.at ??
          0)
      : 0;
  const costly = facts.filter((it) => lostMs(it) + ranMs(it) > 0);
  const sums = costly.map(({ ids: { vm } }) =>
    sumOf(costly, (it) => ((it.ids.vm ?? vm) === vm ? lostMs(it) + ranMs(it) : 0)),
  );
  const loss = told.harms.find(({ importance }) => importance === 'workLost');
  const worst = clamp(
    loss?.ms ?? 0,
    Math.max(0, ...costly.map(lostMs)),
    facts.some(({ kind }) => DISCARDS.has(kind)) ? Infinity : Math.max(0, ...sums),
  );
  if (worst === 0 || loss?.missingDisks) return differs('worst loss of work', loss?.ms ?? 0, worst);
  const figure = formatDuration(Math.ceil(worst / SECOND) * SECOND);
  return differs(
    'worst loss of work',
    [text.figures[1].value, text.headline.includes(figure)],
    [figure, true],
  );
};

/** What is still down comes first, and the failure with the most downtime is in the head. Both have their numbers. */
const ofOrder = ({ told: { harms, chronicle, to }, world, facts }: Case): string[] => {
  const byId = new Map(facts.map((it) => [it.id, it]));
  const rootOf = (id: number): number => (byId.get(id)?.cause ? rootOf(byId.get(id)!.cause) : id);
  const open = Object.values(world.vms).flatMap(({ outage }) => (outage?.planned === false ? outage : []));
  const failures = Map.groupBy(
    [...open, ...world.outages.past.filter(({ planned }) => !planned)],
    ({ because }) => rootOf(because),
  );
  const largest = Math.max(
    0,
    ...Array.from(failures.values(), (own) => sumOf(own, (it) => (it.to ?? to) - it.from)),
  );
  return [
    ...differs(
      'still down',
      harms.at(0)?.importance === 'stillDown' ? harms[0].names.length : 0,
      open.length,
    ),
    ...differs(
      'largest failure',
      harms.find(({ importance }) => importance === 'outage')?.size ?? 0,
      largest,
    ),
    ...differs(
      'cause in the timeline',
      chronicle.marks.some(({ isCause }) => isCause),
      Boolean(harms.at(0)?.event),
    ),
  ];
};

/** Each gap but a planned pause is drawn, none begins in a time that is skipped, and a fault that is in effect is shown and told. */
const ofTimeline = ({
  told: {
    chronicle: { lanes, away, marks, stretches },
    unprotected,
  },
  rows,
  world,
}: Case): string[] => {
  const bars = lanes.flatMap((lane) => (lane.group === 'Machines' ? lane.bars : []));
  const isDrawn = (at: SimMs) =>
    [bars, stretches].every((all) => all.some(({ from, to }) => from <= at && at <= to));
  const planned = new Set(
    [
      ...world.outages.past,
      ...Object.values(world.vms).map(({ id, outage }) => ({ ...outage, vm: id })),
    ].flatMap((it) => (it.planned ? `${it.vm} ${it.from}` : [])),
  );
  const isBroken = Object.keys(world.faults).length > 0;
  return [
    ...differs(
      'outage that is not drawn',
      rows
        .flatMap(({ id, gaps }) =>
          gaps.filter(
            ({ from, to }) => !planned.has(`${id} ${from}`) || (to ?? world.now) - from > 2 * SECOND,
          ),
        )
        .filter(({ from, to }) => !isDrawn(from) || !isDrawn(to ?? world.now)),
      [],
    ),
    ...differs(
      'open fault',
      lanes.some(({ group, isOpen }) => group === 'Broken' && isOpen),
      isBroken,
    ),
    ...(isBroken && unprotected.length === 0 ? ['warning in the report: a fault is in effect'] : []),
    ...(lanes.length + away.length > 15 || marks.length > 10
      ? ['size of the timeline: it does not fit the page']
      : []),
  ];
};

/** No repair is a cause, and a wait lies within an outage. */
const ofCourse = ({ told: { delay, to }, facts, rows, world }: Case): string[] => {
  const downAt = (at: SimMs) =>
    rows.filter(({ gaps }) => gaps.some((it) => it.from <= at && at < (it.to ?? to + 1))).length;
  const repairs = new Set(facts.flatMap(({ id, kind }) => (kind === 'vmConnected' ? id : [])));
  return [
    ...(delay && downAt(delay.from) === 0 ? ['wait in the report: no machine was down'] : []),
    ...differs(
      'repair as a cause',
      world.outages.past.filter(({ because }) => repairs.has(because)),
      [],
    ),
  ];
};

/** A tangle has an outage of each of its machines, and says of none that is available that it is down. */
const ofTangles = ({ told: { tangles, to }, rows, nameOf }: Case): string[] =>
  tangles.flatMap(({ names, down, at }) => {
    const downAfter = (instant: SimMs) =>
      rows.flatMap(({ id, gaps }) => ((gaps.at(-1)!.to ?? Infinity) >= instant ? nameOf(id) : []));
    const [hit, open] = [downAfter(at), downAfter(to + 1)];
    return differs(
      'machines of a tangle',
      [names, down],
      [names.filter((it) => hit.includes(it)), down.filter((it) => open.includes(it))],
    );
  });

/** The first harm of the head has every machine that is still down after a failure, whatever its cause. */
const ofHeadline = ({ told, world, nameOf }: Case): string[] => {
  const names = joined(told).at(0)?.names ?? [];
  return differs(
    'machine that the headline omits',
    Object.values(world.vms).flatMap(({ id, outage }) =>
      outage?.planned === false && !names.includes(nameOf(id)) ? nameOf(id) : [],
    ),
    [],
  );
};

/** Only the pause of a live migration is not counted as down, and an open fault leaves something to do. */
const ofRemainder = ({ told: { down, unreachable, outlook, to }, rows, world }: Case): string[] => {
  const open = rows.flatMap(({ gaps }) => gaps.filter((it) => it.to === null));
  const least = open.filter(({ from }) => to - from > 2 * SECOND).length;
  return [
    ...differs(
      'machines that run without a link',
      unreachable,
      Object.values(world.vms).filter(
        ({ outage, phase, connected }) =>
          outage &&
          phase.kind === 'running' &&
          (phase.guest.kind === 'ready' || (phase.guest.kind === 'applicationFailed' && !connected)),
      ).length,
    ),
    ...differs('machines that are down', down, clamp(down, least, open.length)),
    ...(Object.keys(world.faults).length > 0 && !outlook ? ['task in the report: a fault is in effect'] : []),
  ];
};

/** At least as many machines as the head says had an outage that short. */
const ofEarlyReturns = ({ told, world, nameOf }: Case): string[] =>
  joined(told).flatMap(({ early, names }) => {
    if (!early) return [];
    const { size } = new Set(
      world.outages.past.flatMap(({ vm, from, to }) =>
        names.includes(nameOf(vm)) && to - from <= early.ms ? vm : [],
      ),
    );
    return differs(
      'machines that were back early',
      early.count,
      Math.min(early.count, size, names.length - 1),
    );
  });

/** A repaired witness counts as offline only until an event says otherwise. */
const ofWitness = ({ told: { pastFaults }, facts }: Case): string[] =>
  pastFaults.flatMap(({ isOffline, event, at, ms }) => {
    const cluster = facts.find(({ id }) => id === event)?.ids.cluster;
    const isBack = facts.some(
      (it) =>
        it.at > at + (ms ?? 0) &&
        it.ids.cluster === cluster &&
        ['witnessClaimed', 'witnessReady'].includes(it.kind),
    );
    return isOffline && isBack ? ['witness in the report: it has come online'] : [];
  });

/** A cluster is still stopped in the last instant of a stop that the head tells. */
const ofStops = ({ told: { stops, to: end }, history }: Case): string[] =>
  stops.flatMap(({ cluster, from, to }) => {
    const last = to === null ? end : to - 1;
    const scenario = { ...history.scenario, orders: [], randomFaults: [] };
    return last > from && watched({ ...history, scenario }, last).world.clusters[cluster]?.component
      ? ['stop in the report: the cluster was running']
      : [];
  });

/** Machines that came back automatically do so too if nothing is repaired or started during their outage. */
const ofAutomatic = ({ told, history, nameOf }: Case): string[] => {
  const harm = told.harms.at(0);
  if (!harm?.isAutomatic || history.journal.every(({ at }) => at <= harm.at)) return [];
  const scenario = { ...history.scenario, orders: [], randomFaults: [] };
  const journal = history.journal.filter(({ at }) => at <= harm.at);
  const { world } = watched({ ...history, scenario, journal }, told.to + 15 * MINUTE);
  return differs(
    'machine that needs help',
    Object.values(world.vms).flatMap(({ id, outage }) =>
      outage &&
      chainOf(world.history, outage.because).at(0)?.id === harm.event &&
      harm.names.includes(nameOf(id))
        ? id
        : [],
    ),
    [],
  );
};

/** A manual start that the lead tells was ordered, and a guest that an administrator has reset did not come back automatically. */
const ofHelp = ({ told: { harms }, history: { journal }, facts }: Case): string[] =>
  harms.flatMap(({ repair, isAutomatic, event, at, ms, names }) => {
    const root = facts.find(({ id }) => id === event);
    const isReset =
      root?.data?.kind === 'guestHang' &&
      names.length === 1 &&
      facts.some(
        (it) =>
          it.kind === 'faultHealed' &&
          it.cause === 0 &&
          it.data!.kind === 'guestHang' &&
          it.ids.vm === root.ids.vm &&
          at < it.at &&
          it.at < at + ms,
      );
    const isOrdered = journal.some((it) => it.name === 'startVm' && it.at >= (repair?.at ?? 0));
    return [
      ...(isAutomatic && isReset ? ['automatic return: the guest was reset'] : []),
      ...(repair?.isStarted && !isOrdered ? ['manual start: none was ordered'] : []),
    ];
  });

/** The duration that a migration reports is the time between its events, to a tenth of a second. */
const ofMigrations = ({ facts }: Case): string[] =>
  facts.flatMap(({ kind, at, ids, data }) => {
    const start =
      kind === 'liveMigrationCompleted' &&
      facts.find((it) => it.kind === 'liveMigrationStarted' && it.ids.migration === ids.migration);
    return start
      ? differs('length of a migration', data!.seconds, Math.round((at - start.at) / 100) / 10)
      : [];
  });

/** Checks the whole history, as if a random virtual machine had been renamed after it. */
export const untrueInReport = ({ world }: Engine, dice: Dice, history: History): string[] => {
  const { scenario, journal } = history;
  const machines = Object.values(world.vms);
  const down = machines.filter(({ outage, pastOutages }) => outage !== null || pastOutages.length > 0);
  const renamed = down.length === 0 ? undefined : dice.pick(down);
  const nameOf = (id: VmId) => (id === renamed?.id ? 'TODAY' : nameIn(world)(id));
  const file = { ...scenario, orders: [], randomFaults: [] };
  const saved = { scenario: file, actions: journal, shown: shownSum(world), at: world.now };
  const told = finished(report(saved, Object.fromEntries(machines.map(({ id }) => [id, nameOf(id)]))));
  const text = reportText(told, answer(history.engine, 'cost', { from: 0, to: world.now }));
  const one = { ...watched({ ...history, scenario: file }, world.now), told, text, history, nameOf };
  const texts = JSON.stringify([
    told.moments,
    told.machines,
    told.chronicle.marks,

    told.unprotected,
    text,
  ]);
  // A LUN or a domain controller that was named after its machine keeps that name.
  const isKept = Object.values(world.servers).some(({ name }) => name === renamed?.name);
  const former =
    renamed &&
    !isKept &&
    new RegExp(`.{0,60}(?<![\\w-]|LUN |volume )${renamed.name}(?![\\w-]).{0,20}`).exec(texts);
  return [
    ...[
      ofPresent,
      ofMachines,
      ofWorstOutage,
      ofWorstLoss,
      ofOrder,
      ofTangles,
      ofHeadline,
      ofCourse,
      ofRemainder,
      ofTimeline,
      ofEarlyReturns,
      ofWitness,
      ofMigrations,
      ofStops,
      ofAutomatic,
      ofHelp,
    ].flatMap((check) => check(one)),
    ...(former ? [`former name: ${former[0]}`] : []),
  ];
};
