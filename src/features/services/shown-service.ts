/** A service as this view shows it. */
import { hasOwnCost } from '../../domain/services/counted-under.ts';
import type { ServiceState } from '../../domain/services/service.ts';
import type { ServiceStatus } from '../../domain/services/status.ts';
import { statusOfService } from '../../widgets/service-state.tsx';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { waitsForDisk } from '../../store/disk-waits.ts';
import { frozenServices, servicesHeldBy } from '../../store/frozen-services.ts';
import type { Status } from '../../ui/controls/status-badge.tsx';

/** `isPaused`: its disk I/O waits, although its machines count as available. */
export type ShownService = ServiceStatus & { isFrozen: boolean; isPaused: boolean };

/** `hasPauses`: some virtual machine counts as available although its I/O waits. */
export const shownServices = (
  services: readonly ServiceStatus[],
  state: Pick<DatacenterState, 'diagnosis' | 'tables'>,
  hasPauses: boolean,
): ShownService[] => {
  const { tables } = state;
  const frozen = frozenServices(services, state);
  const paused = servicesHeldBy(hasPauses ? services : [], tables, (id) => {
    const vm = tables.vms.get(id);
    return vm !== undefined && waitsForDisk(vm, tables);
  });
  return services.map((it) => ({ ...it, isFrozen: frozen.has(it.name), isPaused: paused.has(it.name) }));
};

/** People use it only through the services that need it. */
export const hasOnlyIndirectUsers = ({ users, countedUnder }: ServiceStatus): boolean =>
  users === 0 && countedUnder.length > 0;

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
