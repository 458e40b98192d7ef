/** The network adapters and the DVD drive of a virtual machine. */
import type { HostId } from './ids.ts';

export type MacType = 'static' | 'dynamic';

export type VmAdapter = {
  macType: MacType;
  /** As Windows writes it: 00-15-5D-00-01-00. */
  mac: string;
  /** The address with which the network settings of the guest were made; null: the guest has not started with it yet. */
  guestMac: string | null;
  /** The guest gets its IP address from a DHCP reservation for `guestMac`. */
  dhcpReservation: boolean;
  /** Attached to the virtual network for guests. */
  connected: boolean;
};

/** An ISO image in the DVD drive. `host` has the file on a local disk; null: it is shared from the library. */
export type Dvd = { iso: string; host: HostId | null };
