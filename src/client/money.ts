/** Loads the figures of money, and the amounts that the engine calculates from them. */
import { useEffect, useRef, useState } from 'react';
import type { PeriodCost } from '../domain/money/period-cost.ts';
import type { SimMs } from '../domain/units.ts';
import { useAsked } from './queries.ts';

/** Loaded again when `fresh` changes. */
export const useMoney = (fresh: string | number) => useAsked('money', { fresh });

export const useCostPlan = (fresh: string | number) => useAsked('costPlan', { fresh });

const AGAIN_MS = 1_000;

/** Follows a text, at most once a second while the clock runs. */
const usePaced = (text: string, isPlaying: boolean): string => {
  const [paced, setPaced] = useState(text);
  const changedAt = useRef(-Infinity);
  useEffect(() => {
    if (text === paced) return;
    const timer = setTimeout(
      () => {
        changedAt.current = performance.now();
        setPaced(text);
      },
      Math.max(0, changedAt.current + AGAIN_MS - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [text, paced]);
  return isPlaying ? paced : text;
};

type Moment = { at: SimMs; facts: readonly { id: number }[]; transport: { mode: string } };

/**
 * The cost of the incident that is in progress, or else of the last one. It is loaded after events, and once a second
 * while it grows. Undefined until it is known.
 */
export const useIncidentCost = ({ at, facts, transport }: Moment, enabled = true): PeriodCost | undefined => {
  const [isGrowing, setGrowing] = useState(false);
  const isPlaying = transport.mode === 'playing';
  const fresh = usePaced(`${facts.at(-1)?.id} ${isGrowing || !isPlaying ? at : ''}`, isPlaying);
  const { data } = useAsked('cost', { fresh, enabled });
  if (data && data.perHour > 0 !== isGrowing) setGrowing(!isGrowing);
  return data;
};
