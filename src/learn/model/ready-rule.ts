/** The trainer's rule for who is ready. */
import { FULL_SCORE, PASSING_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import { FNV_START, fold } from '../../simulation/domain/text/text-hash.ts';
import { columnKey, type ClassColumn } from './class-grid.ts';

export type ReadyRule = {
  /** The items that do not count, by `ruleKeyOf`. An item that the trainer has not seen yet therefore counts. */
  leftOut: number[];
  minScore: number;
  attempt: 'best' | 'first';
  /** `watched` also accepts a lesson that was done with Do it for me. */
  lessons: 'completed' | 'watched';
  /** Whether an attempt counts although another learner has the same actions at the same milliseconds. */
  countsSame: boolean;
};

export const DEFAULT_RULE: ReadyRule = {
  leftOut: [],
  minScore: PASSING_SCORE,
  attempt: 'best',
  lessons: 'completed',
  countsSame: false,
};

export const MIN_SCORES = [PASSING_SCORE, 75, 80, 85, 90, 95, FULL_SCORE];

export const isReadyRule = (value: unknown): value is ReadyRule => {
  const { leftOut, minScore = 0, attempt, lessons, countsSame } = new Object(value) as Partial<ReadyRule>;
  return (
    Array.isArray(leftOut) &&
    MIN_SCORES.includes(minScore) &&
    (attempt === 'best' || attempt === 'first') &&
    (lessons === 'completed' || lessons === 'watched') &&
    typeof countsSame === 'boolean'
  );
};

/** Returns a hash, because a title can have real names, and the rule is stored without asking. */
export const ruleKeyOf = (item: ClassColumn): number => fold(columnKey(item), FNV_START);

export const isCounted = ({ leftOut }: ReadyRule, item: ClassColumn): boolean =>
  !leftOut.includes(ruleKeyOf(item));

/** Returns the rule in words. It names at most `max` of the `items` that do not count. */
export const ruleText = (rule: ReadyRule, items: readonly ClassColumn[], max = Infinity): string => {
  const leftOut = [...new Set(items.flatMap((item) => (isCounted(rule, item) ? [] : `"${item.title}"`)))];
  return [
    `Every drill of the learner's agenda is passed with ${rule.minScore} points${rule.minScore < FULL_SCORE ? ' or more' : ''} in ${rule.attempt === 'first' ? 'the first' : 'any'} attempt,`,
    `and every lesson is done${rule.lessons === 'completed' ? ' by hand' : ' or watched'}.`,
    rule.countsSame && "An attempt with another learner's steps counts too.",
    leftOut.length > 0 && `Not counted: ${listed(leftOut, max)}.`,
  ]
    .filter(Boolean)
    .join(' ');
};
