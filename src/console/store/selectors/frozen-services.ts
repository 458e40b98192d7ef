/** Finds the services whose virtual machines are briefly paused, which does not count as an outage. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { MemberId } from '../../../simulation/domain/services/service.ts';
import type { ServiceStatus } from '../../../simulation/domain/services/status.ts';
import { isUnavailable, stoppedWithout } from '../../../simulation/domain/services/intervals.ts';
import type { DatacenterState } from '../datacenter-store.ts';

type Mirror = Pick<DatacenterState, 'tables'>;

/**
 * Returns the virtual machine behind a service member. For a guest cluster, that is its active node. An external server
 * has none.
 */
export const machineOfMember = (
  { vms, guestClusters, servers }: Mirror['tables'],
  id: MemberId,
): VmId | undefined =>
  vms.get(id as never)?.id ??
  guestClusters.get(id as never)?.lastActive ??
  servers.get(id as never)?.vm ??
  undefined;

/** Returns the names of the services that are not Unavailable, but would be if the waiting machines were down. */
export const servicesHeldBy = (
  services: readonly ServiceStatus[],
  tables: Mirror['tables'],
  waits: (vm: VmId) => boolean,
): Set<string> => {
  const down = new Set(services.flatMap((it) => it.down));
  const isWaiting = (id: MemberId) => {
    const vm = machineOfMember(tables, id);
    return vm !== undefined && waits(vm);
  };
  const names = stoppedWithout(services, (id) => down.has(id) || isWaiting(id));
  return new Set(services.flatMap((it) => (names.has(it.name) && !isUnavailable(it) ? it.name : [])));
};
