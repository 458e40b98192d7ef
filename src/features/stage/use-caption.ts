/** The sentence and the figures for a datacenter that follows no story. */
import { useServiceTroubles } from '../../client/impact.ts';
import { useHeadline, useIncident } from '../../widgets/headline-band.tsx';
import type { Headline } from '../../explain/headline/headline.ts';
import { endedHeadline } from '../../explain/headline/outage-headline.ts';
import { currentOutage } from '../../explain/outages/outage.ts';
import { servicesHeadline } from '../../explain/headline/services-headline.ts';
import type { Trouble } from '../../explain/problems/trouble.ts';
import { troubles } from '../../explain/problems/troubles.ts';
import type { Incident } from '../../domain/outages/incidents.ts';
import { MINUTE } from '../../domain/units.ts';
import { useClockText, type ClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useClusterHealth, useDerived } from '../../store/rows.ts';
import { availableIn } from '../../store/never-started.ts';
import type { VmCount } from '../../store/vm-rows.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';

export type ShownFigure = { label: string; value: string; isBad: boolean };

/** A presenter talks about a result for longer than it is news in the console. */
const RESULT_MS = MINUTE;

/** Says how many machines the time is about, if others are unavailable for another reason. */
const labelOf = ({ planned, to, unavailable }: Incident, count: VmCount, clock: ClockText): string => {
  const kind = planned ? 'planned downtime' : 'outage';
  if (to !== null) return `${kind} until ${clock(to)}`;
  const isOfSome = unavailable.length > 0 && unavailable.length < count.vms - count.serving - count.frozen;
  return isOfSome ? `${kind}, now ${formatQuantity(unavailable.length, 'machine')}` : kind;
};

const AT_REST: readonly Headline['tone'][] = ['calm', 'info', 'warning'];

/** Beside a sentence about anything else, the length and cost of an incident that has ended would read as its result. */
const isLastNews = (
  { from, to, planned }: Incident,
  { tone }: Headline,
  problems: readonly Trouble[],
  { vms, serving }: VmCount,
): boolean =>
  serving === vms &&
  (AT_REST.includes(tone) || (planned && tone === 'good')) &&
  problems.every(({ since }) => typeof since !== 'number' || (since >= from && since <= to!));

const countFigure = ({ vms, serving, frozen }: VmCount): ShownFigure => {
  const all = `of ${formatCount(vms)}`;
  if (frozen > 0 && serving + frozen === vms)
    return { label: `${all} frozen`, value: formatCount(frozen), isBad: true };
  const label = `${all} available${frozen > 0 ? `, ${formatCount(frozen)} frozen` : ''}`;
  return { label, value: formatCount(serving), isBad: serving < vms };
};

/** `isOpen`: it shows the open datacenter, whose services can be asked for. */
export const useCaption = (isOpen: boolean): { sentence: string; detail: string; figures: ShownFigure[] } => {
  const state = useDatacenter((all) => all);
  const headline = useHeadline();
  const troubled = useServiceTroubles(isOpen)?.troubled ?? [];
  const outage = useDerived(currentOutage);
  const incident = useIncident();
  const clock = useClockText();
  const isVoting = useClusterHealth().some(({ deciding }) => deciding !== null);
  const count = availableIn(state);
  const problems = useDerived(troubles);
  const isResult =
    outage?.overAt &&
    outage.hit.length > 0 &&
    state.at - outage.overAt < RESULT_MS &&
    AT_REST.includes(headline.tone) &&
    (headline.tone !== 'warning' || count.serving === count.vms);
  const isShown =
    incident && (incident.to === null || isResult || isLastNews(incident, headline, problems, count));
  const figures = [
    ...(isShown
      ? [{ label: labelOf(incident, count, clock), value: incident.text, isBad: incident.to === null }]
      : []),
    countFigure(count),
  ];
  // Of several causes, the cluster may know some, and never learn of others.
  if (outage?.state === 'deciding' && outage.causes.length <= 1)
    return {
      ...headline,
      figures,
      sentence: `${outage.cause} The cluster ${isVoting ? 'is voting' : 'does not know yet'}.`,
    };
  if (isResult) return { ...endedHeadline(outage, state), figures };
  // The detail of a warning or a note goes on about its subject, often as "it", but stands far below it.
  if ((headline.tone === 'warning' || headline.tone === 'info') && headline.detail !== '')
    return { ...headline, figures, detail: `${headline.sentence} ${headline.detail}` };
  if (!isOpen || headline.tone !== 'calm' || troubled.length === 0) return { ...headline, figures };
  return { ...servicesHeadline(troubled, headline), figures };
};
