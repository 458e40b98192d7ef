/** How the transport of a live migration (TCP/IP, compression or SMB) affects the copy time (R-1381). */
import type { VmId } from '../../domain/ids.ts';
import { clusterRolesOf } from '../../domain/roles/settings.ts';
import { hostLoad, loadMomentsOf } from '../../domain/load/utilization.ts';
import { can } from '../../domain/versions/versions.ts';
import type { ReadWorld } from '../kernel/context.ts';

// Our estimates. The rate of a link allows for the overhead of TCP/IP, which SMB with RDMA does not have.
const COMPRESSED = 0.5;
const OVER_SMB = 0.9;
const BUSY_PROCESSORS = 0.8;

/** Returns the time that a copy takes, as a share of the time that it takes over TCP/IP. */
export const transportShare = (world: ReadWorld, vm: VmId): number => {
  const host = world.hosts[world.vms[vm].lastHost];
  const cluster = host.cluster && world.clusters[host.cluster];
  if (!cluster || !can(cluster.os, 'migrationTransports')) return 1;
  const { transport } = clusterRolesOf(cluster);
  if (transport !== 'compression') return transport === 'smb' ? OVER_SMB : 1;
  const { datacenter, seed, timing, now } = world;
  const moment = loadMomentsOf({ startsAt: datacenter.startsAt, seed, timing })(now);
  const machines = host.vms.map((id) => world.vms[id]);
  return hostLoad(host, machines, moment).processors < BUSY_PROCESSORS * host.logicalCpus ? COMPRESSED : 1;
};
