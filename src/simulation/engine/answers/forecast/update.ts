/** Queries about the updates of a cluster. */
import type { SimEvent, SimEventName } from '../../../domain/events.ts';
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { DAY } from '../../../domain/units.ts';
import type {
  ClusterUpdates,
  UpdateForecast,
  UpdateMove,
  UpdateSettings,
} from '../../../domain/hosts/updates.ts';
import { courseOf } from '../../../domain/hosts/job-figures.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { eventsSince } from '../../kernel/history.ts';
import { numberOf, type World } from '../../kernel/world.ts';
import { hostsOf } from '../../manage/updates/readiness.ts';
import type { ReadUpdateRun } from '../../manage/updates/run.ts';
import { neededBy, offeredIn } from '../../manage/updates/wsus.ts';
import { courseLog } from './job-course.ts';
import { impactLog } from './job-impact.ts';
import { playDiagnosed } from './warnings.ts';

export const clusterUpdates = (world: World, id: ClusterId): ClusterUpdates | null => {
  if (!Object.hasOwn(world.clusters, id)) return null;
  const hosts = hostsOf(world, id).map((host) => world.hosts[host]);
  const { updates, nextPatchDayAt } = offeredIn(world);
  return {
    updates: updates.map((update) => {
      const nodes = hosts.filter(({ updateLevel }) => updateLevel >= update.number).length;
      const isApproved = nodes > 0 || update.number <= world.clusters[id].approvedLevel;
      const status = nodes === hosts.length ? 'Installed' : isApproved ? 'Approved' : 'Not approved';
      return { ...update, status, nodes };
    }),
    nodes: hosts.map((host) => ({
      host: host.id,
      level: host.updateLevel,
      needed: neededBy(host, updates).length,
      hasOthers: host.otherUpdates,
    })),
    nextPatchDayAt,
  };
};

/** Enough for sixteen nodes with twenty virtual machines each. */
const LIMITS = { ms: 2 * DAY, work: 50_000 };

const MOVES: Partial<Record<SimEventName, UpdateMove['how']>> = {
  migrationStarted: 'quick',
  liveMigrationStarted: 'live',
  groupMoving: 'group',
};

type StartedRun = Pick<ReadUpdateRun, 'because' | 'level' | 'nodes' | 'turn' | 'stage'>;

/** Cluster-Aware Updating ends in its first instant if it must skip all nodes that need an update. */
const ENDED_IMMEDIATELY: StartedRun = { because: -1, level: 0, nodes: [], turn: 0, stage: 'returning' };

const movesIn = (world: World, events: readonly SimEvent[], run: StartedRun): UpdateMove[] => {
  let during: HostId | null = run.stage === 'returning' ? null : run.nodes[run.turn].host;
  let applicationTo: VmId | undefined;
  const failbacks = new Set(events.flatMap(({ kind, id }) => (kind === 'nodeFailsBack' ? id : [])));
  return events.flatMap(({ kind, ids, cause }) => {
    if (cause !== run.because && !failbacks.has(cause)) return [];
    if (kind === 'nodeFailsBack') during = null;
    if (kind === 'nodePaused') during = world.nodes[ids.node!].host;
    if (kind === 'clusterUpdated') during = null;
    if (kind === 'applicationMoves') applicationTo = ids.vm;
    const how = MOVES[kind];
    if (how === undefined) return [];
    // A drain also moves groups that have no virtual machine, and a failover to a replica removes a group.
    const vm =
      ids.vm ?? (Object.hasOwn(world.groups, ids.group!) ? vmsOf(world, ids.group!).at(0) : undefined);
    if (vm === undefined) return [];
    const first = applicationTo && { applicationTo };
    applicationTo = undefined;
    return { vm, to: ids.host ?? world.nodes[ids.node!].host, during, how, ...first };
  });
};

/** A turn ends when its node is resumed or, without a restart, has its updates. */
const turnsIn = (world: World, events: readonly SimEvent[], run: StartedRun): UpdateForecast['nodes'] => {
  const ends = run.nodes.map(
    ({ host, restarts }) =>
      events.find(
        ({ kind, ids, cause }) =>
          cause === run.because &&
          (restarts
            ? kind === 'nodeResumed' && world.nodes[ids.node!].host === host
            : kind === 'updatesInstalled' && ids.host === host),
      )?.at,
  );
  return run.nodes.map((node, i) => {
    const end = ends[i];
    return { ...node, ms: end === undefined ? null : end - (ends[i - 1] ?? world.now) };
  });
};

const machinesOf = (moves: readonly UpdateMove[], outages: Iterable<{ vm: VmId; ms: number }>) => {
  const [moved, down] = [Map.groupBy(moves, ({ vm }) => vm), Map.groupBy(outages, ({ vm }) => vm)];
  return [...new Set([...moved.keys(), ...down.keys()])]
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .map((vm) => ({
      vm,
      moves: moved.get(vm)?.length ?? 0,
      downtimeMs: (down.get(vm) ?? []).reduce((sum, { ms }) => sum + ms, 0),
    }));
};

const NOTHING = {
  ms: null,
  endsAt: null,
  downtimeMs: 0,
  stops: null,
  updates: [],
  nodes: [],
  moves: [],
  machines: [],
  ...courseOf([]),
  outages: [],
  pauses: { count: 0, longestMs: 0 },
};

/** Plays an update with these settings, or the rest of the update that is in progress. */
export function* forecastUpdate(
  world: World,
  { cluster, isPriced, ...settings }: UpdateSettings & { cluster: ClusterId; isPriced?: boolean },
): Sliced<UpdateForecast> {
  const isKnown = Object.hasOwn(world.clusters, cluster);
  const [course, impact] = [courseLog(cluster, world.now), impactLog(world, cluster)];
  let refusal: Refusal | null = null;
  const played = yield* playDiagnosed<StartedRun>(world, {
    clusters: isKnown ? [cluster] : [],
    limits: LIMITS,
    start: (engine) => {
      if (!isKnown || world.clusters[cluster].updateRun === null) {
        const reply = engine.order('updateCluster', { cluster, ...settings });
        if (!reply.ok) refusal = reply;
        if (!reply.ok) return null;
      }
      return { ...(engine.world.clusters[cluster].updateRun ?? ENDED_IMMEDIATELY) };
    },
    watch: (copy) => {
      course.watch(copy);
      impact.watch(copy);
    },
    isOver: (copy) => copy.clusters[cluster].updateRun === null,
  });
  if (played === null) return { ...NOTHING, refusal };
  const { world: after, started: run } = played;
  const events = eventsSince(after.history, world.nextFact);
  const stopped = events.find(
    ({ kind, ids }) => ['updateStopped', 'upgradeStopped'].includes(kind) && ids.cluster === cluster,
  );
  const lowest = Math.min(...hostsOf(world, cluster).map((host) => world.hosts[host].updateLevel));
  const moves = movesIn(after, events, run);
  const isOver = after.clusters[cluster].updateRun === null;
  const { all, ...measured } = yield* impact.end(after, isPriced && isOver);
  const machines = machinesOf(moves, all);
  return {
    refusal: null,
    ms: isOver ? after.now - world.now : null,
    endsAt: isOver ? after.now : null,
    downtimeMs: machines.reduce((sum, { downtimeMs }) => sum + downtimeMs, 0),
    stops: stopped ? String(stopped.data!.reason) : null,
    updates: offeredIn(world)
      .updates.slice(lowest, run.level)
      .map(({ title }) => title),
    warnings: played.warnings,
    nodes: turnsIn(world, events, run),
    moves,
    machines,
    ...course.end(after),
    ...measured,
  };
}
