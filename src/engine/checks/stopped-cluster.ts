/** Why a cluster does not form, or when it will. */
import type { Absent, Side, SilentController, Stop, Stopped } from '../../domain/diagnosis.ts';
import type { ClusterId, HostId, NodeId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import { countingModel, votersAmong, votersOf } from '../../domain/clusters/votes.ts';
import { votesOf } from '../cluster/quorum/quorum.ts';
import { hasConnectivity } from '../cluster/membership/routes.ts';
import { isUnfit } from '../cluster/membership/start-failure.ts';
import { isLockedOut, witnessLun } from '../cluster/quorum/witness-reach.ts';
import { arbitrationMs, witnessStallMs } from '../cluster/quorum/witness.ts';
import { answers, needsDirectory, reachesServer } from '../hardware/directory.ts';
import { isSiteDark } from '../hardware/site-power.ts';
import { hasShareFailed, hostOfShare } from '../hardware/witness-share.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { pending } from '../kernel/queue.ts';
import { timingOf } from '../kernel/timing.ts';
import { absentHost, serviceAbsence } from './absence.ts';
import { arrayObstacleOf } from './arrays.ts';
import { cutsAmong, setsAmong, sideOf, sidesAmong, witnessObstacle } from './sides.ts';

const silenceOf = (world: ReadWorld, id: ClusterId, server: ReadWorld['servers'][string]) => {
  if (server.stopped.includes('directory')) return 'serviceStopped';
  if (server.vm === null) return 'starting';
  const { group, phase, connected } = world.vms[server.vm];
  if (group !== null && world.groups[group].cluster === id) return 'inCluster';
  const step = phase.kind === 'running' ? phase.guest.kind : phase.kind;
  return connected && ['starting', 'restoring', 'booting', 'applicationStarting'].includes(step)
    ? 'starting'
    : 'down';
};

const silentControllers = (world: ReadWorld, id: ClusterId, to?: HostId): SilentController[] | null =>
  answers(world, 'directory', to)
    ? null
    : Object.values(world.servers)
        .filter(({ roles }) => roles.includes('directory'))
        .map((server) => ({
          server: server.id,
          why: to && !reachesServer(world, to, server) ? 'down' : silenceOf(world, id, server),
        }));

/** When the cluster service of a node will try to start. Infinity if its host first waits for its guests to stop. */
const startAt = (world: ReadWorld, id: NodeId): SimMs => {
  const { phase, host, quarantine } = world.nodes[id];
  const { power, install, goingDown, vms } = world.hosts[host];
  if (power.kind === 'booting') return power.until;
  if (goingDown !== null && vms.length > 0) return Infinity;
  if (power.kind === 'off' || goingDown !== null) return world.now + timingOf(world).hostBoot[install];
  if (phase.kind !== 'stopped' || phase.restartAt === null) return world.now;
  // The end of a quarantine starts it at once.
  return Math.min(phase.restartAt, quarantine?.until ?? Infinity);
};

/** A service that is yet to start does not help if its node is still quarantined by then (R-1356). */
const absenceOf = (world: ReadWorld, id: NodeId): Absent['why'] | null => {
  const why = serviceAbsence(world, id);
  const { phase, quarantine, isolation } = world.nodes[id];
  const willStart = why === 'booting' || (why === null && phase.kind === 'stopped');
  if (!willStart || !quarantine) return why;
  const at = startAt(world, id);
  return quarantine.until > at && (isolation?.until ?? 0) <= at ? 'quarantined' : why;
};

/** When the cluster service of a node will run. */
const readyAt = (world: ReadWorld, id: NodeId): SimMs =>
  absenceOf(world, id) === 'quarantined' ? world.nodes[id].quarantine!.until : startAt(world, id);

/** Nodes that arbitrate for the witness, or failed to and wait for their next attempt, keep to their own times. A service that starts asks at once. */
const firstAttemptEndsAt = (world: ReadWorld, id: ClusterId, from: SimMs): SimMs => {
  const { formWait, timer } = world.clusters[id];
  if (from > world.now) return from + arbitrationMs(world, id, from);
  if (formWait !== null) return formWait.until;
  const again = timer === null ? undefined : pending(world.queue).find(({ seq }) => seq === timer);
  const at = Math.max(from, again?.at ?? 0);
  return at + arbitrationMs(world, id, Math.max(at, world.now));
};

/** An attempt fails while the other controller of the array is still taking over the disk. */
const witnessWonAt = (world: ReadWorld, id: ClusterId, from: SimMs): SimMs => {
  let at = firstAttemptEndsAt(world, id, from);
  while (at < world.now + witnessStallMs(world, id)) {
    at += timingOf(world).serviceRestart;
    at += arbitrationMs(world, id, at);
  }
  return at;
};

/** When a side that has the votes will have formed the cluster: with its nodes alone, or earlier with the witness. */
const formedAt = (world: ReadWorld, id: ClusterId, { nodes, hasWitness }: Side): SimMs => {
  const ready = nodes.toSorted((a, b) => readyAt(world, a) - readyAt(world, b));
  const times = ready.map((node, i) => {
    const sofar = ready.slice(0, i + 1);
    const { votes, need } = votesOf(world, id, sofar, false);
    if (votes >= need || readyAt(world, node) === Infinity) return readyAt(world, node);
    const isOpen = !isLockedOut(world, id, sofar) && witnessObstacle(world, id, sofar) === null;
    const wins = hasWitness && votes + 1 >= need && isOpen;
    return wins ? witnessWonAt(world, id, readyAt(world, node)) : Infinity;
  });
  return Math.min(...times) + timingOf(world).form;
};

/** Whether these nodes could form the cluster. */
const suffice = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[]): Side | undefined => {
  const { need } = votesOf(world, id, [], false);
  return sidesAmong(world, id, nodes).find(
    (side) => side.votes >= need && hasConnectivity(world, side.nodes[0]),
  );
};

