/** A report in words. The page and the Markdown file show the same texts. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { amountText, countedText } from '../../domain/money/amount-text.ts';
import type { PeriodCost } from '../../domain/money/period-cost.ts';
import type { Advice, NoLink, Report } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { formatCount, formatDuration, formatElapsed, formatQuantity } from '../../format/format.ts';
import { minuteOf, who } from './head-phrases.ts';
import { headOf, type Head } from './report-head.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';

type Figure = { label: string; value: string; caption: string; isBad: boolean };
export type ReportText = Head & { period: string; figures: Figure[] };

export const LINK_LABEL = 'Replay this incident in Failover Lab';
export const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This history is too large for a link. To share it, choose File, Save.',
  'not-repeatable': 'A link might not replay this history as it happened. To share it, choose File, Save.',
};

const DATE = new Intl.DateTimeFormat('en-US', { dateStyle: 'long', timeZone: 'UTC' });

const lengthText = ({ ms, isOpen }: NonNullable<Report['longestOutage']>): string =>
  (isOpen ? formatElapsed : formatDuration)(ms);

/** A machine that was stopped on purpose must not hide the failure of the headline. */
const failureFigure = ({ longestOutage: all, longestFailure: failure }: Report): Figure | null =>
  all?.planned && failure && failure.ms > LONGEST_PAUSE_MS
    ? {
        label: failure.isOpen ? 'Longest failure so far' : 'Longest failure of a machine',
        value: lengthText(failure),
        caption: `longest planned stop: ${lengthText(all)}`,
        isBad: true,
      }
    : null;

const outageFigure = (report: Report, head: Head): Omit<Figure, 'label'> => {
  if (!report.longestOutage)
    return {
      value: report.frozen.length > 0 ? 'None yet' : 'None',
      caption:
        report.frozen.length > 0
          ? `${formatQuantity(report.frozen.length, 'machine is', 'machines are')} frozen`
          : report.freeze
            ? `disk I/O froze for up to ${formatDuration(report.freeze.ms)}`
            : report.machines.length > 0
              ? 'only brief pauses'
              : '',
      isBad: false,
    };
  const { names, from, ms, planned, isOpen } = report.longestOutage;
  return {
    value: lengthText(report.longestOutage),
    caption: `${isOpen && names.length > 1 ? 'so far' : who(names)}, ${planned ? 'planned, ' : ''}${isOpen ? 'since' : from + ms < head.from ? 'earlier, from' : 'from'} ${minuteOf(report, from)}`,
    isBad: !planned,
  };
};

const lossFigure = ({ harms, machines }: Report): Omit<Figure, 'label'> => {
  const loss = harms.find(({ importance }) => importance === 'workLost');
  const unsaved = machines.filter(({ lostMemory }) => lostMemory).length;
  if (!loss)
    return {
      value: 'None',
      caption: unsaved > 0 ? `${formatQuantity(unsaved, 'machine')} lost unsaved work` : '',
      isBad: false,
    };
  const { names, ms, missingDisks } = loss;
  if (missingDisks)
    return {
      value: formatQuantity(missingDisks.length, 'disk'),
      caption: listed(missingDisks, 2),
      isBad: true,
    };
  const others = names.length > 1 ? `, the worst of ${formatCount(names.length)}` : '';
  return {
    value: formatDuration(Math.ceil(ms / SECOND) * SECOND),
    caption: `on ${names[0]}${others}`,
    isBad: true,
  };
};

