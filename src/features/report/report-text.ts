/** A report in words. The page and the Markdown file show the same texts. */
import { changeObject, changePhrase } from '../../domain/runs/changes.ts';
import { DEFAULT_OS, OS_NAMES } from '../../domain/cluster-os.ts';
import type { Measured, Pair } from '../../domain/runs/comparison.ts';
import { otherwiseText, type Staying } from '../../domain/runs/staying.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { MODEL_NAMES } from '../../domain/clusters/quorum.ts';
import type { MachineDowntime, NoLink, Report, TotalSaving } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import { can } from '../../domain/versions.ts';
import { momentText, type ClockText } from '../../store/clock.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { COST_ASSUMED, costText } from './cost-text.ts';
import { stampOf } from './periods.ts';
import { servicesSection } from './services-text.ts';
import { downtimeOf, summaryOf, was } from './summary-text.ts';

export type Table = { columns: string[]; rows: string[][] };
export type Section = { title: string; table?: Table; items?: string[]; note?: string };
export type ReportText = { title: string; period: string; summary: string; sections: Section[] };

export const LINK_LABEL = 'Replay this incident in Failover Lab';
export const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This history is too large for a link. To share it, choose File, Save.',
  'not-repeatable': 'A link might not replay this history as it happened. To share it, choose File, Save.',
};

const ROUNDING =
  'Clock times are cut to the second and durations are rounded, so they may not add up exactly.';

const MOST_CHANGES = 3;
/** Almost any change shifts some seconds for each machine, which is no reason to recommend it. */
const NEGLIGIBLE = { percent: 10, msEach: 30 * SECOND };
const MOST_CLUSTERS = 2;
const MOST_REASONS = 6;
const MOST_WARNINGS = 10;
const MOST_CAUSES = 3;
const LONGEST_REPEATED = 80;

const happened = ({ moments, moreMoments, hasSequel }: Report, clock: ClockText): Omit<Section, 'title'> => ({
  ...(moments.length > 0 && {
    table: { columns: ['Time', 'Event'], rows: moments.map(({ at, text }) => [clock(at), text]) },
  }),
  note:
    sentences(
      moments.length === 0 && 'No faults or actions.',
      moreMoments > 0 && `Not listed: ${formatQuantity(moreMoments, 'more event')}.`,
      hasSequel && 'Faults, repairs and actions after the period are not listed.',
    ) || undefined,
});

const causeText = ({ causes, lastCause, outages }: MachineDowntime): string => {
  if (outages === 1) return causes[0];
  const told = [...new Set([...causes.slice(0, MOST_CAUSES), lastCause])];
  return sentences(
    `${formatCount(outages)} outages${causes.length > 1 ? ', the longest first' : ' with the same cause'}.`,
    ...told.map((cause) => cause.replace(/\.?$/, '.')),
    causes.length > told.length &&
      `Not listed: ${formatQuantity(causes.length - told.length, 'more cause')}.`,
  );
};

/** Rows with the same long cause refer to the first of them. */
const causeCells = (machines: readonly MachineDowntime[]): string[] => {
  const firsts = new Map<string, string>();
  return machines.map((machine) => {
    const text = causeText(machine);
    if (firsts.has(text)) return `Same as ${firsts.get(text)}`;
    if (text.length > LONGEST_REPEATED) firsts.set(text, machine.name);
    return text;
  });
};

const downtime = ({ machines }: Report, clock: ClockText, causes = causeCells(machines)): Table => ({
  columns: ['Virtual machine', 'From', 'Until', 'Downtime', 'Memory', 'Cause'],
  rows: machines.map((machine, i) => [
    machine.name,
    machine.wasDown ? 'Before the period' : clock(machine.firstDownAt),
    machine.lastBackAt === null
      ? 'Still down'
      : clock(machine.lastBackAt) + (machine.deleted ? ' (deleted)' : ''),
    downtimeOf(machine) + (machine.wasDown ? ' in this period' : ''),
    machine.lostMemory ? 'Lost' : machine.wasShutDown ? 'Shut down' : 'Not lost',
    causes[i],
  ]),
});

