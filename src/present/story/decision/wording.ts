/** The short phrases in which the talk about a decision gives the outcomes and amounts of Cost. */
import { noWayBackText, outcomeTimeText, failureText } from '../../../plan/options/model/cell-text.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import type { JudgedOutcome } from '../../../plan/options/model/judge.ts';
import { waitsForRepair } from '../../../plan/options/model/remaining.ts';
import {
  type DesignCandidate,
  type FailureOutcome,
  hasNoWayBack,
} from '../../../plan/options/model/table.ts';
import { roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Outline } from './outline.ts';

/** What one such outage costs; null where the paper gives no amount either. */
export const outageLossText = (
  outcome: FailureOutcome,
  { workingHour, decision }: Outline,
): string | null => {
  const cost = outcome.kind === 'patching' || outcome.overload ? 0 : outcome.workingHours * workingHour;
  return cost >= 1 && outcome.downtimeMs !== null ? roughText(cost, decision.currency) : null;
};

export const hostsText = ({ hosts, shape }: DesignCandidate): string =>
  formatQuantity(hosts, 'host') + (shape.sites === 2 ? ' in two sites' : '');

/** A room takes the "~" of Cost for a minus. */
export const spokenDowntime = (outcome: FailureOutcome): string => outcomeTimeText(outcome, 'about ');

/**
 * Says what a failure does, in sentences from the fullest to the shortest. An outage that ends by itself within its target
 * is told by its end, so that it does not sound worse than one that stops fewer machines for longer.
 */
export const effectTexts = (outcome: JudgedOutcome): string[] => {
  const { kind, downtimeMs, machines, overload, isTooLong } = outcome;
  const [failure, time] = [failureText(outcome), spokenDowntime(outcome)];
  if (downtimeMs === null) return [`${failure} has an unknown result`];
  if (hasNoWayBack(outcome))
    return [`${failure} leaves ${noWayBackText(outcome)}`, `${failure} leaves no way back`];
  if (overload) return [`${failure} overloads the other hosts`];
  if (downtimeMs === 0) return [`${failure} stops no machine`];
  if (!isTooLong && !waitsForRepair(outcome))
    return kind === 'patching'
      ? [`patching pauses work for ${time}`]
      : [`work resumes ${time} after ${failure}`, `work resumes after ${time}`];
  const stopped = machines > 0 ? formatQuantity(machines, 'machine') : 'work';
  return [`${failure} stops ${stopped} for ${time}`, `${failure} stops ${stopped}`];
};

/** The downtime, and the reason for a miss that the downtime does not explain. */
export const outcomeResultText = (outcome: JudgedOutcome): string => {
  const { overload, losesTooMuch, lostWorkMs } = outcome;
  if (hasNoWayBack(outcome)) return spokenDowntime(outcome);
  if (losesTooMuch) return `${spokenDowntime(outcome)}, loses ${roundedTimeText(lostWorkMs)}`;
  return overload ? `${spokenDowntime(outcome)}, overloaded` : spokenDowntime(outcome);
};

export const outcomeCellText = (outcome: JudgedOutcome): string =>
  `${outcome.status === 'missed' ? '✗ ' : ''}${outcomeResultText(outcome)}`;

/** Counts as the audience reads: numbers, signs and units of one letter are no words. */
export const readWordsIn = (text: string): number =>
  text.split(/\s+/).filter((word) => /\p{L}{2}/u.test(word)).length;
