/**
 * Rehearses a rolling upgrade. It plays what an administrator would do for each version: upgrade the virtual machines
 * that are too old, run the job, and update the functional level and the pool.
 */
import type { WithWarnings } from '../../../domain/forecasts/forecast.ts';
import { courseOf, durationOf } from '../../../domain/hosts/job-figures.ts';
import { finalActions } from '../../../domain/hosts/rolling-stages.ts';
import type { UpgradeChoice, UpgradeForecast, UpgradeRound } from '../../../domain/hosts/upgrades.ts';
import type { ClusterId, VmId } from '../../../domain/ids.ts';
import { isActive, isServing } from '../../../domain/machines/vm-status.ts';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import { reasonAndNext } from '../../../domain/refusals/refusal-info.ts';
import { DAY, HOUR, type SimMs } from '../../../domain/units.ts';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { laterVersions } from '../../../domain/versions/rolling-upgrade.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { poolOfCluster } from '../../hardware/pools.ts';
import { newerNodesOf } from '../../hardware/version.ts';
import { eventsSince } from '../../kernel/history.ts';
import { numberOf, type World } from '../../kernel/world.ts';
import { strandedBy, vmsIn } from '../../manage/upgrades/checks.ts';
import type { Engine } from '../../wiring/core.ts';
import { checkCommand } from '../offers/refusal.ts';
import { courseLog } from './job-course.ts';
import { impactLog } from './job-impact.ts';
import { playTypical, type ForecastAction } from './play.ts';
import { playDiagnosed } from './warnings.ts';

/** Enough for sixteen nodes with fifty virtual machines each, and for the repairs of a pool on hard disks. */
const LIMITS = { ms: 14 * DAY, work: 100_000 };
const TOO_LARGE = 'This cluster is too large to rehearse its upgrade to the end.';

/** The copy that the rehearsal has reached, and what it has found so far. */
type Rehearsal = UpgradeChoice &
  WithWarnings & { world: World; start: SimMs; impact: ReturnType<typeof impactLog> };

type Step = Pick<ForecastAction<unknown>, 'limits'> & {
  watch?: (world: World) => void;
  /** Starts actions, and returns their replies. */
  act: (engine: Engine) => ({ ok: true } | Refusal)[];
  isOver: (world: World) => boolean;
};

/** Continues the rehearsal by one step. Returns the text of the first refusal, if there is one. */
function* play(
  it: Rehearsal,
  { act, isOver, watch, limits }: Step,
  player = playTypical,
): Sliced<string | null> {
  let refusal: Refusal | undefined;
  const played = yield* player(it.world, {
    clusters: [it.cluster],
    limits: limits ?? { ...LIMITS, ms: HOUR },
    start: (engine) => {
      refusal = act(engine).find((reply) => !reply.ok);
      return refusal ? null : true;
    },
    watch: (copy) => {
      it.impact.watch(copy);
      watch?.(copy);
    },
    isOver,
  });
  if (played === null) return reasonAndNext(refusalText(refusal!));
  it.impact.watch(played.world);
  Object.assign(it, { world: played.world }, played.warnings && { warnings: played.warnings });
  return null;
}

const haveNoJob = (vms: readonly VmId[]) => (world: World) => vms.every((vm) => world.vms[vm].job === null);

function* upgradeVmVersions(it: Rehearsal, vms: readonly VmId[]): Sliced<string | null> {
  const running = vms.filter((vm) => isActive(it.world.vms[vm].phase));
  return (
    (yield* play(it, {
      act: (engine) => running.map((vm) => engine.order('shutDownVm', { vm })),
      isOver: haveNoJob(running),
    })) ??
    (yield* play(it, {
      act: (engine) => vms.map((vm) => engine.order('updateVmVersion', { vm })),
      isOver: () => true,
    })) ??
    (yield* play(it, {
      act: (engine) => running.map((vm) => engine.order('startVm', { vm })),
      isOver: (world) => running.every((vm) => isServing(world.vms[vm])),
    }))
  );
}

