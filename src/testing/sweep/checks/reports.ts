/** Compares a report's headline, figures, timeline and rows with the events of a separate run. */
import type { SimEvent, SimEventName } from '../../../simulation/domain/events.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { OutageRow } from '../../../simulation/domain/outages/outage-chart.ts';
import type { Report } from '../../../simulation/domain/outages/report.ts';
import type { ListedOutage } from '../../../simulation/domain/records/outages.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { diagnoseAmong } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { frozenIn } from '../../../simulation/engine/checks/stalls.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import { shownChecksum } from '../../../simulation/engine/kernel/shown-checksum.ts';
import { allOf } from '../../../simulation/engine/kernel/small-tables.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { NOTHING_PRESENT } from '../../../console/features/report/incident/testing/present.ts';
import { reportText, type ReportText } from '../../../console/features/report/incident/text.ts';
import { clamp, sumOf } from '../../../lib/format/numbers.ts';
import { buildReport } from '../../../simulation/what-if/report/report.ts';
import { finished } from '../../../simulation/what-if/testing/histories.ts';
import { outagesInEvents } from '../../../simulation/what-if/testing/trace-downtime.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { isEncrypted } from '../../../simulation/domain/machines/encryption.ts';
import { isRecovery } from './copies.ts';

type Gap = { from: SimMs; to: SimMs | null };

/** Records freezes from the diagnosis after each instant, since no event reports them. */
const noteFrozen = (gaps: Map<VmId, Gap[]>, world: World): void => {
  const frozen = new Set(
    diagnoseAmong(world, {
      clusters: [],
      vms: [],
      luns: allOf(world.luns).map(({ id }) => id),
    }).stalled.flatMap(({ vms }) => vms),
  );
  for (const [vm, own] of gaps) if (own.at(-1)!.to === null && !frozen.delete(vm)) own.at(-1)!.to = world.now;
  for (const vm of frozen) gaps.set(vm, [...(gaps.get(vm) ?? []), { from: world.now, to: null }]);
};

const watched = ({ scenario, journal }: History, to: SimMs) => {
  const engine = createEngine(scenario);
  const { world } = engine;
  const events: SimEvent[] = [];
  const frozen = new Map<VmId, Gap[]>();
  const actions = journal.filter(({ at }) => at <= to);
  for (let first = world.nextFact, isLast = false; !isLast; first = world.nextFact) {
    engine.runUntil(Math.min(to, engine.nextAt() ?? to, actions.at(0)?.at ?? to));
    for (; actions.at(0)?.at === world.now; actions.shift()) {
      // One action can end a freeze, and the next begin another.
      noteFrozen(frozen, world);
      engine.order(actions[0].name, actions[0].args);
    }
    events.push(...eventsSince(world.history, first));
    noteFrozen(frozen, world);
    isLast = world.now === to;
  }
  const listed = answer(engine, 'outages', {}).outages;
  const isPause = ({ vm, planned, to: end, ms }: ListedOutage) =>
    planned &&
    ms <= 2 * SECOND &&
    (end !== null || Boolean(world.migrations[world.vms[vm].migration!]?.live));
  const pauses = new Set(listed.filter(isPause).map(({ id }) => id));
  const down = new Map<VmId, Gap[]>(
    outagesInEvents(scenario, events).map(({ id, outages }) => [id, outages]),
  );
  const rows = Array.from(new Set([...down.keys(), ...frozen.keys()]), (id) => ({
    id,
    gaps: [...(down.get(id) ?? []), ...(frozen.get(id) ?? [])]
      .filter((gap) => gap.to !== gap.from && !pauses.has(`${id}@${gap.from}`))
      .sort((a, b) => a.from - b.from),
  })).filter(({ gaps }) => gaps.length > 0);
  return { world, events, rows, counted: listed.filter(({ id }) => !pauses.has(id)) };
};

type Case = ReturnType<typeof watched> & {
  told: Report;
  text: ReportText;
  history: History;
  nameOf: (id: VmId) => string;
  renamed: VmId | undefined;
};

const differs = (kind: string, reported: unknown, expected: unknown): string[] => {
  const [is, should] = [JSON.stringify(reported), JSON.stringify(expected)];
  return is === should ? [] : [`${kind}: the report has ${is} instead of ${should}`];
};