/**
 * Of sides that are cut off from each other, the one that is ready first wins the witness. A node that reaches both takes
 * the side of those that are ready, so the sides are drawn anew for each time at which a node comes.
 */
const firstFormedAt = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[], side: Side): SimMs => {
  const isWhole = setsAmong(world, nodes).sets[0].length === nodes.length;
  const times = isWhole ? [] : nodes.map((node) => readyAt(world, node));
  const readyBy = (at: SimMs) => nodes.filter((node) => readyAt(world, node) <= at);
  const others = [...new Set(times)]
    .flatMap((at) => setsAmong(world, readyBy(at)).sets)
    .flatMap((set) => suffice(world, id, set) ?? []);
  return Math.min(...[side, ...others].map((one) => formedAt(world, id, one)));
};

/** The side needs the vote of a file share, and reaches no domain controller that would open it. */
const awaitsShare = (world: ReadWorld, id: ClusterId, { nodes }: Side): boolean => {
  const { votes, need } = votesOf(world, id, nodes, false);
  return votes < need && isLockedOut(world, id, nodes);
};

/** Returns the least number of absent nodes that is enough; null if that depends on which of them come back. */
const nodesShort = (world: ReadWorld, id: ClusterId, coming: readonly NodeId[]): number | null => {
  const all = world.clusters[id].nodes;
  const gone = all.filter((node) => !coming.includes(node));
  if (votersAmong(world.clusters[id], gone) < gone.length) return null;
  const isEnough = (some: readonly NodeId[]) => {
    const nodes = all.filter((node) => coming.includes(node) || some.includes(node));
    const side = suffice(world, id, nodes);
    // That no domain controller responds at all is told separately.
    return side !== undefined && !(answers(world, 'directory') && awaitsShare(world, id, side));
  };
  const count = gone.findIndex((_, i) => isEnough(gone.slice(0, i + 1))) + 1;
  // Each of them takes its turn at being the first.
  const from = (i: number, length: number) => [...gone, ...gone].slice(i, i + length);
  const holdsForAny = gone.every((_, i) => isEnough(from(i, count)) && !isEnough(from(i, count - 1)));
  return count > 0 && holdsForAny ? count : null;
};

/** With Disk Only, a disk that is gone is in the way whichever nodes come back. */
const lostOnlyVote = (world: ReadWorld, id: ClusterId): 'diskFailed' | null => {
  const lun = world.clusters[id].quorumModel === 'DO' ? witnessLun(world, id) : null;
  return lun !== null && (lun.lost || lun.broken) ? 'diskFailed' : null;
};

/** `coming` are the nodes whose cluster service runs or will start automatically. */
const shortageOf = (world: ReadWorld, id: ClusterId, coming: readonly NodeId[]) => {
  const cluster = world.clusters[id];
  const hasWitness = countingModel(cluster) !== 'NM' && coming.length > 0;
  const { votes, need } = votesOf(world, id, coming, hasWitness && !witnessObstacle(world, id, coming));
  const [best] = sidesAmong(world, id, coming) as (Side | undefined)[];
  const lacksWitness = hasWitness && best?.hasWitness === false;
  const isApart = votes >= need;
  const short = isApart ? null : nodesShort(world, id, coming);
  // If more nodes are needed than votes, a cut to those that are absent is in the way, too.
  const isCut = !isApart && (short === null || short > need - votes);
  return {
    lacks: isApart ? 'network' : 'votes',
    cuts: cutsAmong(world, isCut ? world.clusters[id].nodes : coming),
    witness: lacksWitness ? witnessObstacle(world, id, best.nodes) : lostOnlyVote(world, id),
    nodesShort: short,
    ...(votersAmong(cluster, cluster.nodes) < cluster.nodes.length && {
      voters: votersOf(cluster).map((node) => world.nodes[node].host),
    }),
  } satisfies Partial<Stop>;
};

