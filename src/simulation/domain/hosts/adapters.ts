/** The network ports of a host. Windows sees the ports of a team as one adapter, with one address. */
import type { NetworkId } from '../ids.ts';
import type { Nic } from '../records/hardware.ts';

/** Selects all of a host's adapters on a network, or one by its position. */
export const ADAPTERS = ['all', '1', '2'] as const;
export type AdapterKey = (typeof ADAPTERS)[number];

type Port = Pick<Nic, 'name' | 'team'>;

/** Returns the ports that Windows shows: the first of each team, and those in no team. */
export const seenByWindows = <P extends Port>(ports: readonly P[]): P[] =>
  ports.filter(({ team }, i) => team === null || ports.findIndex((port) => port.team === team) === i);

/** Returns the ports over which a host reaches computers other than its peers: clients, file servers, Azure. */
export const managementPorts = <P extends Pick<Nic, 'purpose'>>(ports: readonly P[]): P[] =>
  ports.filter(({ purpose }) => purpose === 'parent');

/** Whether a host has a link to its management network. True if the datacenter file gives it no such ports. */
export const hasManagementLink = (ports: readonly Pick<Nic, 'purpose' | 'link'>[]): boolean => {
  const some = managementPorts(ports);
  return some.length === 0 || some.some(({ link }) => link === 'up');
};

/** Returns the subnets that virtual machines find on a host: those of its connected guest ports. */
export const guestSubnets = (
  ports: readonly Pick<Nic, 'purpose' | 'network' | 'subnet'>[],
  subnetOf: (network: NetworkId) => string,
): string[] =>
  ports.flatMap(({ purpose, network, subnet }) =>
    purpose === 'guest' && network !== null ? [subnet ?? subnetOf(network)] : [],
  );

/** Whether a static address works on a host. True if the datacenter file names no subnet for guests. */
export const addressWorks = (subnet: string | null, offered: readonly string[]): boolean =>
  subnet === null || offered.length === 0 || offered.includes(subnet);
