/** The state of a service, as every view shows it. */
import type { ServiceState } from '../../simulation/domain/services/service.ts';
import { StatusBadge, type Status } from '../ui/controls/status-badge.tsx';

/** Planned downtime has the color of work in progress. */
export const statusOfService = (state: ServiceState, planned = false): Status => {
  if (state === 'Available') return 'ok';
  if (planned) return 'busy';
  return state === 'Degraded' ? 'warning' : 'error';
};

export function ServiceBadge({ state, planned }: { state: ServiceState; planned?: boolean | undefined }) {
  return <StatusBadge status={statusOfService(state, planned)} text={state} />;
}

/** Capitalizes a cause that starts with "the" or "no", so that it can begin a sentence. Adds no period. */
export const capitalizedCause = (cause: string): string =>
  /^(the|no) /.test(cause) ? cause[0].toUpperCase() + cause.slice(1) : cause;