/** When the cluster will form with its quarantined nodes, which come back automatically (R-1358). Null if it has none, or lacks more. */
const afterQuarantine = (world: ReadWorld, id: ClusterId, coming: readonly NodeId[]): SimMs | null => {
  const nodes = world.clusters[id].nodes.filter(
    (node) => coming.includes(node) || (absenceOf(world, node) === 'quarantined' && !isUnfit(world, node)),
  );
  const side = nodes.length > coming.length && suffice(world, id, nodes);
  // They may reach the witness share, but no domain controller that opens it.
  const at = side ? firstFormedAt(world, id, nodes, side) : Infinity;
  return at === Infinity ? null : at;
};

/** The witness share is on a host that is booting, so its vote may come before those of the nodes. */
const isShareComing = (world: ReadWorld, id: ClusterId): boolean => {
  const { share, quorumModel } = world.clusters[id];
  return quorumModel === 'NFSM' && share !== null && hostOfShare(world, share.name)?.power.kind === 'booting';
};

/** The datacenter as it will be when that host has booted: the vote of its share is as sure as those of booting nodes. */
const withComingShare = (world: ReadWorld, id: ClusterId): ReadWorld => {
  if (!isShareComing(world, id) || hasShareFailed(world, id)) return world;
  const cluster = world.clusters[id];
  const share = { ...cluster.share!, up: true };
  return { ...world, clusters: { ...world.clusters, [id]: { ...cluster, share } } };
};

/** Returns null if a vote whose time is not known could start the cluster sooner: a share, or a node that waits for its guests. */
const ifSure = (world: ReadWorld, id: ClusterId, at: SimMs | null): SimMs | null => {
  if (at === null || at === Infinity || isShareComing(world, id)) return null;
  const mayBeSooner = world.clusters[id].nodes.some((node) => {
    const { install, goingDown } = world.hosts[world.nodes[node].host];
    const earliest = world.now + timingOf(world).hostBoot[install];
    return goingDown?.restart === true && startAt(world, node) === Infinity && earliest < at;
  });
  return mayBeSooner ? null : at;
};

const stopOf = (world: ReadWorld, id: ClusterId, coming: readonly NodeId[]): Stop => {
  const side = suffice(world, id, coming);
  // A later version misses a domain controller only for the vote of a file share witness.
  const needsShare = side ? awaitsShare(world, id, side) : world.clusters[id].quorumModel === 'NFSM';
  const isMissed = needsDirectory(world, id) || needsShare;
  const controllers = isMissed ? silentControllers(world, id, side && world.nodes[side.nodes[0]].host) : null;
  const nothing = {
    cuts: [],
    witness: null,
    controllers,
    array: arrayObstacleOf(world, id),
    nodesShort: null,
    startsAt: null,
  };
  if (isSiteDark(world)) return { ...nothing, lacks: 'power', controllers: null };
  for (const node of world.clusters[id].nodes) {
    const { phase } = world.nodes[node];
    if (phase.kind === 'forming')
      return { ...nothing, lacks: 'time', controllers: null, startsAt: phase.until };
  }
  if (side === undefined) {
    const startsAt = controllers === null ? ifSure(world, id, afterQuarantine(world, id, coming)) : null;
    return { ...nothing, ...shortageOf(world, id, coming), startsAt };
  }
  if (controllers !== null) return { ...nothing, lacks: 'directory' };
  const startsAt = Math.min(
    firstFormedAt(world, id, coming, side),
    afterQuarantine(world, id, coming) ?? Infinity,
  );
  return { ...nothing, lacks: 'time', startsAt: ifSure(world, id, startsAt) };
};

export const diagnoseStopped = (world: ReadWorld, id: ClusterId): Stopped => {
  const { nodes } = world.clusters[id];
  const whys = new Map(nodes.map((node) => [node, absenceOf(world, node)]));
  const present = nodes.filter((node) => whys.get(node) === null);
  const coming = nodes.filter((node) => (whys.get(node) ?? 'booting') === 'booting');
  const { total, need } = votesOf(world, id, [], false);
  return {
    cluster: id,
    model: world.clusters[id].quorumModel,
    total,
    need,
    sides: sidesAmong(world, id, present).map((side) =>
      side.hasWitness && isLockedOut(world, id, side.nodes) ? sideOf(world, id, side.nodes, false) : side,
    ),
    absent: [...whys].flatMap(([node, why]): Absent[] =>
      why ? [absentHost(world, world.nodes[node].host, why)] : [],
    ),
    stop: stopOf(withComingShare(world, id), id, coming),
    isAboutToStop: false,
    canRetryWitness: false,
  };
};
