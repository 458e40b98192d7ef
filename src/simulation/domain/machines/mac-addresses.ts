/** The pools of MAC addresses, with the default ranges of Hyper-V and of VMM. */
import type { HostId, VmId } from '../ids.ts';
import type { VmAdapter } from './vm-devices.ts';

/** Hyper-V allows eight synthetic adapters. */
export const MAX_ADAPTERS = 8;

/**
 * Matches six bytes separated by dashes or colons. The first byte must be even, because its lowest bit marks a
 * multicast address.
 */
export const MAC_PATTERN = /^[0-9A-Fa-f][02468ACEace](?:[-:][0-9A-Fa-f]{2}){5}$/;
export const MAC_RULE = 'a unicast MAC address such as 00-1D-D8-B7-1C-00';

export const cleanMac = (written: string): string => written.trim().toUpperCase().replaceAll(':', '-');

const numberIn = (id: string): number => Number(id.slice(id.indexOf(':') + 1));

const bytes = (value: number, count: number): string =>
  value
    .toString(16)
    .toUpperCase()
    .padStart(2 * count, '0')
    .replace(/../g, '-$&');

const POOL = { first: 0xb7_1c_00, last: 0xf4_1f_ff };

/** An address from the static pool of VMM. Each virtual machine has its own part of it. */
export const poolMac = (vm: VmId, index: number): string =>
  `00-1D-D8${bytes(POOL.first + (((numberIn(vm) - 1) * MAX_ADAPTERS + index) % (POOL.last - POOL.first)), 3)}`;

/**
 * Returns the five bytes that all dynamic addresses of a host share. Hyper-V derives two from the host's IP address; we
 * use its id.
 */
export const hostPrefix = (host: HostId): string => `00-15-5D${bytes(numberIn(host) % 65_536, 2)}`;

/**
 * Returns the next of a host's 256 dynamic addresses, wrapping around. `count` is how many the host has assigned,
 * including this one.
 */
export const dynamicMac = (host: HostId, count: number): string =>
  hostPrefix(host) + bytes((count - 1) % 256, 1);

export const adaptersOf = ({
  id,
  adapters,
}: {
  id: VmId;
  adapters: readonly VmAdapter[] | null;
}): readonly VmAdapter[] => {
  const mac = poolMac(id, 0);
  return adapters ?? [{ macType: 'static', mac, guestMac: mac, dhcpReservation: false, connected: true }];
};
