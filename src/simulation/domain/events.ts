import type { CauseId, SimEventId, Ids } from './ids.ts';
import { hardwareEvents } from './events/hardware-events.ts';
import { membershipEvents } from './events/membership-events.ts';
import { directoryEvents } from './events/directory-events.ts';
import { infrastructureEvents } from './events/infrastructure-events.ts';
import { quorumEvents } from './events/quorum-events.ts';
import { groupEvents } from './events/group-events.ts';
import { sharedVolumeEvents } from './events/shared-volume-events.ts';
import { resiliencyEvents } from './events/resiliency-events.ts';
import { guestClusterEvents } from './events/guest-cluster-events.ts';
import { backupEvents } from './backup/events.ts';
import { replicationEvents } from './events/replication-events.ts';
import { lunEvents } from './events/lun-events.ts';
import { managementEvents } from './events/management-events.ts';
import { lifecycleEvents } from './events/lifecycle-events.ts';
import { migrationEvents } from './events/migration-events.ts';
import { siteEvents } from './events/site-events.ts';
import { updateEvents } from './events/update-events.ts';
import { roleEvents } from './events/role-events.ts';
import { proEvents } from './events/pro-events.ts';
import { provisioningEvents } from './events/provisioning-events.ts';
import { virtualMachineEvents } from './events/virtual-machine-events.ts';
import { vmFileEvents } from './events/vm-file-events.ts';
import { voteEvents } from './events/vote-events.ts';
import { vmwareEvents } from './events/vmware-events.ts';
import type { SimMs } from './units.ts';
import { isOnEsx } from './vmware/wording.ts';
import { poolEvents } from './events/pool-events.ts';
import { replicaEvents } from './replica/events.ts';

/** Something that happened in the simulation. `cause` is the event that led to it, or 0 for the scenario's start. */
export type SimEvent = {
  id: SimEventId;
  at: SimMs;
  cause: CauseId;
  kind: SimEventName;
  ids: Ids;
  data?: Record<string, string | number>;
};

export type EventLevel = 'info' | 'warning' | 'error' | 'critical';

/** The category of an event, for the trace's second column and for filters. `order` means an action. */
export type EventArea =
  | 'order'
  | 'power'
  | 'network'
  | 'heartbeat'
  | 'quorum'
  | 'node'
  | 'group'
  | 'disk'
  | 'vm'
  /** A guest cluster and its application. */
  | 'guests'
  | 'job';

/** An entry of a Windows event log, by its event ID. */
export type WindowsEvent = {
  id: number;
  log:
    | 'System'
    | 'FailoverClustering/Operational'
    | 'Hyper-V-High-Availability'
    | 'Hyper-V-Worker'
    | 'StorageSpaces-Driver/Operational'
    | 'Hyper-V-VMMS';
};

/**
 * One entry of the event catalog. A comment above an entry, such as R-101, names the rule in `docs/rules` that it
 * follows from.
 */
export type SimEventInfo = {
  area: EventArea;
  /** Matches the level of the Windows log entry, if there is one, because the console shows the two side by side. */
  level: EventLevel;
  /**
   * A clause with a subject and a verb, since it is also used after "because". `{vm}`, `{host}`, `{node}`, `{group}`,
   * `{resource}`, `{lun}` and `{cluster}` become names; other placeholders come from `data`. `{luns|LUN|LUNs}` is a
   * number with its noun.
   */
  text: string;
  /** The entry that the real product writes to a log, if any. */
  event?: WindowsEvent;
  /** The event ID that a virtual machine's cluster resource also writes to Hyper-V-High-Availability. */
  resourceEvent?: number;
  /** The event ID in later versions. It replaces that of `event` if `data.later` is set. */
  laterEvent?: number;
};

const catalog = {
  ...hardwareEvents,
  ...membershipEvents,
  ...quorumEvents,
  ...voteEvents,
  ...infrastructureEvents,
  ...siteEvents,
  ...groupEvents,
  ...directoryEvents,
  ...sharedVolumeEvents,
  ...resiliencyEvents,
  ...lunEvents,
  ...poolEvents,
  ...replicaEvents,
  ...replicationEvents,
  ...backupEvents,
  ...virtualMachineEvents,
  ...vmFileEvents,
  ...lifecycleEvents,
  ...migrationEvents,
  ...vmwareEvents,
  ...provisioningEvents,
  ...managementEvents,
  ...updateEvents,
  ...roleEvents,
  ...proEvents,
  ...guestClusterEvents,
};

export type SimEventName = keyof typeof catalog;
/** The kinds of event that Windows does not log. */
export type UnloggedEventName = {
  [N in SimEventName]: (typeof catalog)[N] extends { event: object } | { resourceEvent: number } ? never : N;
}[SimEventName];
export const SIM_EVENTS: Record<SimEventName, SimEventInfo> = catalog;

/**
 * Returns the Windows log entries for an event. The resource's entry comes last, and only for a highly available
 * virtual machine.
 */
export const windowsEventsOf = ({
  kind,
  ids,
  data,
}: Pick<SimEvent, 'kind' | 'ids' | 'data'>): WindowsEvent[] => {
  if (isOnEsx({ data })) return [];
  const { event, laterEvent, resourceEvent: id } = SIM_EVENTS[kind];
  const own = event ? [laterEvent && data?.later ? { ...event, id: laterEvent } : event] : [];
  // Only a highly available virtual machine migrates.
  const isResource = ids.vm !== undefined && (ids.resource !== undefined || ids.migration !== undefined);
  return id !== undefined && isResource ? [...own, { id, log: 'Hyper-V-High-Availability' }] : own;
};

/**
 * Returns the host or cluster whose log has an event, if the event's ids name none or a different one. It is in `data`
 * because the ids decide the order in which subscribers run, and which host an outage is blamed on.
 */
export const loggedBy = ({ data }: Pick<SimEvent, 'data'>): string | undefined => data?.loggedBy?.toString();

/** Returns the Windows event IDs of an event for display; empty if nothing is logged. */
export const windowsEventIdsText = (event: Pick<SimEvent, 'kind' | 'ids' | 'data'>): string =>
  windowsEventsOf(event)
    .map(({ id }) => id)
    .join(', ');
