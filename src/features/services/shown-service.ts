/** A service as this view shows it. */
import { hasOwnCost } from '../../domain/services/counted-under.ts';
import type { ServiceState } from '../../domain/services/service.ts';
import type { ServiceStatus } from '../../domain/services/status.ts';
import { statusOfService } from '../../explain/service-state.tsx';
import type { Status } from '../../ui/status-badge.tsx';

export type ShownService = ServiceStatus & { isFrozen: boolean };

/** Its outages cost nothing only because no figures say what they cost. */
export const isUnpriced = (service: ServiceStatus): boolean =>
  !hasOwnCost(service) && service.countedUnder.length === 0;

export const badgeOf = ({
  state,
  trouble,
  isFrozen,
}: ShownService): { status: Status; text: ServiceState | 'Frozen' } =>
  isFrozen
    ? { status: 'warning', text: 'Frozen' }
    : { status: statusOfService(state, trouble?.planned), text: state };
