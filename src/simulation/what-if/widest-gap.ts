/** Finds the instant at which Compare opens. */
import type { Comparison, Pair } from '../domain/replay/comparison.ts';
import { NOISE } from '../domain/replay/real-gap.ts';
import type { SimSpan } from '../domain/services/intervals.ts';
import { SECOND, type SimMs } from '../domain/units.ts';
import type { ReplayRun } from './replay.ts';

/** This long after the sides diverge, both still show the cause of the difference. */
const SETTLED_MS = 5 * SECOND;

/** Returns the longest of the periods in which the numbers of open spans differ most. Shorter ones than the noise do not count. */
export const widestGapOf = (left: readonly SimSpan[], right: readonly SimSpan[]): SimSpan | undefined => {
  const steps = new Map<SimMs, number>();
  const add = (at: SimMs, step: number) => steps.set(at, (steps.get(at) ?? 0) + step);
  for (const [spans, step] of [[left, 1] as const, [right, -1] as const])
    for (const { from, to } of spans) {
      add(from, step);
      add(to, -step);
    }
  const changes = [...steps].filter(([, step]) => step !== 0).sort(([a], [b]) => a - b);
  let count = 0;
  return changes
    .map(([from, step], i) => ({ from, to: changes[i + 1]?.[0] ?? from, gap: Math.abs((count += step)) }))
    .filter(({ from, to, gap }) => gap > 0 && to - from >= NOISE.ms)
    .sort((a, b) => b.gap - a.gap || b.to - b.from - (a.to - a.from))
    .at(0);
};

/**
 * The start of the first differing outage would be a poor choice: both sides look the same until one recovers. Sides
 * that never differ open in their longest part.
 */
export const widestGapAt = (
  { left, right, until }: Pick<Comparison, 'left' | 'right' | 'until'>,
  runs: Pair<ReplayRun>,
): SimMs => {
  const downIn = ({ outages }: ReplayRun) => outages.map(({ from, to }) => ({ from, to: to ?? until }));
  const span =
    widestGapOf(left.bar.parts, right.bar.parts) ??
    widestGapOf(downIn(runs.left), downIn(runs.right)) ??
    left.bar.parts.toSorted((a, b) => b.to - b.from - (a.to - a.from)).at(0);
  return span ? span.from + Math.min(SETTLED_MS, Math.floor((span.to - span.from) / 2)) : until;
};
