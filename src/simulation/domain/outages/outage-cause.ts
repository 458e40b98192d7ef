/** The cause of an outage in words, for Why?, the list of outages and the report. */
import { actionName, actionEventText } from './action-text.ts';
import { causeOf, type Cause } from './causes.ts';
import { capitalized } from '../diagnosis/wording.ts';
import { eventSentence, eventText, type NameOf } from './event-text.ts';
import type { SimEvent, SimEventName } from '../events.ts';
import type { FaultKind } from '../faults.ts';
import { DECIDES_TO_MOVE, type ExplainedOutage } from '../records/outages.ts';

/** The kind of fault that an event injected, or null. */
export const faultOf = ({ kind, data }: SimEvent): FaultKind | null =>
  kind === 'faultInjected' ? (data?.kind as FaultKind) : null;

/** The lasting faults that cost a cluster a vote, and whose vote is lost. */
export const FAULTS_OF_VOTES: Partial<Record<FaultKind, 'node' | 'witness'>> = {
  nodePowerLoss: 'node',
  partition: 'node',
  split: 'node',
  trunkLoss: 'node',
  witnessDiskFail: 'witness',
  cloudKeyChanged: 'witness',
  witnessShareDown: 'witness',
  witnessSlow: 'witness',
};

export const WITNESS_LOSSES: ReadonlySet<SimEventName> = new Set([
  'witnessLost',
  'shareWitnessLost',
  'cloudWitnessLost',
]);

const APART: ReadonlySet<FaultKind | null> = new Set<FaultKind>([
  'partition',
  'split',
  'trunkLoss',
  'siteLinkLoss',
  'pairLoss',
  'routeLoss',
  'heartbeatJitter',
  'nicFailure',
  'networkDown',
]);

/** Whether an event is a fault that can separate running nodes. The cluster may then continue on the other side. */
export const separatesNodes = (event: SimEvent): boolean => APART.has(faultOf(event));

/**
 * Describes the lack of votes, without the number left: the event omits a witness that was not worth claiming, but the
 * views count it.
 */
const shortage = ({ data }: SimEvent, isSplit: boolean): string => {
  const { total, need } = data as Record<string, number>;
  if (total === 1) return 'its only vote was not available';
  return isSplit
    ? `no side had the ${need} votes that it needed`
    : `it no longer had the ${need} of ${total} votes that it needed`;
};

/** Within this time, a cluster has noticed a failure and decided about quorum. A later stop has another cause. */
const DECISION_MS = 60_000;

export type CauseText = {
  /** Can follow "because". */
  clause: string;
  /** The same with a capital letter, and without a period. */
  sentence: string;
  /** Whole sentences on the loss of quorum that followed, or empty. */
  sequel: string;
};

const decisionIn = (chain: readonly SimEvent[]): SimEvent =>
  chain.findLast(({ kind }) => DECIDES_TO_MOVE.has(kind)) ?? chain[0];

/** Like `causeOf`, but also for an action without the events that followed from it. */
const causeOrAction = (events: readonly SimEvent[], nameOf: NameOf): Cause => {
  const cause = causeOf(events, nameOf)!;
  if (cause.event !== 'ordered') return cause;
  const text = actionEventText(events[0], nameOf);
  return { ...cause, text, sentence: capitalized(text) };
};

/** Describes a fault or action in a sentence without a period. */
export const rootSentence = (event: SimEvent, nameOf: NameOf): string =>
  causeOrAction([event], nameOf).sentence;

/**
 * Returns the cause of planned downtime. `clause` can be an action's label, for use in parentheses; `inSentence` never
 * is.
 */
export const plannedCause = (
  chain: readonly SimEvent[],
  nameOf: NameOf,
): CauseText & { inSentence: string } => {
  const event = decisionIn(chain);
  const fault = faultOf(event) && causeOf(chain, nameOf);
  const clause = fault ? fault.text : eventText(event, nameOf);
  if (event.kind !== 'ordered')
    return {
      clause,
      inSentence: clause,
      sentence: fault?.sentence ?? eventSentence(event, nameOf),
      sequel: '',
    };
  const inSentence = actionEventText(event, nameOf);
  return { clause, inSentence, sentence: capitalized(inSentence), sequel: '' };
};

/** Describes the root cause of an outage; undefined if no event of the chain is still known. */
export const outageCause = (
  chain: readonly SimEvent[],
  { planned, circumstances, memory }: Pick<ExplainedOutage, 'planned' | 'circumstances' | 'memory'>,
  nameOf: NameOf,
): CauseText | undefined => {
  const [root] = chain;
  if (!root) return undefined;
  if (planned) {
    const [cause, event] = [plannedCause(chain, nameOf), decisionIn(chain)];
    // The downtime can come long after the action began.
    return event.kind === 'ordered' ? { ...cause, sentence: capitalized(actionName(event, nameOf)) } : cause;
  }
  const { text: clause, sentence, event } = causeOrAction(chain, nameOf);
  const isApart = separatesNodes(root);
  const own = chain.find(({ kind }) => kind === 'quorumLost');
  // The cluster's stop is dropped from the history before the chain is.
  const lost = circumstances.find(({ kind }) => kind === 'quorumLost') ?? (isApart ? undefined : own);
  if (!lost || event === 'quorumLost') return { clause, sentence, sequel: '' };
  // A side that lost quorum can have left the cluster running on the other one, until that lost it too.
  const isOwn = own !== undefined && lost.at - own.at < DECISION_MS;
  const tookNodes = (root.ids.host ?? root.ids.site) !== undefined && lost.at - root.at < DECISION_MS;
  if (!isOwn && !tookNodes) return { clause, sentence, sequel: '' };
  const isSplit = isApart && isOwn;
  // That machines survive without quorum is unconfirmed (R-1354): one report saw them pause, and another restart.
  const doubt =
    isSplit && memory === undefined ? ' A real cluster may restart its virtual machines then.' : '';
  return { clause, sentence, sequel: `The cluster then lost quorum: ${shortage(lost, isSplit)}.${doubt}` };
};