const costFigure = (
  {
    services: down,
    chronicle,
    degraded,
    longestOutage,
    withoutService,
    machines,
    harms,
    freeze,
    down: stillDown,
    stopped,
  }: Report,
  { total, currency, isComplete, perHour }: PeriodCost,
) => {
  // The pause of a live migration has a rate too, but only for a second.
  const isGrowing =
    perHour > 0 && machines.filter(({ lastBackAt }) => lastBackAt === null).length === stillDown;
  const rate = `now ${amountText(perHour, currency)} an hour`;
  const unpriced = [...new Set(down.flatMap(({ name, isUnpriced }) => (isUnpriced ? name : [])))];
  const services = unpriced.length === 1 ? unpriced[0] : formatQuantity(unpriced.length, 'service');
  if (unpriced.length > 0 && total === 0)
    return { value: 'Not known', caption: `no price is set for ${services}` };
  if (withoutService > 0 && total === 0)
    return { value: 'Not known', caption: `${formatQuantity(withoutService, 'machine')} without a service` };
  const value = countedText(total, currency, isComplete);
  if (withoutService > machines.length / 4)
    return {
      value,
      caption: `${isGrowing ? 'so far, ' : ''}excluding ${formatQuantity(withoutService, 'machine')}`,
    };
  if (unpriced.length > 0)
    return {
      value,
      caption: isGrowing
        ? `so far, ${rate}; no price for ${services}`
        : `excluding ${services}: no price set`,
    };
  const hasPlanned =
    harms.length > 0 &&
    machines.some(({ plannedMs, outages }) => plannedMs > outages * LONGEST_PAUSE_MS) &&
    (machines.filter(({ plannedMs }) => plannedMs > 5 * MINUTE).length > 1 ||
      (stopped !== null && !harms[0].isOpen && isGrowing) ||
      chronicle.lanes.some(
        ({ group, bars }) => group === 'Services' && bars.some(({ kind }) => kind === 'planned'),
      ));
  const isShown = Math.round(total) > 0;
  if (down.length === 0 && isShown && !isGrowing)
    return {
      value,
      caption:
        (!longestOutage || total < 10) &&
        machines.some(({ plannedMs, outages }) => 0 < plannedMs && plannedMs <= outages * LONGEST_PAUSE_MS)
          ? `${longestOutage || degraded || freeze ? 'including' : 'from'} migration pauses`
          : longestOutage
            ? 'while services were degraded'
            : 'in working time and sales',
    };

  return {
    value,
    caption: isGrowing
      ? `${degraded?.cause ? 'with slow services;' : hasPlanned ? 'with planned downtime;' : 'so far,'} ${rate}`
      : isShown
        ? hasPlanned
          ? 'including planned downtime'
          : harms.length === 0 &&
              longestOutage?.planned &&
              !degraded &&
              !freeze &&
              down.every(({ cause }) => !cause)
            ? 'from planned downtime'
            : new Set(harms.flatMap(({ event, cause }) => (cause ? event : []))).size > 1
              ? 'for all outages together'
              : 'in working time and sales'
        : longestOutage && down.length === 0
          ? 'no service was down'
          : '',
  };
};

export const reportText = (report: Report, cost: PeriodCost): ReportText => {
  const head = headOf(report);
  return {
    ...head,
    period: `${DATE.format(new Date(`${report.startsAt}Z`))}, ${minuteOf(report, 0)} to ${minuteOf(report, report.to)}`,

    figures: [
      (head.isPlanned ? null : failureFigure(report)) ?? {
        label: report.services.some(({ ms }) => ms > (report.longestOutage?.ms ?? 0) + SECOND)
          ? 'Longest outage of a machine'
          : 'Longest outage',
        ...outageFigure(report, head),
      },
      { label: 'Saved work lost', ...lossFigure(report) },
      {
        label:
          !report.longestOutage && report.services.length === 0 && report.degraded
            ? 'Cost of degraded services'
            : !report.longestOutage && report.services.length === 0
              ? 'Cost'
              : 'Cost of the outages',
        ...costFigure(report, cost),
        isBad: false,
      },
    ],
  };
};

/** Among several outages, it names the one that the bars compare. */
export const adviceDetail = ({ detail, outage, measure }: Advice, report: Report): string =>
  sentences(
    detail,
    measure === 'total' && 'The downtime of all machines, added up:',
    outage &&
      (new Set(report.harms.map(({ at }) => minuteOf(report, at))).size > 1 ||
        report.services.some(({ cause }) => cause) ||
        outage.from !== report.longestOutage?.from) &&
      `For the outage from ${minuteOf(report, outage.from)}:`,
  );

/** The two bars below a piece of advice. An outage that is not over was played to its end on both sides. */
export const adviceRows = (
  { measure, left, right, backAfterMs, outage }: Advice,
  { harms, stopped }: Report,
) =>
  [left, right].map((value, i) => ({
    label: (measure === 'stayDown' ||
    (outage?.isOpen ?? ((stopped && harms.length === 0) || harms.some(({ isOpen }) => isOpen)))
      ? [measure === 'stayDown' ? 'Unchanged' : 'Expected', 'With change']
      : ['As it was', 'Replayed'])[i],
    share: value / left,
    text:
      measure === 'restarts'
        ? `${value > 0 ? formatQuantity(value, 'machine') : 'None'} lost unsaved work`
        : value === 0
          ? backAfterMs
            ? `Back after ${formatDuration(backAfterMs)}`
            : harms.length > 0
              ? measure === 'stayDown'
                ? 'None stays down'
                : 'No failure'
              : 'No downtime'
          : measure === 'stayDown'
            ? left === 1
              ? 'Stays down'
              : `${formatQuantity(value, 'stays', 'stay')} down`
            : measure === 'total'
              ? `${formatDuration(Math.ceil(value / MINUTE) * MINUTE)} in all`
              : formatDuration(value),
  }));
