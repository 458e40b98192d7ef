/** Services: what users get from virtual machines, and the states in which they can be. See docs/services.md. */
import type { ArrayId, SimEventId, GuestClusterId, ServerId, VmId } from '../ids.ts';
import type { CurveKey } from '../load/curves.ts';
import type { ServerRole } from '../records/hardware.ts';
import type { Outage } from '../records/virtual-machines.ts';
import type { SimMs } from '../units.ts';

export const SERVICE_STATES = ['Available', 'Degraded', 'Unavailable'] as const;
export type ServiceState = (typeof SERVICE_STATES)[number];

export const CLIENT_KINDS = ['browser', 'outlook', 'documents', 'sql', 'remote-desktop', 'none'] as const;
/** How users are connected, which decides what they notice of an outage. */
export type ClientKind = (typeof CLIENT_KINDS)[number];

/** A virtual machine, the application of a guest cluster, or an external domain controller or DNS server. */
export type MemberId = VmId | GuestClusterId | ServerId;

/** The service keeps working for `holdsMs` without the other one, and recovers `recoversMs` after its return. */
export type ServiceDependency = { service: string; holdsMs: SimMs; recoversMs: SimMs };

/** A service is identified by its name. */
export type Service = {
  name: string;
  machines: MemberId[];
  /** The service needs every one of these groups of its `machines`. Read it with `partsOf`. */
  parts?: MemberId[][] | undefined;
  /** Within a part. True: each machine has its own part of the users. False: any machine can stand in for the others. */
  split: boolean;
  /** For a directory or DNS service: the role that its servers must be running. */
  role?: ServerRole | undefined;
  needs: ServiceDependency[];
  /** Optional dependencies: without one of these, the service is only Degraded. */
  uses: string[];
  /** The number of users at the peak of the curve. */
  users: number;
  curve: CurveKey;
  client: ClientKind;
  /** The share of its users' work, and of all sales, that is lost while the service is Unavailable. */
  workLostPercent: number;
  salesLostPercent: number;
  /** The cost of a working hour without the service, in place of what follows from these shares. */
  costPerHour?: number | undefined;
  /** Its own targets; left out: those of the datacenter. Without a second downtime, the first also counts in a disaster. */
  downtimeMinutes?: number | undefined;
  disasterMinutes?: number | undefined;
  lostWorkMinutes?: number | undefined;
  /** When the service began and ended; left out if it has existed from the start, or still exists. */
  from?: SimMs;
  until?: SimMs;
};

/** The outage of a machine. `because` is the event that began it, or 0. */
export type MemberDown = Pick<Outage, 'planned' | 'memory'> & {
  kind: 'down';
  member: MemberId;
  since: SimMs;
  because: SimEventId;
  /** Only this role of the server is known to be down. */
  role?: ServerRole;
};

/**
 * A machine that is `factor` times slower than at rest. `reason` completes "because …", and `pastReason` does so once
 * it is over.
 */
export type MemberSlow = {
  kind: 'slow';
  member: VmId;
  since: SimMs;
  factor: number;
  /** The array that slows the machine down; null if its host does. */
  array: ArrayId | null;
  reason: string;
  pastReason: string;
};

/** No machine of the service has been started yet, or all were deleted. */
type NoMember = { kind: 'absent'; since: SimMs };

export type FirstCause = MemberDown | MemberSlow | NoMember;

/** A period in which a service is not Available, for one reason. The intervals of a service do not overlap. */
export type ServiceInterval = {
  service: string;
  from: SimMs;
  to: SimMs;
  state: Exclude<ServiceState, 'Available'>;
  /**
   * The fraction of its use that is lost: 1 if Unavailable, up to 0.5 if slow, 0 if only redundancy is lost, or the
   * part of a split service that is down.
   */
  lost: number;
  cause: FirstCause;
  /** If the cause is one of several machines of a service that are down: all of them, oldest first. */
  together?: MemberDown[];
  /** The services through which the cause reaches this one, the nearest first; empty for one of its own machines. */
  through: string[];
  /** The needed service is back, but this one has not reconnected yet. */
  recovering: boolean;
};
