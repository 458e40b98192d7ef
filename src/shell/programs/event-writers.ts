/**
 * Which events are in the log of a host. The simulation does not record who wrote an event, so the events themselves are
 * read in order, to learn when the host was a member, and of which side. Causes are not used, because a drill hides them.
 */
import { eventsOf, FACTS, type Fact, type WindowsEvent } from '../../domain/facts.ts';
import type { Shown } from '../connection/records.ts';

type Host = Pick<Shown<'hosts'>, 'id' | 'name' | 'node'>;

/** `apart`: a member of a side that does not act for the cluster. */
type Standing = 'stopped' | 'waiting' | 'member' | 'apart';

/** The members write these about any node: its eviction, interfaces, quarantine and isolation. */
const ALSO_OF_OTHERS = new Set([1011, 1125, 1126, 1127, 1672, 1675, 1676]);
const ONLY_OF_MEMBERS = new Set([1673, 1680, 1681, 1682]);

const AFTER_OWN: Partial<Record<Fact['kind'], Standing>> = {
  serviceStopped: 'stopped',
  serviceKilled: 'stopped',
  serviceLeft: 'stopped',
  serviceStarted: 'waiting',
  nodeJoined: 'member',
  clusterFormed: 'member',
};

const isRemoval = ({ kind }: Fact): boolean => kind === 'nodeRemoved' || kind === 'nodeRemovedThere';

const isOfCluster = ({ log }: WindowsEvent): boolean =>
  log === 'System' || log === 'FailoverClustering/Operational';

class Writer {
  readonly #host: Host;
  #standing: Standing;
  /** The memberships that went on without the host since it last joined. */
  readonly #removedBy = new Set<string | undefined>();
  #isClusterDown = false;

  constructor(host: Host, facts: readonly Fact[]) {
    this.#host = host;
    const first = facts.find((it) => ['nodeAdded', 'nodeEvicted'].includes(it.kind) && this.#isOwn(it));
    this.#standing = first?.kind === 'nodeAdded' ? 'stopped' : 'member';
  }

  #isOwn({ ids }: Fact): boolean {
    return ids.host === undefined ? ids.node === this.#host.node : ids.host === this.#host.id;
  }

  #isListed({ data }: Fact): boolean {
    return `${data?.members}`.split(/, | and /).includes(this.#host.name);
  }

  #isOnSideOf({ ids }: Fact): boolean {
    return ['member', 'apart'].includes(this.#standing) && !this.#removedBy.has(ids.component);
  }

  /** All sides publish their memberships at the same instant. A host that is removed and on no side is not running. */
  regroup(instant: readonly Fact[]): void {
    const removals = instant.filter((it) => isRemoval(it) && this.#isOwn(it));
    for (const { ids } of removals) this.#removedBy.add(ids.component);
    if (!removals.some(({ kind }) => kind === 'nodeRemoved')) return;
    this.#standing = instant.some((it) => isRemoval(it) && this.#isListed(it)) ? 'apart' : 'stopped';
  }

  follow(fact: Fact): void {
    const { kind } = fact;
    if (kind === 'clusterDown' || kind === 'clusterFormed') this.#standing = 'stopped';
    if (this.#isOwn(fact)) {
      if (kind === 'clusterForced') this.#standing = this.#isClusterDown ? 'member' : 'apart';
      if (kind === 'nodeJoined') this.#removedBy.clear();
      this.#standing = AFTER_OWN[kind] ?? this.#standing;
    }
    const prevails = kind === 'yieldsToForced' ? !this.#isOwn(fact) : kind === 'quorumKept';
    if (prevails && this.#isOnSideOf(fact)) this.#standing = 'member';
    if (['clusterDown', 'clusterFormed', 'clusterForced'].includes(kind))
      this.#isClusterDown = kind === 'clusterDown';
  }

  writes(fact: Fact, event: WindowsEvent, instant: readonly Fact[]): boolean {
    const { kind, ids } = fact;
    if (FACTS[kind].area === 'guests') return false;
    if (kind === 'nodeRemovedThere') return this.#isListed(fact);
    if (kind === 'nodeRemoved') return this.#isOnSideOf(fact);
    if (kind === 'quorumLost')
      return this.#isOnSideOf(fact) && instant.some((it) => it.kind === 'serviceStopped' && this.#isOwn(it));
    if (kind === 'formFailed') return this.#standing === 'waiting';
    const isMember = this.#standing === 'member';
    if (ONLY_OF_MEMBERS.has(event.id)) return isMember;
    if (ALSO_OF_OTHERS.has(event.id)) return isMember || this.#isOwn(fact);
    if (ids.host !== undefined || ids.node !== undefined) return this.#isOwn(fact);
    if (ids.component !== undefined) return this.#isOnSideOf(fact);
    return isMember || this.#host.node === null || !isOfCluster(event);
  }
}

/** Returns the events that a host wrote. `facts`: those of the host and its cluster, oldest first, as is the result. */
export function writtenBy(host: Host, facts: readonly Fact[]): { fact: Fact; event: WindowsEvent }[] {
  const writer = new Writer(host, facts);
  return [...Map.groupBy(facts, ({ at }) => at).values()].flatMap((instant) => {
    writer.regroup(instant);
    return instant.flatMap((fact) => {
      writer.follow(fact);
      return eventsOf(fact)
        .filter((event) => writer.writes(fact, event, instant))
        .map((event) => ({ fact, event }));
    });
  });
}
