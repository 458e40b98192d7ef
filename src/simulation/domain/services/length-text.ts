/** Describes how long a service was in which state. A part of an outage is never presented as the whole. */
import { formatDuration, formatElapsed } from '../../../lib/format/format.ts';
import { SECOND } from '../units.ts';
import type { ServiceOutage } from './status.ts';

const beyondText = ({ stateBefore, stateAfter, to }: ServiceOutage): string => {
  const before = stateBefore !== 'Available' && `${stateBefore.toLowerCase()} before`;
  const after = to !== null && stateAfter !== 'Available' && `${stateAfter.toLowerCase()} afterward`;
  if (before && after && stateBefore === stateAfter) return ` (also ${before} and afterward)`;
  return before || after ? ` (also ${[before, after].filter(Boolean).join(' and ')})` : '';
};

/**
 * Such as "Unavailable for 2 min 37 s, degraded for 41 s so far". Less than a second of Degraded is omitted beside
 * Unavailable.
 */
export const outageLengthText = (outage: ServiceOutage): string => {
  const { unavailableMs, degradedMs, state, stateAfter, to } = outage;
  const lasting = to === null && stateAfter;
  const timeOf = (one: typeof state, ms: number) =>
    one === lasting ? `${formatElapsed(ms)} so far` : formatDuration(ms);
  const worst = `${state} for ${timeOf(state, state === 'Unavailable' ? unavailableMs : degradedMs)}`;
  const hasBoth = state === 'Unavailable' && (degradedMs >= SECOND || lasting === 'Degraded');
  return `${worst}${hasBoth ? `, degraded for ${timeOf('Degraded', degradedMs)}` : ''}${beyondText(outage)}`;
};
