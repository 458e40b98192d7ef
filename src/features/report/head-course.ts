/** The sentences below a headline that have a time. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Harm, Report } from '../../domain/outages/report.ts';
import type { SimMs } from '../../domain/units.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import { minuteOf, plannedText } from './head-phrases.ts';

type Dated = { at: SimMs; text: string | false | null };

/** A reader takes the order of sentences for that of their events. */
export const inOrder = (all: readonly Dated[]): string[] =>
  all.toSorted((a, b) => a.at - b.at).flatMap(({ text }) => text || []);

/** Puts an effect behind a cause of the same instant. */
export const AFTER_CAUSE_MS = 1;

export const courseTexts = (
  repair: Harm['repair'] | false,
  setbacks: NonNullable<Harm['setbacks']>,
  report: Report,
): string[] =>
  inOrder([
    ...(repair ? [{ at: repair.at, text: `${repair.text} at ${minuteOf(report, repair.at)}.` }] : []),
    ...setbacks.slice(0, 2).map(({ at, text, repairedAt }) => ({
      at,
      text: `At ${minuteOf(report, at)}, during the outage, ${text}${repairedAt ? ` (repaired after ${formatDuration(repairedAt - at)})` : ''}.`,
    })),
  ]);

/** Planned downtime that is small beside a failure is left to the timeline. */
export const plannedBeside = ({ ms, names, importance }: Harm, report: Report): Dated[] => {
  const { planned } = report;
  if (!planned) return [];
  const isLarger = planned.ms > ms || planned.names.length > names.length;
  return isLarger || (importance !== 'stillDown' && (planned.names.length > 1 || 4 * planned.ms > ms))
    ? [
        {
          at: planned.from,
          text: sentences(
            `Starting at ${minuteOf(report, planned.from)}, ${plannedText(planned)}`,
            planned.held,
          ),
        },
      ]
    : [];
};

/** Outages can add up to more machines than any sentence has counted. */
export const peakBeyond = (told: readonly Harm[], report: Report): Dated[] => {
  const { peak, vms, planned, stopped } = report;
  const [{ names, back = 0, importance }] = told;
  const counted = Math.max(
    ...told.map((it) => it.names.length),
    names.length + back + (importance === 'stillDown' ? (stopped?.names.length ?? 0) : 0),
    planned?.names.length ?? 0,
    stopped ? stopped.names.length + stopped.back : 0,
  );
  const isAll = peak.count === vms;
  return (isAll ? counted < vms : !planned && !stopped && counted + 1 < peak.count)
    ? [
        {
          at: peak.at + AFTER_CAUSE_MS,
          text: `Together, ${isAll ? 'all ' : ''}${formatCount(peak.count)} machines were down at ${minuteOf(report, peak.at)}.`,
        },
      ]
    : [];
};
