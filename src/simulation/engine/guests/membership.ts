/**
 * The membership of a guest cluster: node loss, votes and rejoining. It reacts to the events of the nodes' virtual
 * machines, and schedules only the instants at which a loss is detected, a node joins or the application has started.
 */
import { nodesUp, type GuestCluster, type GuestMember } from '../../domain/clusters/guest-clusters.ts';
import type { CauseId, VmId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { PRIORITY } from '../kernel/priority.ts';
import {
  advanceApplication,
  bringApplicationOnline,
  failApplicationOver,
  goOffline,
  resumeApplication,
  holdApplication,
  noteService,
} from './application.ts';
import { diskTimerFires, watchDisk } from './disk.ts';
import {
  canAuthenticate,
  conditionOf,
  guestVotes,
  isHeard,
  memberOf,
  membersIn,
  missedAt,
  nextNode,
  reachesDisk,
  thresholdOf,
} from './member.ts';
import { reweighGuests } from './votes.ts';

/** Rule: something happened to the virtual machine of a node. */
export const updateGuestMember: Rule<'vm'> = (ctx, ids) => {
  const { guestCluster, outage } = ctx.world.vms[ids.vm];
  const cluster = ctx.edit('guestClusters', guestCluster!);
  const { application } = cluster;
  const concerned = 'on' in application && application.on === ids.vm ? outage : cluster.outage;
  cluster.lastFact = ctx.cause;
  updateMember(ctx, cluster, memberOf(cluster, ids.vm));
  settleGuestCluster(ctx, cluster, concerned?.planned ?? false);
};

/** Rule: an array has failed or recovered. Guest clusters are few, so all are checked. */
export const updateGuestDisks: Rule = (ctx) => {
  for (const { id } of Object.values(ctx.world.guestClusters)) {
    if (!watchDisk(ctx, id)) continue;
    const cluster = ctx.edit('guestClusters', id);
    cluster.lastFact = ctx.cause;
    settleGuestCluster(ctx, cluster, cluster.outage?.planned ?? false);
  }
};

const updateMember = (ctx: Ctx, cluster: GuestCluster, member: GuestMember): void => {
  const condition = conditionOf(ctx.world, member.vm);
  if (condition === 'gone') member.removed = false;
  if (member.state === 'up') {
    if (condition === 'heard') return heardAgain(ctx, cluster, member);
    if (condition === 'leaving') return leave(ctx, cluster, member);
    return fallSilent(ctx, cluster, member, condition === 'gone');
  }
  if (condition === 'heard') return startService(ctx, cluster, member);
  member.joinsAt = null;
  if (condition === 'gone' || condition === 'leaving') member.state = 'down';
};

const fallSilent = (ctx: Ctx, cluster: GuestCluster, member: GuestMember, gone: boolean): void => {
  if (member.silent === null) {
    member.silent = { since: ctx.world.now, gone };
    member.because = ctx.cause;
    holdApplication(ctx, cluster, member.vm);
  }
  member.silent.gone ||= gone;
};

/** Handles a member whose heartbeats resume before any peer has removed it. */
const heardAgain = (ctx: Ctx, cluster: GuestCluster, member: GuestMember): void => {
  if (member.silent === null) return;
  const { gone } = member.silent;
  member.silent = null;
  member.heardSince = ctx.world.now;
  if (!gone) return resumeApplication(ctx, cluster, member.vm);
  // The guest has rebooted meanwhile, so it must join again.
  member.state = 'down';
  startService(ctx, cluster, member);
};

/** A clean shutdown, which the peers learn of immediately. The node passes its vote on (R-1323). */
const leave = (ctx: Ctx, cluster: GuestCluster, member: GuestMember): void => {
  member.state = 'down';
  member.silent = null;
  member.because = ctx.emit('guestNodeLeft', { vm: member.vm, guestCluster: cluster.id });
  reweighGuests(ctx, cluster, member.because);
};

/**
 * Starts the cluster service with its guest. A service that finds its node removed stops, and restarts after the normal
 * delay.
 */
const startService = (ctx: Ctx, { id }: GuestCluster, member: GuestMember): void => {
  if (member.state === 'waiting' || member.joinsAt !== null) return;
  const { join, serviceRestart } = timingOf(ctx.world);
  const { now } = ctx.world;
  const { vm, removed } = member;
  const data = { seconds: serviceRestart / 1000 };
  member.because = removed ? ctx.emit('guestNodeStops', { vm, guestCluster: id }, { data }) : ctx.cause;
  member.removed = false;
  member.joinsAt = now + join + (removed ? serviceRestart : 0);
};

/** Rule: a node's loss is detected, a service is ready to join, or a timer of the application or disk expires. */
export const guestTimerFires: Rule<'guestCluster'> = (ctx, ids) => {
  const cluster = ctx.edit('guestClusters', ids.guestCluster);
  const { now } = ctx.world;
  const isDue = (at: SimMs | null) => at !== null && at <= now;
  const { application } = cluster;
  const missed = cluster.members.filter((member) => isDue(missedAt(ctx.world, cluster, member)));
  for (const member of missed) remove(ctx, cluster, member, member.because);
  for (const member of cluster.members) if (isDue(member.joinsAt)) join(ctx, cluster, member);
  if ('until' in application && isDue(application.until)) advanceApplication(ctx, cluster);
  if (isDue(cluster.diskTrouble?.until ?? null)) diskTimerFires(ctx, cluster);
  // A planned outage becomes unplanned when the application's node is removed.
  const lost = missed.some(({ vm }) => 'on' in application && application.on === vm);
  settleGuestCluster(ctx, cluster, cluster.outage !== null && cluster.outage.planned && !lost);
};

const remove = (ctx: Ctx, cluster: GuestCluster, member: GuestMember, cause: CauseId): void => {
  const { vm } = member;
  const condition = conditionOf(ctx.world, vm);
  const missed = thresholdOf(ctx.world, vm);
  const eventId = ctx.emit(
    'guestNodeRemoved',
    { vm, guestCluster: cluster.id },
    { cause, ...(missed !== 5 && { data: { missed } }) },
  );
  cluster.lastFact = eventId;
  member.because = eventId;
  member.state = 'down';
  member.silent = null;
  member.removed = condition !== 'gone';
};

/** Like a host, a joining node authenticates its peers with a domain controller (rule R-95). */
const join = (ctx: Ctx, cluster: GuestCluster, member: GuestMember): void => {
  if (!canAuthenticate(ctx.world, member.vm)) return refuseNode(ctx, cluster, member);
  member.joinsAt = null;
  member.state = 'waiting';
  member.heardSince = ctx.world.now;
  admit(ctx, cluster);
};

const refuseNode = (ctx: Ctx, { id }: GuestCluster, member: GuestMember): void => {
  const { join: joins, serviceRestart } = timingOf(ctx.world);
  const ids = { vm: member.vm, guestCluster: id };
  const data = { seconds: serviceRestart / 1000 };
  member.because = ctx.emit('guestNodeUnknown', ids, { data, cause: member.because });
  member.joinsAt = ctx.world.now + serviceRestart + joins;
};

const hasLiveMember = (ctx: Ctx, cluster: GuestCluster): boolean =>
  membersIn(cluster, 'up').some((member) => isHeard(ctx.world, member));

const waitingNodes = (ctx: Ctx, cluster: GuestCluster): GuestMember[] =>
  membersIn(cluster, 'waiting').filter((member) => isHeard(ctx.world, member));

/** Admits the waiting nodes if a member responds. A node does not get back the application that it had before. */
const admit = (ctx: Ctx, cluster: GuestCluster): void => {
  if (!hasLiveMember(ctx, cluster)) return;
  for (const member of waitingNodes(ctx, cluster)) {
    member.state = 'up';
    const ids = { vm: member.vm, guestCluster: cluster.id };
    member.because = ctx.emit('guestNodeJoined', ids, { cause: member.because });
  }
};

/** Forms a cluster from the waiting nodes if no member responds and they have enough votes. Silent members are removed. */
const form = (ctx: Ctx, cluster: GuestCluster): void => {
  const waiting = waitingNodes(ctx, cluster);
  if (waiting.length === 0 || hasLiveMember(ctx, cluster)) return;
  const nodes = waiting.map(({ vm }) => vm);
  const { votes, total, need } = guestVotes(ctx.world, cluster.id, nodes, true);
  if (votes < need) return;
  for (const member of membersIn(cluster, 'up')) remove(ctx, cluster, member, member.because);
  const cause = waiting.at(-1)!.because;
  const eventId = ctx.emit(
    'guestClusterForms',
    { guestCluster: cluster.id },
    { data: { votes, total }, cause },
  );
  for (const member of waiting) member.state = 'up';
  if (reachesDisk(ctx.world, cluster)) cluster.diskTrouble = null;
  cluster.lastFact = eventId;
};

/**
 * Stops every cluster service for lack of votes, with event 1177. If no member is alive, the cluster just ends, since
 * no node is left to log it.
 */
const stop = (ctx: Ctx, cluster: GuestCluster, alive: readonly VmId[]): void => {
  const { serviceRestart, join: joins } = timingOf(ctx.world);
  const { votes, total, need } = guestVotes(ctx.world, cluster.id, alive);
  const eventId = ctx.emit(
    alive.length === 0 ? 'guestClusterGone' : 'guestClusterDown',
    { guestCluster: cluster.id },
    { data: { votes, total, need }, cause: cluster.lastFact },
  );
  for (const member of membersIn(cluster, 'up')) {
    const condition = conditionOf(ctx.world, member.vm);
    member.state = 'down';
    member.silent = null;
    member.because = eventId;
    member.removed = condition === 'frozen' || condition === 'cutOff';
    if (condition === 'heard') member.joinsAt = ctx.world.now + serviceRestart + joins;
  }
  if (cluster.application.kind !== 'offline') goOffline(ctx, cluster, eventId);
  cluster.lastFact = eventId;
};

/** Fails the application over if its node is down, or starts it if it is offline. */
const placeApplication = (ctx: Ctx, cluster: GuestCluster): void => {
  const { application, lastActive, lastFact } = cluster;
  if (application.kind !== 'offline') {
    const { on } = application;
    if (memberOf(cluster, on).state === 'up') return;
    const left = conditionOf(ctx.world, on) === 'leaving';
    return failApplicationOver(ctx, cluster, on, left ? 'left' : 'lost', lastFact);
  }
  const last = memberOf(cluster, lastActive);
  const back = last.state === 'up' && isHeard(ctx.world, last);
  const target = back ? lastActive : nextNode(ctx.world, cluster, lastActive);
  if (target !== null) bringApplicationOnline(ctx, cluster, target, lastFact);
};

/** Votes are recalculated only while all members respond, so losses within that time count as one (R-1322). */
const isStable = (ctx: Ctx, cluster: GuestCluster): boolean => {
  const up = membersIn(cluster, 'up');
  return up.length > 0 && up.every((member) => member.silent === null && isHeard(ctx.world, member));
};

const newestCauseOf = ({ lastFact, members }: GuestCluster): CauseId =>
  Math.max(lastFact, ...members.map(({ because }) => because));

/** Runs after every change: counts the votes, places the application and schedules the next timer. */
export const settleGuestCluster = (ctx: Ctx, cluster: GuestCluster, planned: boolean): void => {
  const up = nodesUp(cluster);
  const alive = up.filter((vm) => conditionOf(ctx.world, vm) !== 'gone');
  const { votes, need } = guestVotes(ctx.world, cluster.id);
  if (up.length > 0 && (alive.length === 0 || votes < need)) stop(ctx, cluster, alive);
  admit(ctx, cluster);
  form(ctx, cluster);
  if (isStable(ctx, cluster)) reweighGuests(ctx, cluster, newestCauseOf(cluster));
  placeApplication(ctx, cluster);
  noteService(ctx, cluster, cluster.lastFact, planned);
  arm(ctx, cluster);
};

const arm = (ctx: Ctx, cluster: GuestCluster): void => {
  const { id, members, application } = cluster;
  const instants = members.flatMap((member) => [missedAt(ctx.world, cluster, member), member.joinsAt]);
  if ('until' in application) instants.push(application.until);
  instants.push(cluster.diskTrouble?.until ?? null);
  const next = Math.min(...instants.filter((at) => at !== null));
  cluster.timer = null;
  if (next === Infinity) return;
  ctx.after(
    Math.max(0, next - ctx.world.now),
    'guests.fallsDue',
    { guestCluster: id },
    // Runs after all virtual machine rules of the instant, so that a member that returns just in time is not removed.
    { class: PRIORITY.action, owner: { kind: 'guestClusters', id }, cause: cluster.lastFact },
  );
};
