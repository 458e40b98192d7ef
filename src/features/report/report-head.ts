/**
 * The head of a report. The headline takes the worst fact, and the lead explains only that. Every other fact has one
 * sentence in a labeled row, where no reader can take it for a cause or an effect of the headline.
 */
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Report } from '../../domain/outages/report.ts';
import { othersOf } from './head-others.ts';
import { joined } from './harm-text.ts';
import { presentOf } from './head-present.ts';
import { worstOf } from './head-worst.ts';
import { type Item, LONGEST_HEADLINE } from './head-phrases.ts';

/** The lists have the most important sentence first. `asides`: those of the rows that a full page leaves out first. */
export type Head = {
  headline: string;
  /** The headline is about planned downtime. */
  isPlanned: boolean;
  lead: string[];
  now: string[];
  toDo: string;
  others: string[];
  asides: string[];
};

/** An explanation stays with its fact. */
const isGrave = ({ about }: Item, all: readonly Item[]): boolean =>
  all.some((it) => it.about === about && it.asHeadline);

export const headOf = (report: Report): Head => {
  const harms = joined(report);
  const worst = worstOf(report, harms);
  const [now, others] = [presentOf(report, worst), othersOf(report, harms, worst)].map((all) =>
    all
      .filter(({ about, text }) => text && !worst.about.includes(about))
      .sort((a, b) => Number(isGrave(b, all)) - Number(isGrave(a, all))),
  );
  const second = [...now, ...others].find(
    ({ asHeadline }) => asHeadline && `${worst.headline}${asHeadline}`.length < LONGEST_HEADLINE,
  );
  const textsOf = (all: readonly Item[]) => all.flatMap((it) => (it !== second && it.text) || []);
  return {
    headline: sentences(worst.headline, second?.asHeadline),
    isPlanned: [report.stopped, report.planned].some((it) => it === worst.about[0]),
    lead: [
      ...worst.lead,
      !report.isFaithful && 'This version replays the history differently than it first ran.',
    ].flatMap((it) => it || []),
    now: textsOf(now),
    toDo: sentences(report.outlook, report.followUps),
    others: textsOf(others),
    asides: textsOf([...others, ...now].filter(({ isAside }) => isAside)),
  };
};

export const headRows = ({ now, toDo, others }: Head) =>
  [
    { label: 'Other events', text: sentences(...others) },
    { label: 'Now', text: sentences(...now) },
    { label: 'Next', text: toDo },
  ].filter(({ text }) => text);
