/**
 * RVTools exports with several clusters, whose hosts differ and report utilization. Sizes are in GB, utilization in
 * percent.
 */
import { csv } from './inventories.ts';

type Host = {
  name: string;
  size: number;
  cores: number;
  cpu: number;
  used: number;
  /** The memory of each virtual machine. */
  guests: number[];
  /** Overrides the machine count in the vHost sheet. */
  counted?: number;
  isInMaintenance?: boolean;
  hasDeadPath?: boolean;
  /** How many machines have a second disk on the host's local datastore. */
  local?: number;
};

export type MeasuredCluster = {
  name: string;
  hosts: Host[];
  isHaOff?: boolean;
  isAdmissionOff?: boolean;
  isVsan?: boolean;
};

type Shape = { name?: string; hosts: number; each: number; size: number; cpu: number; used: number };

/** Builds a cluster of identical hosts (128 GB, 16 cores) with `each` machines of `size` GB apiece. */
export const alike = ({ name = 'Main', hosts, each, size, cpu, used }: Shape): MeasuredCluster => ({
  name,
  hosts: Array.from({ length: hosts }, (_, i) => ({
    name: `${name.toLowerCase()}${i + 1}`,
    size: 128,
    cores: 16,
    cpu,
    used,
    guests: Array.from({ length: each }, () => size),
  })),
});

/** Returns the sheets as CSV texts, vInfo first. */
export const measured = (clusters: readonly MeasuredCluster[]): string[] => {
  const hosts = clusters.flatMap(({ name: cluster, hosts: own }) =>
    own.map((it) => ({ ...it, cluster, store: `${cluster}-ds` })),
  );
  const guests = hosts.flatMap((host) =>
    host.guests.map((size, i) => ({
      name: `${host.name}-vm${i + 1}`,
      size,
      host,
      isLocal: i < (host.local ?? 0),
    })),
  );
  return [
    csv(
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Path', 'Cluster', 'Host'],
      ...guests.map(({ name, size, host }) => [
        name,
        'poweredOn',
        2,
        size * 1_024,
        `[${host.store}] ${name}/a.vmx`,
        host.cluster,
        host.name,
      ]),
    ),
    csv(
      [
        'Host',
        'Cluster',
        'in Maintenance Mode',
        '# Cores',
        'CPU usage %',
        '# Memory',
        'Memory usage %',
        '# VMs',
        'ESX Version',
      ],
      ...hosts.map((it) => [
        it.name,
        it.cluster,
        it.isInMaintenance ?? false,
        it.cores,
        it.cpu,
        it.size * 1_024,
        it.used,
        it.counted ?? it.guests.length,
        'VMware ESXi 7.0.3 build-20328353',
      ]),
    ),
    csv(
      ['Name', 'HA enabled', 'AdmissionControlEnabled', 'Host monitoring'],
      ...clusters.map((it) => [it.name, !it.isHaOff, !it.isAdmissionOff, 'enabled']),
    ),
    csv(
      ['Name', 'Type', 'Capacity MiB', 'Hosts'],
      ...clusters.map((it) => [
        `${it.name}-ds`,
        it.isVsan ? 'vsan' : 'VMFS',
        8_388_608,
        it.hosts.map(({ name }) => name).join(', '),
      ]),
      ...hosts.map(({ name }) => [`${name}-local`, 'VMFS', 524_288, name]),
    ),
    csv(
      ['VM', 'Powerstate', 'Disk', 'Path', 'Host'],
      ...guests.flatMap(({ name, host, isLocal }) =>
        [host.store, ...(isLocal ? [`${host.name}-local`] : [])].map((store, i) => [
          name,
          'poweredOn',
          `Hard disk ${i + 1}`,
          `[${store}] ${name}/${i}.vmdk`,
          host.name,
        ]),
      ),
    ),
    csv(
      ['Host', 'Datastore', 'Path 1', 'Path 1 state', 'Path 2', 'Path 2 state'],
      ...hosts.map((it) => [
        it.name,
        it.store,
        'vmhba2:C0:T0:L0',
        'active',
        'vmhba3:C0:T0:L0',
        it.hasDeadPath ? 'dead' : 'active',
      ]),
    ),
  ];
};
