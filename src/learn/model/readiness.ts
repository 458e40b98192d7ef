/** Judges whether a learner is ready, by their own agenda and the trainer's rule. */
import { listed } from '../../simulation/domain/text/listed.ts';
import { columnKey, lessonStateOf, resultsAt, verifiedScore, type Learner } from './class-grid.ts';
import { isCounted, type ReadyRule } from './ready-rule.ts';
import type { HandedItem, ResultRow, SavedHandIn } from './result.ts';

export type JudgedItem = HandedItem & {
  isCounted: boolean;
  /** Why the item falls short of the rule; null if it meets it. */
  shortfall: string | null;
  /** The attempt that decided. */
  attempt?: ResultRow | undefined;
};

export type Readiness = {
  /** `unjudged`: there is nothing to judge by, and `missing` says why. */
  verdict: 'ready' | 'notReady' | 'unjudged';
  missing: string[];
  items: JudgedItem[];
  /** The hand-ins whose items were judged. */
  agendas: SavedHandIn[];
};

export const READINESS_LABELS = { ready: 'Ready', notReady: 'Not ready', unjudged: 'Not judged' };

/**
 * Returns the hand-ins that say what a learner must do. A later one replaces those of the same agenda, which the trainer
 * may have changed. Different agendas all count.
 */
const agendasOf = ({ handIns }: Learner): SavedHandIn[] => {
  // The app writes times in UTC, so they sort as texts.
  const isBefore = ({ savedAt }: SavedHandIn, other: SavedHandIn) =>
    savedAt !== undefined && savedAt < (other.savedAt ?? '');
  return handIns
    .filter((one) => !handIns.some((other) => other.agenda === one.agenda && isBefore(one, other)))
    .toSorted((a, b) => a.id - b.id);
};

/**
 * A title alone does not do: nights and disasters have the same on every datacenter. An item without an identity has
 * the attempts that were handed in with its agenda, which had no nights before those were stored.
 */
const isAttemptAt = (item: HandedItem, { handIns }: Learner, { result: { drill } }: ResultRow): boolean => {
  if (item.identity !== undefined) return drill.identity === item.identity;
  return handIns.some(
    ({ items, attempted }) =>
      items.some(({ title, identity }) => title === item.title && identity === undefined) &&
      (attempted?.includes(drill.identity) ?? drill.datacenter === undefined),
  );
};

const UNVERIFIED = {
  failed: 'The check failed',
  waiting: 'Not verified. Add the file of the agenda or the drill',
  recorded: 'An old score, not checked again',
};

const attemptShortfall = ({ check, sameAs }: ResultRow, rule: ReadyRule): string | null => {
  if (check.outcome !== 'verified') return UNVERIFIED[check.outcome];
  const { score, passed } = check.played!;
  const when = rule.attempt === 'first' ? ' in the first attempt' : '';
  if (!passed) return `Not passed${when}`;
  if (score < rule.minScore) return `${score} of ${rule.minScore} required points${when}`;
  return sameAs.length > 0 && !rule.countsSame ? `The same steps as ${listed(sameAs)}` : null;
};

type Finding = Pick<JudgedItem, 'shortfall' | 'attempt'>;

/** The attempt may meet the rule, but this browser lacks its drill. */
const isUnknown = ({ attempt }: Finding): boolean => attempt?.check.outcome === 'waiting';

const judgedDrill = (learner: Learner, item: HandedItem, rule: ReadyRule): Finding => {
  const titled = resultsAt(learner, item.title);
  const attempts = titled.filter((row) => isAttemptAt(item, learner, row));
  if (attempts.length === 0)
    return {
      shortfall: titled.length > 0 ? 'Taken only for another agenda or datacenter' : 'Not attempted',
    };
  const found = attempts.map((attempt) => ({ attempt, shortfall: attemptShortfall(attempt, rule) }));
  if (rule.attempt === 'best')
    return found.find(({ shortfall }) => shortfall === null) ?? found.find(isUnknown) ?? found[0];
  // An attempt that was abandoned is not handed in, but is counted. Each browser has a first attempt, and all must pass.
  const first = found.filter(({ attempt }) => attempt.result.attempts === 1);
  return (
    first.find(({ shortfall }) => shortfall !== null) ??
    first.at(-1) ?? { shortfall: 'The first attempt was not finished, or not handed in' }
  );
};

