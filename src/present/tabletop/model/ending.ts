/** The result of an exercise, which the stage shows and the record prints. */
import { returnText, spokenName } from '../../../plan/risks/model/table/text.ts';
import { amountText, countedText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { isMiss, weightOf } from '../../../simulation/domain/failures/judge.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { roundedTimeText, spanText } from '../../../simulation/domain/targets/time-text.ts';
import { capitalizeFirst, listed } from '../../../simulation/domain/text/listed.ts';
import { HOUR, type SimMs } from '../../../simulation/domain/units.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  consequencesOf,
  differencesOf,
  extraCostOf,
  sizeOf,
  timeDifferenceText,
  workDifferenceText,
  type Difference,
} from './consequences.ts';
import {
  toldAfter,
  type AnsweredScene,
  type PlayedAnswer,
  type RoomAction,
  type RoomOutcome,
  type Tabletop,
  type TabletopStep,
} from './tabletop.ts';

export type ResultBar = { ms: SimMs | null; text: string; lost: string };

/** `hasOtherLoss`: the two bars differ in their lost work. */
export type ServiceEnding = {
  name: string;
  ours: ResultBar;
  planned: ResultBar;
  difference: string;
  hasOtherLoss: boolean;
  allowedMs: SimMs | null;
  isMissed: boolean;
  costPerHour: number;
};

export type DecisionEnding = { answer: PlayedAnswer; consequence: string; extraCost: string };
export type RecordedEnding = { scene: AnsweredScene; text: string; isLate: boolean };

/** `services` begin with those that differ most, and `decisions` with the dearest. A cost is null where a service does not come back. */
export type Ending = {
  headline: string;
  costs: Record<'ours' | 'planned', string | null>;
  services: ServiceEnding[];
  decisions: DecisionEnding[];
  recorded: RecordedEnding[];
};

const barOf = (cell: Cell): ResultBar => ({
  ms: cell.downtimeMs,
  text: cell.downtimeMs === 0 ? 'not down' : cell.lostWorkMs === null ? 'no copy' : returnText(cell),
  lost:
    cell.downtimeMs === null || cell.lostWorkMs === null
      ? 'all'
      : cell.lostWorkMs === 0
        ? 'no work'
        : roundedTimeText(cell.lostWorkMs),
});

const larger = (a: number, b: number): number => (a === b ? 0 : b > a ? 1 : -1);

/** A difference counts by what an hour of its service costs, so that an archive does not lead the result. */
const servicesOf = ({ ours, planned, rows }: TabletopStep): (ServiceEnding & Difference)[] =>
  differencesOf(ours, planned)
    .map((difference, i) => ({
      ...difference,
      name: difference.service,
      ours: barOf(ours.cells[i]),
      planned: barOf(planned.cells[i]),
      difference: timeDifferenceText(difference.timeMs),
      hasOtherLoss: difference.workMs !== 0,
      allowedMs: ours.cells[i].allowed.downtimeMs,
      isMissed: isMiss(ours.cells[i]),
      costPerHour: rows[i].costPerHour,
      weight: weightOf(rows[i]),
    }))
    .sort(
      (a, b) =>
        larger(a.weight * sizeOf(a), b.weight * sizeOf(b)) ||
        larger(a.weight * (a.ours.ms ?? Infinity), b.weight * (b.ours.ms ?? Infinity)),
    );

const targetText = ({ cells }: RoomOutcome, planned: RoomOutcome): string | null => {
  if (cells.some(isMiss))
    return planned.cells.some(isMiss) ? 'Even the runbook misses our target' : 'We miss our target';
  return cells.some(({ verdict }) => verdict === 'met') ? 'We meet our target' : null;
};

const headlineOf = ({ ours, planned }: TabletopStep, [first]: (ServiceEnding & Difference)[]): string => {
  const lost = ours.cells.filter(({ downtimeMs }) => downtimeMs === null);
  if (lost.length > 0) {
    const who = capitalizeFirst(
      listed(
        lost.map(({ service }) => spokenName(service)),
        2,
      ),
    );
    const isPlanned = lost.length === planned.cells.filter(({ downtimeMs }) => downtimeMs === null).length;
    return `${who} ${lost.length > 1 ? 'do' : 'does'} not come back${isPlanned ? ', even with the runbook' : ' after our decisions'}.`;
  }
  const target = targetText(ours, planned);
  const who = spokenName(first.name);
  const { timeMs, workMs } = first;
  const isOfWork = Math.abs(workMs) > Math.abs(timeMs);
  const ms = isOfWork ? workMs : timeMs;
  const change = isOfWork
    ? `loses ${workDifferenceText(ms)}`
    : ms > 0
      ? `waits ${spanText(ms)} longer`
      : `is back ${timeDifferenceText(ms)}`;
  const what =
    ms === 0 ? `${who} is back after ${first.ours.text}, as planned.` : `${who} ${change} than planned.`;
  const isContrast = ms !== 0 && ms > 0 !== ours.cells.some(isMiss);
  return target ? `${target}, ${isContrast ? 'but' : 'and'} ${what}` : capitalizeFirst(what);
};

