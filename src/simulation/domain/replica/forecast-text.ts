/** The texts of the forecast for a failover to replicas. */
import { approximateTimeText, machinesText, sentences, type TextContext } from '../diagnosis/wording.ts';
import { remainingWaitText, type WithWait } from '../forecasts/move-price.ts';
import { refusalText } from '../refusals.ts';
import { reasonAndNext } from '../refusals/refusal-info.ts';
import { joinedLoss, copyLossText } from '../array-replication/loss.ts';
import type { ReplicaFailoverChoice, ReplicaVmForecast } from './replica.ts';

type Names = Pick<TextContext, 'nameOf'>;

/** Summarizes the forecast for the `machines` that would be failed over. Their own time is told only if the people's is not known. */
export const forecastText = (
  kind: ReplicaFailoverChoice['kind'],
  machines: readonly ReplicaVmForecast[],
  textContext: Names,
  wait: WithWait,
): string => {
  const ready = machines.filter(({ readyInMs }) => readyInMs !== null);
  const ms = Math.max(0, ...ready.map(({ readyInMs }) => readyInMs!));
  if (kind === 'test')
    return sentences(
      'Users notice nothing.',
      ready.length > 0 &&
        `Once you start ${ready.length === 1 ? 'it, the test boots' : 'them, the tests boot'} within ${approximateTimeText(ms)}.`,
    );
  const loss = joinedLoss(machines.map((it) => ({ ...it, workLostMs: it.workLostMs! })));
  const who = machinesText(
    ready.map(({ vm }) => vm),
    textContext,
  );
  const paused = machines.flatMap(({ vm, turnsOff }) => (turnsOff ? vm : []));
  return sentences(
    paused.length > 0 &&
      `${machinesText(paused, textContext)} would be turned off first, which loses all data in memory.`,
    remainingWaitText(wait) ||
      (ready.length > 0 && `${who} would be available again within ${approximateTimeText(ms)}.`),
    `The failover loses ${copyLossText(loss, machines.length)}.`,
  );
};

const MAX_REMARKS = 5;

const shortened = (texts: readonly string[]): string[] => {
  const all = [...new Set(texts)];
  const more = all.length - MAX_REMARKS;
  return more > 1 ? [...all.slice(0, MAX_REMARKS), `There are ${more} more warnings.`] : all;
};

type Tried = readonly Pick<ReplicaVmForecast, 'refusal'>[];

const refusalsIn = (machines: Tried): string[] =>
  machines.flatMap(({ refusal }) => (refusal ? reasonAndNext(refusalText(refusal)) : []));

export const refusalRemarks = (machines: Tried): string[] => shortened(refusalsIn(machines));

/** Lists refusals first, then failures, then cautions. */
export const forecastRemarks = (machines: readonly ReplicaVmForecast[], { nameOf }: Names): string[] => {
  const named = ({ vm }: ReplicaVmForecast, text: string) =>
    machines.length > 1 ? `${nameOf(vm)}: ${text}` : text;
  return shortened([
    ...refusalsIn(machines),
    ...machines.flatMap((it) => (it.failure ? `${nameOf(it.vm)} would not be available. ${it.failure}` : [])),
    ...machines.flatMap((it) => it.cautions.map((text) => named(it, text))),
  ]);
};