const stayedDown = ({ reasons }: Report): Omit<Section, 'title'> => ({
  items: reasons.slice(0, MOST_REASONS).map(({ text }) => text),
  note: sentences(
    'These are the main reasons of each machine, not in the order of time. Shorter waits, and other obstacles at the same time, may be left out.',
    reasons.length > MOST_REASONS &&
      `Not listed: ${formatQuantity(reasons.length - MOST_REASONS, 'more reason')}. The CSV file has one for each machine.`,
  ),
});

const atRisk = ({ warnings, period, hasSequel }: Report, clock: ClockText): Section => ({
  title: `Warnings at ${clock(period.to)}, the end of the period`,
  items: warnings.slice(0, MOST_WARNINGS),
  note:
    sentences(
      warnings.length > MOST_WARNINGS &&
        `Not listed: ${formatQuantity(warnings.length - MOST_WARNINGS, 'more warning')}.`,
      hasSequel && 'This is the state at that time. For the present state, see the Overview.',
    ) || undefined,
});

const saves = ({ left, right }: Pair<Measured>, machines: number): boolean =>
  left.downtimeMs - right.downtimeMs >
  Math.min((NEGLIGIBLE.percent * left.downtimeMs) / 100, NEGLIGIBLE.msEach * machines);

/** A period can end before a change has had its effect. */
const savesTime = (saving: TotalSaving): boolean =>
  saves(saving.left.isStillDown || saving.right.isStillDown ? saving.continued : saving, saving.summed);

const helps = (saving: TotalSaving): boolean => {
  const { saved, lost } = saving.staying;
  return saved.length + lost.length > 0 ? saved.length > lost.length : savesTime(saving);
};

const figuresText = ({
  left,
  right,
  differsBefore,
  summed,
  staying: { saved, either },
}: TotalSaving): string => {
  if (saved.length > 0)
    return `instead of staying down, ${otherwiseText(saved, formatQuantity(saved.length, 'virtual machine is', 'virtual machines are'))}.`;
  // The sums would have only a part of these outages.
  if (left.isStillDown || right.isStillDown) return 'less downtime, if nothing is repaired after the period.';
  if (differsBefore) return 'less downtime.';
  const over = either > 0 ? 'the virtual machines that come back' : summed > 1 && 'all virtual machines';
  return `less downtime (${right.downtimeMs === 0 ? 'none' : formatDuration(right.downtimeMs)} instead of ${formatDuration(left.downtimeMs)}${over ? `, summed over ${over}` : ''}).`;
};

const memoryText = ({ memoryLosses: { saved, others }, staying }: TotalSaving): string =>
  sentences(
    saved > 0 &&
      `${saved < staying.saved.length ? `For ${formatCount(saved)} of them, that` : 'That'} takes a restart, which loses what was in memory.`,
    others > 0 &&
      `But ${formatQuantity(others, `${staying.saved.length > 0 ? 'other ' : ''}virtual machine`)} that kept ${others === 1 ? 'its' : 'their'} memory would restart and lose it.`,
  );

/** Those that stay down with and without the change are no argument against it. */
const stillDownText = ({ lost: { length } }: Staying): string | false =>
  length > 0 &&
  `${formatQuantity(length, 'virtual machine stays', 'virtual machines stay')} down only with this change.`;

/** A cluster that has live migration needs no other version for it. */
const phraseOf = ({ change }: TotalSaving, clusters: Report['clusters']): string =>
  change.kind === 'liveMigration' &&
  clusters.some(({ name, os }) => name === change.name && can(os ?? DEFAULT_OS, 'liveMigration'))
    ? `With live migration instead of quick migration in ${change.name}`
    : changePhrase(change);

const savingText = (saving: TotalSaving, { clusters, machines }: Report): string =>
  sentences(
    `${phraseOf(saving, clusters)}: ${figuresText(saving)}`,
    memoryText(saving),
    saving.staying.saved.length > machines.filter(({ lastBackAt }) => lastBackAt === null).length &&
      'This counts outages that would begin after the period.',
    stillDownText(saving.staying),
    saving.change.kind === 'serverCore' && 'The change includes the guests that support Server Core.',
    saving.refused > 0 &&
      `${formatQuantity(saving.refused, 'action')} ${was(saving.refused)} refused with this change.`,
  );

