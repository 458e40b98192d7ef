/** Finds what the console would not have allowed in an attempt, which shows that its file was edited. */
import { mismatchInAction } from '../../simulation/domain/actions/shape-check.ts';
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import type { Attempt, TakenAction } from '../../simulation/domain/exercise/attempt.ts';
import { forbiddenBy, type Drill, type LockedArea } from '../../simulation/domain/exercise/drill.ts';
import { repairIn } from '../../simulation/domain/exercise/repairs.ts';
import { shown } from '../../simulation/domain/text/shown.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { isOffered } from '../drill/play.ts';

const ofChoices = (
  drill: Drill,
  { variant, hints, answers, repairs, evidence = [] }: Attempt,
): string | null => {
  if (variant >= drill.variants.length)
    return 'The attempt names a hidden cause that the drill does not have.';
  if (hints < 0 || hints > drill.hints.length) return `The drill has no way to take ${hints} hints.`;
  if (answers.some((answer, index) => answer !== null && !drill.questions[index]?.answers[answer]))
    return 'The attempt has an answer that the drill does not offer.';
  if (!evidence.every((one) => isOffered(drill, one)))
    return 'The attempt has evidence that the drill does not offer.';
  const unknown = repairs.find(({ repair }) => !repairIn(drill, repair));
  return unknown ? `The drill does not offer the repair ${shown(unknown.repair)}.` : null;
};

const ofTimes = (
  { takeoverMs, scenario }: Drill,
  { actions, repairs, evidence = [], finishedAt }: Attempt,
): string | null => {
  if (finishedAt === null) return 'The attempt was not finished.';
  const isInOrder = (list: readonly { at: SimMs }[]) =>
    [takeoverMs, ...list.map(({ at }) => at), finishedAt, scenario.untilMs].every(
      (at, index, times) => index === 0 || times[index - 1] <= at,
    );
  if (!isInOrder([])) return 'The attempt was finished outside the time of the drill.';
  if (!isInOrder(actions)) return 'An action lies before the takeover, after Finish or out of order.';
  if (!isInOrder(evidence))
    return 'Evidence was requested before the takeover, after Finish or out of order.';
  return isInOrder(repairs)
    ? null
    : 'A repair was requested before the takeover, after Finish or out of order.';
};

const FORBIDDEN_CHANGES: Record<LockedArea, string> = {
  faults: 'heals a fault at once, but a repair takes time',
  services: 'changes the services, which a drill does not allow',
  customers: 'changes the number of customers, which a drill does not allow',
  stores: 'changes the backup stores, which a drill does not allow',
};

const ofAction = ({ scenario }: Drill, { at, name, args }: TakenAction): string | null => {
  const when = `At ${timeText(scenario.startsAt, at)}`;
  if (name === 'injectFault') return `${when}, the attempt injects a fault, which a drill does not allow.`;
  const fixed = forbiddenBy(name);
  if (fixed) return `${when}, the attempt ${FORBIDDEN_CHANGES[fixed]}.`;
  const isKnown = mismatchInAction({ name, args }) === null;
  return isKnown ? null : `${when}, the attempt has an action that the console cannot send: ${shown(name)}.`;
};

/** Returns the first reason, or null if the attempt is possible. */
export const impossibleIn = (drill: Drill, attempt: Attempt): string | null =>
  ofChoices(drill, attempt) ??
  ofTimes(drill, attempt) ??
  attempt.actions.map((action) => ofAction(drill, action)).find((reason) => reason !== null) ??
  null;