const lessonShortfall = ({ done }: HandedItem, rule: ReadyRule): string | null => {
  if (done === undefined) return 'Not done';
  return done === 'watched' && rule.lessons === 'completed' ? 'Watched, not done by hand' : null;
};

const judgedItem = (learner: Learner, item: HandedItem, rule: ReadyRule): JudgedItem => {
  const { done: _, ...fields } = item;
  const counted = { ...fields, isCounted: isCounted(rule, item) };
  if (item.kind === 'drill') return { ...counted, ...judgedDrill(learner, item, rule) };
  const done = lessonStateOf(learner, item.title);
  const lesson = { ...counted, ...(done && { done }) };
  return { ...lesson, shortfall: lessonShortfall(lesson, rule) };
};

/** Without an agenda, the drills that a learner took are listed, but nothing says that these are all. */
const takenBy = ({ results }: Learner): HandedItem[] =>
  results.map(({ result: { drill } }) => ({ kind: 'drill', title: drill.title, identity: drill.identity }));

export const readinessOf = (learner: Learner, rule: ReadyRule): Readiness => {
  const agendas = agendasOf(learner);
  const all = agendas.length > 0 ? agendas.flatMap(({ items }) => items) : takenBy(learner);
  const distinct = new Map(all.map((item) => [`${columnKey(item)} ${item.identity}`, item]));
  const items = Array.from(distinct.values(), (item) => judgedItem(learner, item, rule));
  const judged = (verdict: Readiness['verdict'], ...missing: string[]) => ({
    verdict,
    missing,
    items,
    agendas,
  });
  if (agendas.length === 0) return judged('unjudged', 'No agenda was handed in, only single results');
  const counted = items.filter((item) => item.isCounted);
  const missing = counted.flatMap(({ title, shortfall }) => (shortfall ? `${title}: ${shortfall}` : []));
  if (counted.some((item) => item.shortfall && !isUnknown(item))) return judged('notReady', ...missing);
  if (missing.length > 0) return judged('unjudged', ...missing);
  return counted.some(({ attempt }) => attempt && verifiedScore(attempt) !== undefined)
    ? judged('ready')
    : judged('unjudged', 'No drill counts, and lessons cannot be verified');
};

export type JudgedLearner = Learner & Readiness;

export const judgedLearners = (learners: readonly Learner[], rule: ReadyRule): JudgedLearner[] =>
  learners.map((learner) => ({ ...learner, ...readinessOf(learner, rule) }));

const agendaName = ({ agenda = '', datacenter = '' }: SavedHandIn): string =>
  agenda.includes(datacenter) ? agenda : [agenda, datacenter].filter(Boolean).join(', on ');

/** Returns the title that the trainer knows, also if the learner handed in neutral names. */
export const realTitleOf = ({ attempt, title }: JudgedItem): string => attempt?.check.played?.title ?? title;

/** Returns the names of a learner's agendas, each with its datacenter. Earlier files have neither. */
export const agendaNamesOf = ({ agendas }: Readiness): string =>
  [...new Set(agendas.map(agendaName))].filter(Boolean).join('; ');

export const verdictText = ({ verdict, missing }: Readiness): string =>
  READINESS_LABELS[verdict] + (verdict === 'notReady' ? `: ${missing.length} missing` : '');

export const readyHeadline = (learners: readonly Readiness[]): string => {
  const ready = learners.filter(({ verdict }) => verdict === 'ready').length;
  const unjudged = learners.filter(({ verdict }) => verdict === 'unjudged').length;
  const rest = unjudged > 0 ? `, and ${unjudged} cannot be judged` : '';
  return `${ready} of ${learners.length} ${learners.length === 1 ? 'learner' : 'learners'} ${ready === 1 || learners.length === 1 ? 'is' : 'are'} ready${rest}.`;
};