/** Each decision is compared with the runbook's answer after the same earlier ones, so the extra costs add up to the whole. */
const decisionsOf = ({ past, currency }: TabletopStep): DecisionEnding[] => {
  const [dearest, ...others] = past
    .filter(({ chosen, answers }) => chosen.inputs && chosen.id !== answers[0].id)
    .map(({ chosen: answer, answers: [{ outcome: base }] }) => {
      const extra = extraCostOf(answer.outcome, base);
      const differences = differencesOf(answer.outcome, base);
      const isOnlyWork = extra === 0 && differences.some(({ workMs }) => workMs !== 0);
      return {
        answer,
        consequence: consequencesOf(answer.outcome, base).join(', ') || 'No service is affected',
        extraCost: extra === null || isOnlyWork ? 'Not priced' : amountText(extra, currency),
        weight: differences.some(({ timeMs }) => timeMs === Infinity) ? Infinity : Math.abs(extra ?? 0),
        size: sumOf(differences, sizeOf),
        isOnlyWork,
      };
    })
    .sort((a, b) => larger(a.weight, b.weight) || larger(a.size, b.size));
  // Lost work has no price, but may be the worst.
  return dearest ? [dearest, ...others.sort((a, b) => Number(b.isOnlyWork) - Number(a.isOnlyWork))] : [];
};

const recordedOf = (
  scene: AnsweredScene,
  { past, ours }: TabletopStep,
  hours: number | null,
): RecordedEnding => {
  const { toldAt, done } = scene.chosen;
  if (toldAt === undefined) return { scene, text: done, isLate: false };
  const endMs = Math.max(scene.atMs, ...ours.cells.map(({ downtimeMs }) => downtimeMs ?? Infinity));
  const afterMs = (toldAt === 'end' ? endMs : toldAt === 'never' ? Infinity : toldAt) - past[0].atMs;
  if (afterMs === Infinity) return { scene, text: 'Not told', isLate: true };
  if (hours === null)
    return { scene, text: `Told after ${spanText(afterMs)}, deadline unknown`, isLate: false };
  const lateMs = afterMs - hours * HOUR;
  return lateMs > 0
    ? { scene, text: `Told ${spanText(lateMs)} too late`, isLate: true }
    : { scene, text: `Told within ${hours} h`, isLate: false };
};

export const endingOf = (step: TabletopStep, deadlineHours: number | null): Ending => {
  const services = servicesOf(step);
  const costText = ({ cost }: RoomOutcome) =>
    cost && countedText(cost.amount, step.currency, cost.isComplete);
  return {
    headline: headlineOf(step, services),
    costs: { ours: costText(step.ours), planned: costText(step.planned) },
    services,
    decisions: decisionsOf(step),
    recorded: step.past.flatMap((scene) =>
      scene.chosen.inputs ? [] : recordedOf(scene, step, deadlineHours),
    ),
  };
};

/** Returns the actions that follow from an answer or from the deadline, and then those that were added. */
export const actionsOf = (step: TabletopStep, { actions, deadlineHours, strike }: Tabletop): RoomAction[] => {
  const who = toldAfter(strike);
  const isLate = step.past.some((scene) => recordedOf(scene, step, deadlineHours).isLate);
  const suggested = [
    ...step.past.flatMap(({ chosen: { id, action } }) => (action ? { id, text: action } : [])),
    ...(deadlineHours === null ? [{ id: 'deadline', text: `Find out by when the ${who} must be told` }] : []),
    ...(isLate ? [{ id: 'late', text: `Name who tells the ${who} in time` }] : []),
  ].map((it): RoomAction => ({ ...it, owner: '', date: '' }));
  const entered = new Map(actions.map((it) => [it.id, it]));
  const own = actions.filter(({ id }) => suggested.every((it) => it.id !== id));
  return [...suggested.map((it) => entered.get(it.id) ?? it), ...own].filter(({ isRemoved }) => !isRemoved);
};
