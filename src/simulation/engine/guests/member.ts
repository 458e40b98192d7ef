/** What the nodes of a guest cluster observe of each other, derived from the state of their virtual machines. */
import {
  countGuestVotes,
  nodesUp,
  versionOfGuest,
  type GuestCluster,
  type GuestMember,
} from '../../domain/clusters/guest-clusters.ts';
import type { GuestClusterId, VmId } from '../../domain/ids.ts';
import type { QuorumCount } from '../../domain/clusters/quorum.ts';
import type { GuestPhase } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import { can, VERSIONS } from '../../domain/versions/versions.ts';
import { answers } from '../hardware/directory.ts';
import { silenceFrom } from '../cluster/membership/silence.ts';
import { isServed } from '../hardware/lun-access.ts';
import type { DeepReadonly, ReadWorld } from '../kernel/context.ts';

export type ReadGuestCluster = DeepReadonly<GuestCluster>;
type ReadMember = DeepReadonly<GuestMember>;

/**
 * `heard`: sends heartbeats; `cutOff`: runs without a network; `frozen`: suspended with its memory intact; `leaving`:
 * shuts down cleanly; `gone`: has no cluster service, not even a suspended one.
 */
export type GuestMemberCondition = 'heard' | 'cutOff' | 'frozen' | 'leaving' | 'gone';

/** Whether the guest operating system is up, and with it the cluster service. */
const isBooted = ({ kind }: DeepReadonly<GuestPhase>): boolean =>
  kind !== 'booting' && kind !== 'hung' && kind !== 'shuttingDown';

export const conditionOf = (world: ReadWorld, id: VmId): GuestMemberCondition => {
  const { phase, connected } = world.vms[id];
  switch (phase.kind) {
    // The pause of a live migration is too short for peers to notice.
    case 'switching':
    case 'running':
      if (phase.guest.kind === 'shuttingDown') return 'leaving';
      if (!isBooted(phase.guest)) return 'gone';
      return connected ? 'heard' : 'cutOff';
    case 'stopping':
      return isBooted(phase.guest) ? 'leaving' : 'gone';
    case 'saving':
    case 'saved':
    case 'restoring':
    case 'paused':
      return isBooted(phase.guest) ? 'frozen' : 'gone';
    default:
      return 'gone';
  }
};

export const isHeard = (world: ReadWorld, { vm }: ReadMember): boolean => conditionOf(world, vm) === 'heard';

/**
 * Returns until when a node's guest is still starting, or null if it is not. The cluster service joins as soon as the
 * guest has booted, which is before users can reach it.
 */
export const startingUntil = ({ vms, now }: ReadWorld, id: VmId): SimMs | null => {
  const { phase } = vms[id];
  if (!('guest' in phase) || phase.guest.kind !== 'applicationStarting') return null;
  return Math.max(now + 1, phase.guest.until ?? now + (phase.guest.left ?? 0));
};

export const membersIn = <M extends ReadMember>(
  { members }: { members: readonly M[] },
  state: GuestMember['state'],
): M[] => members.filter((member) => member.state === state);

export const memberOf = <M extends ReadMember>({ members }: { members: readonly M[] }, vm: VmId): M =>
  members.find((member) => member.vm === vm)!;

/** Whether the array serves the shared disk to the guests, regardless of the hosts' paths. */
export const reachesDisk = (world: ReadWorld, { lun }: Pick<ReadGuestCluster, 'lun'>): boolean =>
  lun === null || isServed(world, world.luns[lun]);

/**
 * Counts the votes of the members, or of other `present` nodes, and of the witness. With `isNewClaim`, a witness disk votes if it is reachable now;
 * otherwise its recorded state counts.
 */
export const guestVotes = (
  world: ReadWorld,
  id: GuestClusterId,
  present: readonly VmId[] = nodesUp(world.guestClusters[id]),
  isNewClaim = false,
): QuorumCount => {
  const cluster = world.guestClusters[id];
  return countGuestVotes(cluster, present, isNewClaim ? reachesDisk(world, cluster) : undefined);
};

/** Whether a node can join and bring the application's name online. From 2012 R2, that needs no domain controller. */
export const canAuthenticate = (world: ReadWorld, vm: VmId): boolean =>
  can(versionOfGuest(world.vms[vm].guest), 'startsWithoutDirectory') || answers(world, 'directory');

/** Guests use the same heartbeat as hosts of their Windows version. */
const DELAY_MS = 1_000;
export const thresholdOf = (world: ReadWorld, vm: VmId): number =>
  VERSIONS[versionOfGuest(world.vms[vm].guest)].thresholds.sameSubnet;

/**
 * Returns when a silent member's loss is detected: by a connected peer, or by the member itself if it has lost its
 * network. A suspended peer starts counting only when it resumes.
 */
export const missedAt = (world: ReadWorld, cluster: ReadGuestCluster, member: ReadMember): SimMs | null => {
  if (member.state !== 'up' || member.silent === null) return null;
  const { since } = member.silent;
  const peers = membersIn(cluster, 'up').filter((peer) => peer !== member && isHeard(world, peer));
  const from =
    peers.length > 0
      ? Math.max(since, Math.min(...peers.map(({ heardSince }) => heardSince)))
      : conditionOf(world, member.vm) === 'cutOff'
        ? since
        : null;
  return from === null ? null : silenceFrom(from, DELAY_MS, thresholdOf(world, member.vm)).downAt;
};

/** Returns the next member in list order that can take the application. */
export const nextNode = (world: ReadWorld, cluster: ReadGuestCluster, after: VmId): VmId | null => {
  const { members } = cluster;
  const at = members.findIndex(({ vm }) => vm === after);
  const others = [...members.slice(at + 1), ...members.slice(0, at)];
  return others.find((member) => member.state === 'up' && isHeard(world, member))?.vm ?? null;
};
