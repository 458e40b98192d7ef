/** Says how one outcome differs from another. */
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { HOUR, MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import type { PlayedAnswer, RoomOutcome, RoomQuestion } from './tabletop.ts';

/** More is worse. A difference is infinite if only one side has no way back. */
export type Difference = { service: string; timeMs: SimMs; workMs: SimMs };

/** Rounds to what is printed, so that seconds of a restart make no difference. */
const rounded = (ms: SimMs): SimMs => {
  const size = Math.abs(ms);
  const unit = size < HOUR ? MINUTE : size < 10 * HOUR ? HOUR / 10 : HOUR;
  return Math.sign(ms) * Math.round(size / unit) * unit || 0;
};

const minus = (a: SimMs | null, b: SimMs | null): SimMs =>
  a === b ? 0 : rounded((a ?? Infinity) - (b ?? Infinity));

const differenceOf = (cell: Cell, base: Cell): Difference => {
  const timeMs = minus(cell.downtimeMs, base.downtimeMs);
  const isBack = cell.downtimeMs !== null && base.downtimeMs !== null;
  return { service: cell.service, timeMs, workMs: isBack ? minus(cell.lostWorkMs, base.lostWorkMs) : 0 };
};

export const differencesOf = ({ cells }: RoomOutcome, base: RoomOutcome): Difference[] =>
  cells.map((cell, i) => differenceOf(cell, base.cells[i]));

export const sizeOf = ({ timeMs, workMs }: Difference): SimMs => Math.abs(timeMs) + Math.abs(workMs);

export const isSameOutcome = (outcome: RoomOutcome, base: RoomOutcome): boolean =>
  differencesOf(outcome, base).every((it) => sizeOf(it) === 0);

export const timeDifferenceText = (ms: SimMs): string => {
  if (!Number.isFinite(ms)) return ms > 0 ? 'never back' : 'back after all';
  return ms === 0 ? 'same time' : `${spanText(Math.abs(ms))} ${ms > 0 ? 'later' : 'sooner'}`;
};

export const workDifferenceText = (ms: SimMs): string =>
  `${spanText(Math.abs(ms))} ${ms > 0 ? 'more' : 'less'} work`;

const MAX_NAMES = 2;

/** Returns the largest gain and the largest loss, in time or work, each with the services that have it. */
export const consequencesOf = (outcome: RoomOutcome, base: RoomOutcome): string[] => {
  const all = differencesOf(outcome, base);
  return [-1, 1].flatMap((sign) => {
    const [time, work] = (['timeMs', 'workMs'] as const).map((key) =>
      Math.max(0, ...all.map((it) => sign * it[key])),
    );
    if (time + work === 0) return [];
    const [key, ms] = time >= work ? (['timeMs', sign * time] as const) : (['workMs', sign * work] as const);
    const names = all.flatMap((it) => (it[key] === ms ? it.service : []));
    const isAll = names.length > 1 && names.length === all.length;
    const isMany = !isAll && names.length > MAX_NAMES;
    const who = isAll
      ? 'Every service'
      : isMany
        ? `${names[0]} and ${names.length - 1} others`
        : listed(names);
    if (key === 'workMs')
      return `${who} ${isAll || names.length === 1 ? 'loses' : 'lose'} ${workDifferenceText(ms)}`;
    return `${who}${isMany ? ':' : ''} ${timeDifferenceText(ms)}`;
  });
};

/** Returns null unless both amounts are known in full. */
export const extraCostOf = ({ cost }: RoomOutcome, base: RoomOutcome): number | null =>
  cost?.isComplete && base.cost?.isComplete ? Math.round(cost.amount) - Math.round(base.cost.amount) : null;

export type AnswerCard = { lines: string[]; price: string | null; unseen: string | null };

/** What the card of an answer says once the room has chosen. */
export const cardOf = (
  answer: PlayedAnswer,
  { answers: [first] }: RoomQuestion,
  currency: string,
): AnswerCard => {
  const unseen = answer.unseen ? `Not simulated: ${answer.unseen}` : null;
  if (!answer.inputs) return { lines: [], price: null, unseen };
  if (answer === first) return { lines: ['As in the runbook'], price: null, unseen };
  const lines = consequencesOf(answer.outcome, first.outcome);
  const extra = extraCostOf(answer.outcome, first.outcome);
  return {
    lines: lines.length > 0 ? lines : ['No service is affected'],
    price: extra ? `Costs ${amountText(Math.abs(extra), currency)} ${extra > 0 ? 'more' : 'less'}` : null,
    unseen,
  };
};
