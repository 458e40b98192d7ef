/**
 * The head of a report. The headline takes the worst fact, and the lead explains only that. Every other fact has one
 * sentence in a labeled row, where no reader can take it for a cause or an effect of the headline.
 */
import { sentences, clauses } from '../../domain/diagnosis/wording.ts';
import type { Report, Harm } from '../../domain/outages/report.ts';
import { othersOf } from './head-others.ts';
import { joined } from './harm-text.ts';
import { presentOf } from './head-present.ts';
import { worstOf } from './head-worst.ts';
import { type Item, LONGEST_HEADLINE, type Worst, isNamedIn, isSlight, type Text } from './head-phrases.ts';
import type { SimMs } from '../../domain/units.ts';

/** The lists have the most important sentence first. `asides`: those of the rows that a full page leaves out first. */
export type Head = {
  headline: string;
  /** The headline is about planned downtime. */
  isPlanned: boolean;
  /** When the downtime of the headline began. */
  from: SimMs;
  lead: string[];
  now: string[];
  toDo: string;
  others: string[];
  asides: string[];
  /** The sentences of the lead that tell no cause. */
  details: string[];
};

/** An explanation stays with its fact. */
const isGrave = ({ about }: Item, all: readonly Item[]): boolean =>
  all.some((it) => it.about === about && it.asHeadline);

/** The headline must not be about one machine alone while a host, an array or a network is out. */
const withOpenFault = (worst: Worst, report: Report, harms: readonly Harm[]): Worst => {
  const isParked = worst.about[0] === report.stopped && report.down <= 2 && harms.length === 0;
  const open = report.openFaults.filter(
    (it) => (!it.isMinor || isParked) && !it.isDormant && !(worst.harm && isNamedIn([worst.harm], it.event)),
  );
  if (
    !(isParked || (isSlight(worst) && !report.stopped)) ||
    open.length === 0 ||
    open[0].isSite ||
    report.risk?.isGrave ||
    report.frozen.length > 0 ||
    harms.some(({ names }) => names.length > 2)
  )
    return worst;
  const headline = `${worst.headline} Also, ${clauses(open.map(({ state }) => state))}.`;
  return headline.length < LONGEST_HEADLINE
    ? { ...worst, headline, about: [...worst.about, ...open] }
    : worst;
};

export const headOf = (report: Report): Head => {
  const harms = joined(report);
  const worst = withOpenFault(worstOf(report, harms), report, harms);
  const [now, others] = [presentOf(report, worst), othersOf(report, harms, worst)].map((all) =>
    all
      .filter(({ about, text }) => text && !worst.about.includes(about))
      .sort((a, b) => Number(isGrave(b, all)) - Number(isGrave(a, all))),
  );
  const fits = (text: Text) => text && `${worst.headline}${text}`.length < LONGEST_HEADLINE;
  const second = [...now, ...others].find(({ asHeadline }) => fits(asHeadline));
  const textsOf = (all: readonly Item[]) => all.flatMap((it) => (it !== second && it.text) || []);
  return {
    headline: sentences(
      worst.headline,
      second?.asHeadline ?? others.find(({ inBrief }) => fits(inBrief))?.inBrief,
    ),
    from: worst.harm?.at ?? [report.stopped, report.planned].find((it) => it === worst.about[0])?.from ?? 0,
    isPlanned: [report.stopped, report.planned].some((it) => it === worst.about[0]),
    lead: [
      ...worst.lead,
      !report.isFaithful && 'This version replays the history differently than it first ran.',
    ].flatMap((it) => it || []),
    now: textsOf(now),
    toDo: sentences(report.outlook, report.followUps),
    others: textsOf(others),
    asides: textsOf([...others, ...now].filter(({ isAside }) => isAside)),
    details: (worst.asides ?? []).flatMap((it) => it || []),
  };
};

export const headRows = ({ now, toDo, others }: Head) =>
  [
    { label: 'Other events', text: sentences(...others) },
    { label: 'Now', text: sentences(...now) },
    { label: 'Next', text: toDo },
  ].filter(({ text }) => text);