/** A change that leaves more machines down can still help the others. */
const isMixed = (saving: TotalSaving): boolean => saving.staying.saved.length > 0 || savesTime(saving);

const mixedText = (saving: TotalSaving, { clusters }: Report): string =>
  `${phraseOf(saving, clusters)}: better for some virtual machines, but ${stillDownText(saving.staying)}`;

const HELPED = 'What would have helped';

/** A change is not said to be useless while machines stay down with it, because their outage is not over. */
const helped = (savings: readonly TotalSaving[], report: Report): Section[] => {
  const [useful, mixed] = [savings.filter(helps), savings.filter(isMixed)];
  const shown = (useful.length > 0 ? useful : mixed).slice(0, MOST_CHANGES);
  const items = shown.map((it) => (useful.length > 0 ? savingText : mixedText)(it, report));
  const useless = savings.flatMap(({ change, staying }) =>
    staying.either === 0 ? changeObject(change) : [],
  );
  if (items.length + useless.length === 0) return [];
  const none = `No single change that was tested would have saved much downtime. Tested: ${useless.join('; ')}.`;
  const note = sentences(
    'To test a change, the history was replayed with it from the start, with the same faults on the same parts and the same actions.',
    shown.some(({ staying: { saved, lost } }) => saved.length + lost.length > 0) &&
      'A virtual machine counts as staying down if, without new actions, it is not back 10 minutes after the period.',
  );
  return [{ title: HELPED, items: items.length > 0 ? items : [none], note }];
};

const clusterText = ({ name, nodes, os, quorumModel, heartbeat }: Report['clusters'][number]): string =>
  `${name}: ${formatQuantity(nodes.length, 'node')}, ${OS_NAMES[os ?? DEFAULT_OS]}, ${MODEL_NAMES[quorumModel]}, a heartbeat every ${formatDuration(heartbeat.delayMs)} with a threshold of ${heartbeat.threshold}.`;

const assumed = ({ hosts, clusters, timing, seed }: Report): string[] => [
  sentences(
    `The datacenter started with ${formatQuantity(hosts, 'host')} and ${formatQuantity(clusters.length, 'cluster')}.`,
    ...(clusters.length > MOST_CLUSTERS ? [] : clusters.map(clusterText)),
  ),
  sentences(
    'All times are simulated, not measured.',
    COST_ASSUMED,
    timing.profile === 'calibrated'
      ? 'Quick migration times are based on published figures; boot times are estimates.'
      : 'Durations are round reference values.',
    timing.jitter && `Durations vary randomly; this run uses seed ${seed}.`,
  ),
  'A virtual machine is available while its application is ready and its network is connected. The table counts only downtime inside the period.',
];

/** `savings` is null until the changes have been tested. */
export const reportText = (report: Report, savings: readonly TotalSaving[] | null): ReportText => {
  const { name, startsAt, period, machines, isFaithful } = report;
  const clock: ClockText = (at) => momentText(startsAt, at, period.from);
  const ofOutages: Section[] = [
    { title: 'Downtime', table: downtime(report, clock), note: ROUNDING },
    ...(report.reasons.length > 0 ? [{ title: 'What kept the machines down', ...stayedDown(report) }] : []),
    ...(savings ? helped(savings, report) : [{ title: HELPED, note: 'Testing changes…' }]),
  ];
  return {
    title: `Incident report: ${name}`,
    period: `${stampOf(startsAt, period.from)} to ${clock(period.to)}, simulated by Failover Lab`,
    summary: sentences(
      summaryOf(report),
      report.cost !== undefined && report.cost.total >= 0.5 && costText(report.cost),
      !isFaithful &&
        'These figures follow the rules of this version and may differ from what the console showed.',
    ),
    sections: [
      { title: 'What happened', ...happened(report, clock) },
      ...(report.services?.total ? [servicesSection(report.services, report.period.to, clock)] : []),
      ...(machines.length > 0 ? ofOutages : []),
      ...(report.warnings.length > 0 ? [atRisk(report, clock)] : []),
      { title: 'What was assumed', items: assumed(report) },
    ],
  };
};
