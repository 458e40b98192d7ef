/** What the signer must know before working hardware is retired: why, what gets worse, and when it pays off. */

import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { listed, capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { designPhraseOf } from './alternatives.ts';
import { outcomeTimeText, lostWorkText, failureText } from './cell-text.ts';
import { bestOf, type DesignColumn, type Recommendation } from './recommend.ts';
import {
  FAILURES,
  isSmaller,
  type FailureOutcome,
  targetRowOf,
  staffTimeIn,
  type BillLine,
  sameFailureIn,
} from './table.ts';
import { TARGET_ROWS } from '../../../simulation/domain/targets/targets.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

const isReplacement = ({ design, bill }: DesignColumn): boolean =>
  design.source.kind === 'new' && Boolean(bill.perYearToday);

/** A pool cannot shrink in place. */
export const rebuildsPool = ({ design, bill }: DesignColumn, { yours }: Recommendation): boolean =>
  design.rebuilt !== undefined &&
  yours.design.shape.storage === 'pool' &&
  bill.lines.some(({ items }) => items.some(({ isMigration }) => isMigration));

/** Whether the design buys a host while it retires another. */
export const swapsHosts = (column: DesignColumn): boolean => {
  const { rebuilt } = column.design;
  return rebuilt ? rebuilt.added > 0 && rebuilt.kept < rebuilt.of : isReplacement(column);
};

/** Hosts that still work are replaced, retired or moved to another site. */
const givesUpHosts = ({ design }: DesignColumn, { alreadyOwned }: Recommendation): boolean =>
  alreadyOwned &&
  !design.isProposed &&
  (design.source.kind === 'new' || (isSmaller(design.source) && design.keeps !== undefined));

/**
 * Returns the best design on the same platform that keeps the hosts or storage that `chosen` gives up; a costlier one
 * would flatter `chosen`. Null if it is cheaper, which makes it a rival.
 */
const bestRetainingColumn = (chosen: DesignColumn, result: Recommendation): DesignColumn | null => {
  const { source, replaces, staysOnVmware, keeps } = chosen.design;
  const keepsMore = ({ design }: DesignColumn) =>
    design.source.kind === 'new'
      ? replaces.storage && !design.replaces.storage
      : source.kind === 'new' || !design.keeps;
  const kept = bestOf(
    result.all.filter((one) => one.design.staysOnVmware === staysOnVmware && keepsMore(one)),
  );
  return givesUpHosts(chosen, result) && !keeps?.moved && kept && kept.bill.total >= chosen.bill.total
    ? kept
    : null;
};

export const retainingText = (chosen: DesignColumn, result: Recommendation): string => {
  const kept = bestRetainingColumn(chosen, result);
  if (!kept) return '';
  const targetsClause =
    kept.missed.length === 0
      ? 'meets our targets too, but'
      : `misses ${kept.missed.length} of our targets, and`;
  return `${capitalizeFirst(designPhraseOf(kept, result))} ${targetsClause} costs ${amountText(kept.bill.total - chosen.bill.total, result.currency)} more.`;
};

/** The placement of the machines alone changes restart times by a few minutes. */
const NOTICEABLE = 5 * MINUTE;

const waitsForSite = ({ assumed }: FailureOutcome): boolean => assumed.includes('siteDestroyedMinutes');

const isLonger = ({ downtimeMs: after }: FailureOutcome, { downtimeMs: before }: FailureOutcome): boolean =>
  after !== null && before !== null && after > before + Math.max(NOTICEABLE, before / 10);

const timesText = (after: FailureOutcome, before: FailureOutcome): string =>
  `(${outcomeTimeText(after, '').toLowerCase()}, now ${outcomeTimeText(before, '').toLowerCase()})`;

/** The worst machine hides that a service loses its replica, as long as another has none. */
const serviceSetback = (phrase: string, after?: FailureOutcome, before?: FailureOutcome): string[] => {
  const today = new Map(before?.services?.map(({ name, cases }) => [name, cases[0]]));
  const worse = after?.services?.filter(
    ({ name, cases }) => today.has(name) && isLonger(cases[0], today.get(name)!),
  );
  if (!worse?.length) return [];
  const [{ name, cases }] = worse;
  const others = worse.length > 1 ? `, and ${formatQuantity(worse.length - 1, 'other service')}` : '';
  return [`${name} after ${phrase} ${timesText(cases[0], today.get(name)!)}${others}`];
};

const setbackText = (after: FailureOutcome, today: FailureOutcome): string | string[] => {
  const before = sameFailureIn(today, after);
  // The accepted risk or the target gives the figures.
  if (waitsForSite(after) && !waitsForSite(before)) return 'no second site';
  const phrase = failureText(after);
  return isLonger(after, before)
    ? `${phrase} ${timesText(after, before)}`
    : serviceSetback(phrase, after, before);
};

/** A row shows only the worst machine, so one unclustered host hides that the clusters of an import lose their failover. */
const lostFailover = ({ design }: DesignColumn, yours: DesignColumn): string[] => {
  const names = (yours.design.clusters ?? []).flatMap(({ name, margin }) => (margin ? name : []));
  const isHidden = !design.hasCluster && yours.design.outcomes.host!.assumed.length > 0;
  return isHidden && names.length > 0 ? [`no failover in ${listed(names, 3)}`] : [];
};

/**
 * Describes the largest loss of work that grows, with its failure, since another may lose far more today. The loss of a
 * site without a copy is listed among the accepted risks.
 */
const lossText = (chosen: DesignColumn, yours: DesignColumn): string[] =>
  FAILURES.map((kind) => [chosen, yours].map(({ design }) => design.outcomes[kind]!))
    .filter(
      ([after, before]) =>
        after.downtimeMs !== null &&
        before.downtimeMs !== null &&
        // With the same storage, waiting for its repair instead of failing over still loses nothing.
        !(after.kind === 'storage' && chosen.design.keeps?.moved) &&
        !waitsForSite(after) &&
        after.lostWorkMs > 1.1 * before.lostWorkMs,
    )
    .sort(([a], [b]) => b.lostWorkMs - a.lostWorkMs)
    .slice(0, 1)
    .map(
      ([after, { lostWorkMs }]) =>
        `lost work after ${failureText(after)} (${lostWorkText(after.lostWorkMs)}, now ${lostWorkMs > 0 ? lostWorkText(lostWorkMs) : 'none'})`,
    );

/**
 * Lists the failures that the open datacenter tolerates better than a design with other or fewer hosts, one for each
 * row.
 */
export const setbacksOf = (chosen: DesignColumn, { yours }: Recommendation): string[] =>
  isReplacement(chosen) ||
  chosen.design.rebuilt ||
  chosen.design.clusters?.some(({ replaces }) => replaces > 0) ||
  isSmaller(chosen.design.source)
    ? TARGET_ROWS.flatMap((row) =>
        FAILURES.filter((kind) => targetRowOf(kind) === row)
          .toReversed()
          .flatMap((kind) => setbackText(chosen.design.outcomes[kind]!, yours.design.outcomes[kind]!))
          .slice(0, 1),
      ).concat(
        serviceSetback('ransomware', chosen.design.outcomes.site?.attack, yours.design.outcomes.site?.attack),
        lostFailover(chosen, yours),
        lossText(chosen, yours),
        // For an import, today's number of copies may be a guess.
        !yours.design.clusters && chosen.design.copies < yours.design.copies && chosen.design.copies > 0
          ? `${chosen.design.copies} copies on the drives (now ${yours.design.copies})`
          : [],
      )
    : [];

/** Returns the yearly saving. Staff time does not count, since salaries continue. */
export const cashSaved = ({ bill }: DesignColumn): number =>
  (bill.perYearToday ?? 0) -
  bill.perYear -
  Math.max(0, staffTimeIn(bill.linesToday ?? []) - staffTimeIn(bill.lines));

/** Null unless lower running costs repay the purchase within the term. */
export const paybackMonths = (column: DesignColumn, { years }: Recommendation): number | null => {
  const [{ bill }, saved] = [column, cashSaved(column)];
  return bill.now > 0 && saved * years >= bill.now ? Math.ceil((12 * bill.now) / saved) : null;
};

const TODAY: Partial<Record<BillLine['key'], string>> = {
  support: 'support',
  running: 'administration, power and racks',
  site: 'second site',
  onCall: 'on-call pay',
};

/** Where the yearly difference to today comes from. Empty if all hosts stay as they are. */
export const replacingText = (chosen: DesignColumn, result: Recommendation): string => {
  const [{ lines, linesToday }, { currency }] = [chosen.bill, result];
  if (!linesToday || !givesUpHosts(chosen, result)) return '';
  const staffTime = staffTimeIn(linesToday) - staffTimeIn(lines);
  return sentences(
    `${linesToday.map(({ key, perYear }) => `${amountText(perYear, currency)} ${TODAY[key]}`).join(', ')}.`,
    staffTime > 0 && `The design frees ${amountText(staffTime, currency)} of staff time, which is not cash.`,
    'We count no resale.',
  );
};