const ofMachines = ({ told, rows, nameOf }: Case): string[] => [
  ...differs('machine in the report', told.machines.length, rows.length),
  ...rows.flatMap(({ id, gaps }) => {
    const row = told.machines.find(({ vm }) => vm === id);
    // The events of one instant do not show whether a machine was available between them.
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

/** A machine that has never been available has no outage, and neither has one in the pause of a live migration. */
const ofPresent = ({ told, history: { engine } }: Case): string[] =>
  Object.values(engine.world.vms)
    .filter(({ migration }) => !engine.world.migrations[migration!]?.live)
    .flatMap((vm) =>
      differs(
        'machine in the report',
        [vm.name, told.machines.some((it) => it.vm === vm.id && it.lastBackAt === null)],
        [
          vm.name,
          isServing(vm) ? frozenIn(engine.world).has(vm.id) : vm.outage !== null || vm.pastOutages.length > 0,
        ],
      ),
    );

/**
 * Each counted outage in the *Outages* list must be in exactly one row, with its cause. The page must cover them all
 * too.
 */
const ofRows = ({ told: { rows, uncut }, counted, nameOf, renamed }: Case): string[] => {
  const isIn = (row: OutageRow, { vm, from, to, ms, planned, cause }: ListedOutage) =>
    row.names.includes(nameOf(vm)) &&
    [row.planned, row.to === null].join() === [planned, to === null].join() &&
    row.from <= from &&
    (to ?? 0) <= (row.to ?? 0) &&
    ms <= row.longestMs &&
    (row.cause === cause || cause === '' || (renamed !== undefined && row.cause.includes('TODAY')));
  return [
    ...differs(
      'outage in no row',
      counted.filter((one) => !uncut.rows.some((row) => isIn(row, one))),
      [],
    ),
    ...[uncut.rows, rows].flatMap((all) =>
      differs(
        'outages in the rows',
        sumOf(all, ({ outages }) => outages),
        counted.length,
      ),
    ),
    ...(rows.length > 5 ? ['size of the table: it does not fit the page'] : []),
  ];
};

const ofHeadline = ({ told, text, rows, world }: Case): string[] => {
  const down = rows.filter(({ gaps }) => gaps.at(-1)!.to === null).length;
  const [, had = 0, unavailable = 0] =
    /^(\d+) of \d+ machines? had downtime\.(?: (\d+) \w+ unavailable now)?/.exec(text.headline) ?? [];
  // The pause of a live migration counts nowhere.
  const isBack = (vm?: Vm) => vm !== undefined && (isServing(vm) || vm.phase.kind === 'switching');
  const areAllBack = rows.every(({ id }) => isBack(world.vms[id]));
  return [
    ...differs('headline', [Number(had), Number(unavailable)], [rows.length, down]),
    ...(text.headline.includes('All are available now.') && !areAllBack
      ? ['headline: not all are available']
      : []),
    ...(told.vms < rows.length ? ['headline: more machines had downtime than there are'] : []),
  ];
};

const ofWorstOutage = ({ told, counted }: Case): string[] => {
  const withSequels = ({ vm, to, ms }: ListedOutage): SimMs => {
    const next = counted.find((it) => it.vm === vm && it.from === to && it.ms > 0);
    return ms + (next ? withSequels(next) : 0);
  };
  return differs('worst outage', told.longest?.ms ?? 0, Math.max(0, ...counted.map(withSequels)));
};

/** These events discard an unstated amount of work, so the worst loss can exceed any event's figure. */
const DISCARDS = new Set<SimEventName>(['checkpointRestored', 'twoTruthsEnded', 'replicaFailoverChanged']);

/** Destroyed or encrypted data counts as lost before any event states an amount. */
const hasDestroyedData = ({ vms, luns, arrays }: Case['world']): boolean =>
  Object.values(vms).some(
    (vm) =>
      isEncrypted(vm) ||
      vm.loss !== undefined ||
      vm.luns.some((id) => arrays[luns[id].array].dataLost || luns[id].inPool?.state === 'lost'),
  );

/** A machine has lost at least its largest loss, and at most all of them and the time for which its former primary ran. */
const ofWorstLoss = ({ told, text, events, world }: Case): string[] => {
  if (told.worstLoss?.isTotal)
    return differs('worst loss of work', [text.figures[1].value, hasDestroyedData(world)], ['All', true]);
  const isUndone = ({ id, kind, ids }: SimEvent) => {
    if (kind !== 'replicaFailedOver') return false;
    const next = events.find(
      (it) =>
        it.id > id &&
        it.ids.vm === ids.vm &&
        (it.kind === kind || it.kind === 'replicaPrepared' || it.data?.what === 'canceled'),
    );
    return next?.kind === kind
      ? events.some((it) => it.id === next.cause && it.kind === 'replicaChanged')
      : next?.kind === 'replicaFailoverChanged';
  };
  const lostMs = (it: SimEvent) => (isUndone(it) ? 0 : Number(it.data?.workLostMs ?? 0));
  const ranMs = ({ id, kind, ids, at }: SimEvent) =>
    kind === 'formerPrimaryStopped'
      ? at -
        (events.findLast((it) => it.id < id && it.kind === 'formerPrimaryRuns' && it.ids.vm === ids.vm)?.at ??
          0)
      : 0;
  const costly = events.filter((it) => lostMs(it) + ranMs(it) > 0);
  const sums = costly.map(({ ids: { vm } }) =>
    sumOf(costly, (it) => ((it.ids.vm ?? vm) === vm ? lostMs(it) + ranMs(it) : 0)),
  );
  // The log of a later recovery counts again what an earlier one has discarded, and the downtime in between.
  const isFirst = ({ id, ids: { vm } }: SimEvent) =>
    !events.some((it) => it.id < id && isRecovery(it) && (it.ids.vm ?? vm) === vm);
  const loss = told.worstLoss;
  const worst = clamp(
    loss?.workLostMs ?? 0,
    Math.max(0, ...costly.filter((it) => it.ids.vm === undefined || isFirst(it)).map(lostMs)),
    hasDestroyedData(world) || events.some(({ kind }) => DISCARDS.has(kind))
      ? Infinity
      : Math.max(0, ...sums),
  );
  if (worst === 0 || loss?.missingDisks) return differs('worst loss of work', loss?.workLostMs ?? 0, worst);
  const figure = formatDuration(Math.ceil(worst / SECOND) * SECOND);
  return differs('worst loss of work', text.figures[1].value, figure);
};

/** The report must not say that no work was lost after an event reported lost mail. */
const ofLostMail = ({ told, events }: Case): string[] =>
  told.worstLoss === null && events.some(({ kind }) => kind === 'logsNotCopied')
    ? ['worst loss of work: the report has none, although mail was lost']
    : [];

/** Every outage must be drawn, none may begin in skipped time, and an active fault must be shown. */
const ofTimeline = ({ told: { outageChart }, rows, world }: Case): string[] => {
  const { lanes, marks, stretches } = outageChart;
  const bars = lanes.flatMap((lane) => (lane.group === 'Machines' ? lane.bars : []));
  const isDrawn = (at: SimMs) =>
    [bars, stretches].every((all) => all.some(({ from, to }) => from <= at && at <= to));
  const missing = rows
    .flatMap(({ gaps }) => gaps)
    .filter(({ from, to }) => !isDrawn(from) || !isDrawn(to ?? world.now));
  const hasOpenFault = lanes.some(({ group, isOpen }) => group === 'Broken' && isOpen);
  return [
    ...differs('outage that is not drawn', missing, []),
    ...differs('open fault', hasOpenFault, Object.keys(world.faults).length > 0),
    ...(lanes.length > 13 || marks.length > 10 ? ['size of the timeline: it does not fit the page'] : []),
  ];
};

/** The duration that a migration reports is the time between its events, to a tenth of a second. */
const ofMigrations = ({ events }: Case): string[] =>
  events.flatMap(({ kind, at, ids, data }) => {
    const start =
      kind === 'liveMigrationCompleted' &&
      events.find((it) => it.kind === 'liveMigrationStarted' && it.ids.migration === ids.migration);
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
  const saved = { scenario: file, actions: journal, shown: shownChecksum(world), at: world.now };
  const reported = finished(
    buildReport(saved, Object.fromEntries(machines.map(({ id }) => [id, nameOf(id)]))),
  );
  const text = reportText(reported, NOTHING_PRESENT, {
    cost: answer(history.engine, 'cost', { from: 0, to: world.now }),
    impact: answer(history.engine, 'businessImpact', {}),
  });
  const one = {
    ...watched({ ...history, scenario: file }, world.now),
    told: reported,
    text,
    history,
    nameOf,
    renamed: renamed?.id,
  };
  const texts = JSON.stringify([
    reported.uncut.moments,
    reported.uncut.rows,
    reported.machines,
    reported.outageChart.marks,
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
      ofMachines,
      ofPresent,
      ofRows,
      ofHeadline,
      ofWorstOutage,
      ofWorstLoss,
      ofLostMail,
      ofTimeline,
      ofMigrations,
    ].flatMap((check) => check(one)),
    ...(former ? [`former name: ${former[0]}`] : []),
  ];
};
