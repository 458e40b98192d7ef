/** Helpers that describe the heartbeat settings of a cluster. */
import type { Cluster } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { Host, Network } from '../../../../simulation/domain/records/hardware.ts';
import { formatDuration } from '../../../../lib/format/format.ts';

/** Whether the nodes' ports on any one network are in different subnets. That usually means a separate site. */
export const crossesSubnets = (networks: readonly Network[], hosts: readonly Host[]): boolean =>
  networks.some(({ id, subnet }) => {
    const ports = hosts.flatMap(({ nics }) => nics.filter(({ network }) => network === id));
    return new Set(ports.map((nic) => nic.subnet ?? subnet)).size > 1;
  });

export const beatText = ({ delayMs, threshold }: Cluster['heartbeat']): string =>
  `every ${formatDuration(delayMs)}; a node counts as lost after ${threshold} missed in a row (${formatDuration(delayMs * threshold)})`;