/** Plays the job, or the rest of the one in progress. Only the first job is diagnosed, because the others repeat it. */
function* upgradeNodes(it: Rehearsal, isFirst: boolean): Sliced<Partial<UpgradeRound>> {
  const { cluster, installMinutes } = it;
  const { now: from, nextFact, clusters } = it.world;
  const isRunning = clusters[cluster].updateRun?.upgrade !== undefined;
  const log = courseLog(cluster, it.start);
  const job: Step = {
    act: (engine) => (isRunning ? [] : [engine.order('upgradeCluster', { cluster, installMinutes })]),
    isOver: (world) => world.clusters[cluster].updateRun === null,
    watch: log.watch,
    limits: LIMITS,
  };
  const refused = yield* play(it, job, isFirst ? playDiagnosed : playTypical);
  const { now, history } = it.world;
  const stopped = eventsSince(history, nextFact).find(
    ({ kind, ids }) => kind === 'upgradeStopped' && ids.cluster === cluster,
  );
  const unfinished = job.isOver(it.world) ? null : TOO_LARGE;
  const measured = log.end(it.world);
  return {
    ...measured,
    nodes: [...new Set(measured.course.flatMap(({ host }) => host ?? []))],
    ms: now - from,
    blocker: refused ?? (stopped ? `The job will stop: ${stopped.data!.reason}.` : unfinished),
  };
}

const awaitsLevel = (world: World, cluster: ClusterId): boolean => {
  const { nodes, updateRun } = world.clusters[cluster];
  return updateRun === null && newerNodesOf(world, cluster).length === nodes.length;
};

function* playRound(it: Rehearsal, os: ClusterOs, isFirst: boolean): Sliced<UpgradeRound> {
  const { cluster } = it;
  // In mixed mode it is too late to upgrade them, which the refusal of the job then says.
  const isMixed = newerNodesOf(it.world, cluster).length > 0;
  const vmVersions = isMixed ? [] : strandedBy(it.world, vmsIn(it.world, cluster), os);
  const round: UpgradeRound = {
    os,
    vmVersions,
    nodes: [],
    from: it.world.now - it.start,
    ms: 0,
    ...courseOf([]),
    afterward: [],
    blocker: null,
  };
  if (vmVersions.length > 0) round.blocker = yield* upgradeVmVersions(it, vmVersions);
  if (round.blocker === null && !awaitsLevel(it.world, cluster))
    Object.assign(round, yield* upgradeNodes(it, isFirst));
  for (const action of finalActions({ hasPool: poolOfCluster(it.world, cluster) !== undefined })) {
    const at = it.world.now - it.start;
    round.blocker ??= yield* play(it, {
      act: (engine) => [engine.order(action, { cluster })],
      // The next round can begin when no role is moving.
      isOver: ({ clusters, groups }) =>
        clusters[cluster].groups.every((id) => groups[id].work.kind === 'none'),
    });
    if (round.blocker === null) round.afterward.push({ action, at });
  }
  return round;
}

const nextActionOf = (world: World, { cluster, installMinutes }: UpgradeChoice) => {
  const isKnown = Object.hasOwn(world.clusters, cluster);
  if (isKnown && awaitsLevel(world, cluster))
    return {
      next: 'updateFunctionalLevel',
      refusal: checkCommand(world, 'updateFunctionalLevel', { cluster }),
    } as const;
  if (isKnown && checkCommand(world, 'updateStoragePool', { cluster }) === null)
    return { next: 'updateStoragePool', refusal: null } as const;
  return {
    next: 'upgradeCluster',
    refusal: checkCommand(world, 'upgradeCluster', { cluster, installMinutes }),
  } as const;
};

export function* forecastUpgrade(
  world: World,
  { isPriced, ...choice }: UpgradeChoice & { isPriced?: boolean },
): Sliced<UpgradeForecast> {
  const { cluster, to } = choice;
  const next = nextActionOf(world, choice);
  const later = Object.hasOwn(world.clusters, cluster) ? laterVersions(world.clusters[cluster].os) : [];
  const versions = later.slice(0, to ? later.indexOf(to) + 1 : 1);
  const it: Rehearsal = { ...choice, world, start: world.now, impact: impactLog(world, cluster) };
  const rounds: UpgradeRound[] = [];
  for (const os of versions) {
    rounds.push(yield* playRound(it, os, rounds.length === 0));
    if (rounds.at(-1)!.blocker !== null) break;
  }
  const isReached = rounds.at(-1)?.blocker === null;
  const { all: _, ...measured } = yield* it.impact.end(it.world, isPriced && isReached);
  const machines = Array.from(
    Map.groupBy(measured.outages, ({ vm }) => vm),
    ([vm, outages]) => ({ vm, downtimeMs: durationOf(outages) }),
  );
  const running = rounds.length > 0 && world.clusters[cluster].updateRun?.upgrade;
  return {
    ...next,
    rounds,
    ...(running && { runningSetupMs: running.ms }),
    ...measured,
    ms: isReached ? it.world.now - world.now : null,
    machines: machines.toSorted((a, b) => b.downtimeMs - a.downtimeMs || numberOf(a.vm) - numberOf(b.vm)),
    ...(it.warnings && { warnings: it.warnings }),
  };
}
