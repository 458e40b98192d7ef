import type { ReplicationKind } from '../../domain/array-replication/replication.ts';
import type { Scenario } from '../../domain/scenario.ts';

/** Puts a datacenter with one array into site A, and a copy of that array into site B. Snapshots are hourly. */
export const withCopy = (
  plain: Scenario,
  kind: ReplicationKind,
  link: { mbits: number; km: number },
): Scenario => {
  const [array] = plain.arrays;
  return {
    ...plain,
    sites: ['A', 'B'].map((name) => ({ name, fileServers: [] })),
    siteLinks: [{ name: 'Line', between: ['A', 'B'], ...link }],
    hosts: plain.hosts.map((host) => ({ ...host, site: 'A' })),
    arrays: [
      { ...array, site: 'A', replication: { to: 'COPY', kind, intervalMinutes: 60 } },
      { ...array, name: 'COPY', site: 'B', luns: [] },
    ],
  };
};
