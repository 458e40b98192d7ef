/** Datacenters that are one fault away from contention. */
import type { Scenario } from '../../domain/scenario.ts';
import { datacenter } from './datacenters.ts';

/** Twelve static web servers on one node, which share a team of two guest ports. */
export const sharedPorts = (networkMbps: number): Scenario => {
  const base = datacenter({
    nodes: 2,
    vmsPerNode: 6,
    vm: () => ({ app: 'web-static', on: 'NODE1', load: { curve: 'flat', networkMbps } }),
  });
  const ports = ['VM 1', 'VM 2'].map((name) => ({ name, purpose: 'guest' as const, network: 'Guests' }));
  return {
    ...base,
    networks: [...base.networks, { name: 'Guests', role: 0, subnet: '10.0.2.0/24', purpose: 'guest' }],
    hosts: base.hosts.map((host) => ({ ...host, nics: [...host.nics, ...ports] })),
  };
};

/** Two nodes of 8 processors, each with four terminal servers that keep 1.4 processors busy apiece. */
export const crowdedPair = (): Scenario => {
  const base = datacenter({
    nodes: 2,
    vmsPerNode: 4,
    vm: () => ({ app: 'terminal-server', load: { curve: 'flat', cpuPercent: 70, iops: 10 } }),
  });
  return { ...base, hosts: base.hosts.map((host) => ({ ...host, logicalCpus: 8 })) };
};
