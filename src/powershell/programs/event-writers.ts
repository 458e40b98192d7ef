/**
 * Decides which events are in a host's log. Most events do not record which host wrote them, so they are replayed in
 * order to learn when the host was a member, and of which partition. Causes are not used, because a drill hides them.
 */
import {
  windowsEventsOf,
  SIM_EVENTS,
  type SimEvent,
  type WindowsEvent,
  loggedBy,
} from '../../simulation/domain/events.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import type { ApiRecord } from '../connection/records.ts';

type Host = Pick<ApiRecord<'hosts'>, 'id' | 'name' | 'node'>;
export type WrittenEvent = { simEvent: SimEvent; event: WindowsEvent };

/** `apart` means a member of a partition that does not act for the cluster. */
type MembershipState = 'stopped' | 'member' | 'apart';

/** The event IDs that members log about any node: its eviction, interfaces, quarantine and isolation. */
const ALSO_OF_OTHERS = new Set([1011, 1125, 1126, 1127, 1672, 1675, 1676]);
const ONLY_OF_MEMBERS = new Set([1673, 1680, 1681, 1682]);

const AFTER_OWN: Partial<Record<SimEvent['kind'], MembershipState>> = {
  serviceStopped: 'stopped',
  serviceKilled: 'stopped',
  serviceLeft: 'stopped',
  serviceStarted: 'stopped',
  nodeJoined: 'member',
  clusterFormed: 'member',
};

const isRemoval = ({ kind }: SimEvent): boolean => kind === 'nodeRemoved' || kind === 'nodeRemovedThere';

const hostOf = (simEvent: SimEvent): string | undefined =>
  loggedBy(simEvent)?.startsWith('host:') ? loggedBy(simEvent) : simEvent.ids.host;

class Writer {
  readonly #host: Host;
  #membership: MembershipState;
  /** The partitions that have removed the host since it last joined. */
  readonly #removedBy = new Set<string | undefined>();
  #isClusterDown = false;
  /** The host's cluster service is running, but the host is not a member. */
  #isWaiting = false;

  constructor(host: Host, simEvents: readonly SimEvent[]) {
    this.#host = host;
    const first = simEvents.find((it) => ['nodeAdded', 'nodeEvicted'].includes(it.kind) && this.#isOwn(it));
    this.#membership = first?.kind === 'nodeAdded' ? 'stopped' : 'member';
  }

  #isOwn(simEvent: SimEvent): boolean {
    const host = hostOf(simEvent);
    return host === undefined ? simEvent.ids.node === this.#host.node : host === this.#host.id;
  }

  #isListed({ data }: SimEvent): boolean {
    return `${data?.members}`.split(/, | and /).includes(this.#host.name);
  }

  #isOnSideOf({ ids }: SimEvent): boolean {
    return ['member', 'apart'].includes(this.#membership) && !this.#removedBy.has(ids.component);
  }

  /**
   * Applies the removals of one instant, at which all partitions publish their membership. A removed host that is in no
   * partition is not running.
   */
  regroup(instant: readonly SimEvent[]): void {
    const removals = instant.filter((it) => isRemoval(it) && this.#isOwn(it));
    for (const { ids } of removals) this.#removedBy.add(ids.component);
    if (!removals.some(({ kind }) => kind === 'nodeRemoved')) return;
    this.#membership = instant.some((it) => isRemoval(it) && this.#isListed(it)) ? 'apart' : 'stopped';
  }

  follow(simEvent: SimEvent): void {
    const { kind } = simEvent;
    if (kind === 'clusterDown' || kind === 'clusterFormed') this.#membership = 'stopped';
    if (this.#isOwn(simEvent)) {
      if (kind === 'clusterForced') this.#membership = this.#isClusterDown ? 'member' : 'apart';
      if (kind === 'nodeJoined') this.#removedBy.clear();
      if (kind in AFTER_OWN) this.#isWaiting = kind === 'serviceStarted';
      if (kind === 'hostPowerLost' || kind === 'hostStopError') this.#isWaiting = false;
      this.#membership = AFTER_OWN[kind] ?? this.#membership;
    }
    const prevails = kind === 'yieldsToForced' ? !this.#isOwn(simEvent) : kind === 'quorumKept';
    if (prevails && this.#isOnSideOf(simEvent)) this.#membership = 'member';
    if (['clusterDown', 'clusterFormed', 'clusterForced'].includes(kind))
      this.#isClusterDown = kind === 'clusterDown';
  }

  writes(simEvent: SimEvent, event: WindowsEvent, instant: readonly SimEvent[]): boolean {
    const { kind, ids } = simEvent;
    if (SIM_EVENTS[kind].area === 'guests') return false;
    if (kind === 'nodeRemovedThere') return this.#isListed(simEvent);
    if (kind === 'nodeRemoved') return this.#isOnSideOf(simEvent);
    if (kind === 'quorumLost')
      return (
        this.#isOnSideOf(simEvent) && instant.some((it) => it.kind === 'serviceStopped' && this.#isOwn(it))
      );
    if (kind === 'formFailed') return this.#isWaiting;
    const isMember = this.#membership === 'member';
    if (ONLY_OF_MEMBERS.has(event.id)) return isMember || (this.#isClusterDown && this.#isOwn(simEvent));
    if (ALSO_OF_OTHERS.has(event.id)) return isMember || this.#isOwn(simEvent);
    if (hostOf(simEvent) !== undefined || ids.node !== undefined) return this.#isOwn(simEvent);
    if (ids.component !== undefined) return this.#isOnSideOf(simEvent);
    return isMember || this.#isClusterDown;
  }
}

/** Returns the events that a host wrote. `simEvents` are those of the host and its cluster; both lists are oldest first. */
export function writtenBy(host: Host, simEvents: readonly SimEvent[]): WrittenEvent[] {
  const writer = new Writer(host, simEvents);
  return [...Map.groupBy(simEvents, ({ at }) => at).values()].flatMap((instant) => {
    writer.regroup(instant);
    return instant.flatMap((simEvent) => {
      writer.follow(simEvent);
      return windowsEventsOf(simEvent)
        .filter((event) => writer.writes(simEvent, event, instant))
        .map((event) => ({ simEvent, event }));
    });
  });
}

/**
 * Returns the events that one of the `nodes` of a guest cluster wrote. `simEvents` are those of that cluster. The last
 * member logs the cluster's end.
 */
export function writtenByGuest(
  vm: VmId,
  nodes: readonly VmId[],
  simEvents: readonly SimEvent[],
): WrittenEvent[] {
  let members = new Set(nodes);
  return simEvents.flatMap((simEvent) => {
    const { kind, ids } = simEvent;
    if ((kind === 'guestNodeRemoved' || kind === 'guestNodeLeft') && members.size > 1)
      members.delete(ids.vm!);
    if (kind === 'guestNodeJoined') members.add(ids.vm!);
    if (kind === 'guestClusterForms') members = new Set(nodes);
    const writes = kind === 'guestNodeRemoved' || ids.vm === undefined ? members.has(vm) : ids.vm === vm;
    return writes ? windowsEventsOf(simEvent).map((event) => ({ simEvent, event })) : [];
  });
}
