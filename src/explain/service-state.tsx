/** The state of a service, as every view shows it. */
import type { ServiceState } from '../domain/services/service.ts';
import type { ServiceOutage } from '../domain/services/status.ts';
import { formatDuration, formatElapsed } from '../format/format.ts';
import { StatusBadge, type Status } from '../ui/status-badge.tsx';

/** Planned downtime has the color of work in progress. */
export const statusOfService = (state: ServiceState, planned = false): Status => {
  if (state === 'Available') return 'ok';
  if (planned) return 'busy';
  return state === 'Degraded' ? 'warning' : 'error';
};

export function ServiceBadge({ state, planned }: { state: ServiceState; planned?: boolean | undefined }) {
  return <StatusBadge status={statusOfService(state, planned)} text={state} />;
}

/** Such as "Unavailable for 2 min 37 s". Less than a second in a state is not worth telling beside the other. */
export const lengthText = ({ unavailableMs, degradedMs, state, to }: ServiceOutage): string => {
  const ms = state === 'Unavailable' ? unavailableMs : degradedMs;
  const more =
    state === 'Unavailable' && degradedMs >= 1_000 ? `, degraded for ${formatDuration(degradedMs)}` : '';
  return `${state} for ${(to === null ? formatElapsed : formatDuration)(ms)}${more}${to === null ? ' so far' : ''}`;
};

/** The first cause as a sentence of its own, without a period. */
export const capitalized = (cause: string): string =>
  /^(the|no) /.test(cause) ? cause[0].toUpperCase() + cause.slice(1) : cause;
