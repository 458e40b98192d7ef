/** The network adapters and the DVD drive of a virtual machine. */
import type { GuestKey } from './guests.ts';
import type { HostId } from '../ids.ts';

export type MacType = 'static' | 'dynamic';

export type VmAdapter = {
  macType: MacType;
  /** As Windows writes it: 00-15-5D-00-01-00. */
  mac: string;
  /** The address for which the guest's network settings were made; null until the guest has started with this adapter. */
  guestMac: string | null;
  /** The guest gets its IP address from a DHCP reservation for `guestMac`. */
  dhcpReservation: boolean;
  /** Attached to the virtual network for guests. */
  connected: boolean;
};

/** An ISO image in the DVD drive. `host` has the file on a local disk; null: it is shared from the library. */
export type Dvd = { iso: string; host: HostId | null };

export type AdapterSettings = Pick<VmAdapter, 'macType' | 'dhcpReservation' | 'connected'> & {
  /**
   * null: keep the current address if it is static, else take one from the pool. For a dynamic address, this only
   * identifies the adapter.
   */
  mac: string | null;
};

export type DvdSettings = { iso: string; source: 'library' | 'host' };

type Devices = { guest: GuestKey; adapters: readonly VmAdapter[] | null };

/**
 * Whether network settings depend on the MAC address, as in Linux and with a DHCP reservation. Windows keeps them per
 * adapter.
 */
export const isBoundToMac = (guest: GuestKey, { dhcpReservation }: VmAdapter): boolean =>
  dhcpReservation || !guest.startsWith('windows');

/** Why none of its own adapters lets users reach a virtual machine; null if one does. */
export const adapterObstacle = ({ guest, adapters }: Devices): 'disconnected' | 'macChanged' | null => {
  if (adapters === null) return null;
  const connected = adapters.filter((it) => it.connected);
  if (connected.some((it) => !isBoundToMac(guest, it) || (it.guestMac ?? it.mac) === it.mac)) return null;
  return connected.length === 0 ? 'disconnected' : 'macChanged';
};

/** Whether a host cannot open the ISO image in the drive, because the file is on another host. */
export const lacksIso = ({ dvd }: { dvd: Dvd | null }, host: HostId): boolean =>
  dvd !== null && dvd.host !== null && dvd.host !== host;
