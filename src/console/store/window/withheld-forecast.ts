import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { DatacenterState } from '../datacenter-store.ts';

/** Whether a lesson is on its first page, which asks for a guess that a forecast would give away. */
export const isGuessing = ({ exercise }: DatacenterState): boolean =>
  exercise?.kind === 'lesson' && exercise.place.step === 0;

/** Returns why failure forecasts are hidden, or null if they are shown. */
export const withheldForecast = (state: DatacenterState): string | null => {
  if (state.isRedacted) return HIDDEN.forecast;
  return isGuessing(state) ? 'The forecast appears after your guess.' : null;
};
