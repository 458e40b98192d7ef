/** A purchase in one heading and one sentence, with its drawbacks. */
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { listed, capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import type { RiskTable, Purchase, CellChange } from './table.ts';
import { downtimeText, afterText, phraseOf, spokenName } from './text.ts';
import { roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';

/** Returns how much of a missed time a purchase saves. */
const savedMs = (isMissed: boolean, before: SimMs | null, after: SimMs | null): number =>
  isMissed && after !== null ? (before ?? Infinity) - after : 0;

/** Whether a change saves more of the downtime than of the lost work. */
const gainsDowntime = ({ before, after }: CellChange): boolean => {
  const ofDowntime = savedMs(
    before.misses.downtime || before.downtimeMs === null || before.verdict === 'unjudged',
    before.downtimeMs,
    after.downtimeMs,
  );
  const ofLostWork = savedMs(
    before.misses.lostWork || before.lostWorkMs === null,
    before.lostWorkMs,
    after.lostWorkMs,
  );
  return downtimeText(before) !== downtimeText(after) && ofDowntime > 0 && ofDowntime >= ofLostWork;
};

/** Returns how much later a service is back, if the table shows it. */
const laterMsOf = ({ before, after }: CellChange): SimMs =>
  downtimeText(before) === downtimeText(after)
    ? 0
    : (after.downtimeMs ?? 0) - (before.downtimeMs ?? Infinity);

const moreLostMsOf = ({ before: { lostWorkMs: was }, after: { lostWorkMs: is } }: CellChange): SimMs =>
  was === null || is === null || roundedTimeText(was) === roundedTimeText(is) ? 0 : is - was;

/**
 * `gain` completes the sentence that `effect` begins. It tells of downtime or of lost work, whichever gains more. After
 * lost work it also tells if the service is then back in time, or later, since a newer copy can be slower to restore.
 */
export const gainOf = ({ before, after }: CellChange): { effect: string; gain: string } => {
  const subject = `${afterText(before.strike)}, ${spokenName(after.service)}`;
  const [was, is] = [before, after].map((cell) => downtimeText(cell, 'about '));
  const isOfDowntime = gainsDowntime({ before, after });
  if (!isOfDowntime && before.overload && !after.overload)
    return { effect: subject, gain: 'has enough processors' };
  if (isOfDowntime && after.downtimeMs === 0) return { effect: subject, gain: 'keeps running' };
  if (isOfDowntime) return { effect: `${subject} is back in`, gain: `${is} instead of ${was}` };
  const [lostBefore, lostAfter] = [before, after].map(({ lostWorkMs }) =>
    lostWorkMs === null ? 'all' : roundedTimeText(lostWorkMs),
  );
  const laterMs = laterMsOf({ before, after });
  const isInTime = before.misses.downtime && !after.misses.downtime && was !== is;
  const also = isInTime ? `, and is back in ${is} instead of ${was}` : '';
  const time = laterMs > 0 ? `, but is back ${roundedTimeText(laterMs)} later` : also;
  return { effect: `${subject} loses`, gain: `${lostAfter} of work instead of ${lostBefore}${time}` };
};

const SETBACKS = [
  { msOf: laterMsOf, verbs: ['is back', 'are back'], end: 'later' },
  { msOf: moreLostMsOf, verbs: ['loses', 'lose'], end: 'more work' },
];

/** Returns a sentence for each way in which a purchase makes results worse, except for what `gainOf` tells. */
export const drawbacksOf = (changes: readonly CellChange[]): string[] =>
  SETBACKS.flatMap(({ msOf, verbs, end }) => {
    const worse = changes.filter((it, i) => msOf(it) > 0 && (i > 0 || msOf !== laterMsOf));
    if (worse.length === 0) return [];
    const services = [...new Set(worse.map(({ after }) => after.service))];
    const failures = [...new Set(worse.map(({ after }) => phraseOf(after.strike)))].join(' or ');
    const amount = `${worse.length > 1 ? 'up to ' : ''}${roundedTimeText(Math.max(...worse.map(msOf)))}`;
    return `After ${failures}, ${listed(services, 2)} ${verbs[Number(services.length > 1)]} ${amount} ${end}.`;
  });

/** The price wherever a purchase is shown. A subscription has that of a year, because a sum would need its term. */
export const purchasePriceText = (
  { price, perYear, lines }: Pick<Purchase, 'price' | 'perYear' | 'lines'>,
  currency: string,
): string => {
  if (price === 0) return lines.length > 0 ? 'Not priced' : 'Free';
  return perYear === null ? amountText(price, currency) : `${amountText(perYear, currency)} a year`;
};

export const isSetting = ({ lines }: Pick<Purchase, 'lines'>): boolean => lines.length === 0;

/** Such as `Buying a NAS`, or `Log backups of SQL in NAS`. */
export const adviceText = (purchase: Purchase): string =>
  isSetting(purchase) ? capitalizeFirst(purchase.title) : `Buying ${purchase.title}`;

export const firstGainOf = ({ gains }: Purchase): CellChange => Object.values(gains)[0];

/** The changed cells, beginning with `first`, which stands for its cell. */
export const changesAfter = (first: CellChange, { changes }: Purchase): CellChange[] => [
  first,
  ...changes.filter(
    ({ before }) => before.service !== first.before.service || before.failure !== first.before.failure,
  ),
];

export const purchaseText = (
  purchase: Purchase,
  { currency }: Pick<RiskTable, 'currency'>,
): { heading: string; effect: string; gain: string; drawbacks: string[] } => ({
  heading: `${purchasePriceText(purchase, currency)}: ${purchase.title}`,
  ...gainOf(firstGainOf(purchase)),
  drawbacks: drawbacksOf(changesAfter(firstGainOf(purchase), purchase)),
});
