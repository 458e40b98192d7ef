/** Forecasts what happens to each virtual machine if its host is evacuated now. */
import type { HostId, JobId, VmId } from '../../../domain/ids.ts';
import type { DepartureChoice } from '../../../domain/hosts/maintenance.ts';
import { eventText } from '../../../domain/outages/event-text.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import type { VmDeparture } from '../../../domain/records/hardware.ts';
import { refusalText } from '../../../domain/refusals.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { Departure, Departures } from '../../../protocol/queries.ts';
import type { Engine } from '../../wiring/core.ts';
import { checkKeepsQuorumWithout } from '../../checks/keeps-quorum.ts';
import { nameIn } from '../../checks/names.ts';
import { processorDoubt } from '../../checks/processor-doubt.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { eventOf, eventsSince } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { leavingOf } from '../../manage/hosts/evacuation.ts';
import { starsInTurn } from '../../manage/placement/ratings.ts';
import { migrationDowntimeOf, lastMigration, migrationsSince, whyNot } from './migrations.ts';
import { plays, estimateOf } from './play.ts';
import { movePriceOf } from './price.ts';
import { isSplit } from './quorum-forecast.ts';
import { playDiagnosed } from './warnings.ts';

type Started = { host: HostId; job: JobId; from: number; machines: readonly VmDeparture[] };

const begin = (engine: Engine, host: HostId, choice: DepartureChoice) =>
  choice === 'move'
    ? engine.order('evacuateNode', { host })
    : engine.order('startMaintenanceMode', { host, machines: choice });

const STAYS = { to: null, ms: null, gapMs: null, afterMs: null };

/** Returns the machine's last migration away from the host. A failback may move it again before the job ends. */
const moveOf = (world: World, { host, from }: Started, vm: VmId) =>
  migrationsSince(world, from).findLast((one) => one.vm === vm && one.from === host);

/** Returns the time from `now` until a machine has left the host or is saved, or null if it stays. */
const leftAfter = (world: World, started: Started, i: number, now: number): number | null => {
  const step = world.jobs[started.job].steps[i];
  const moved = moveOf(world, started, started.machines[i].vm);
  // A failback can move a machine that the job could not.
  if (step.state !== 'completed' && step.state !== 'canceled' && moved?.phase.kind !== 'completed')
    return null;
  return (moved?.endedAt ?? step.endedAt!) - now;
};

/** Whether a machine that the job neither moved nor saved stopped on the host. Otherwise another operation took it away. */
const hasStopped = (world: World, after: World, host: HostId, vm: VmId): boolean => {
  const { phase, group } = world.vms[vm];
  const wasTaken = eventsSince(after.history, world.nextFact).some(
    ({ kind, ids }) =>
      (kind === 'migrationCompleted' || kind === 'liveMigrationCompleted') &&
      ids.host !== host &&
      (ids.vm === vm || (group !== null && after.vms[ids.vm!]?.group === group)),
  );
  return vmHost(phase) === host && !wasTaken && after.vms[vm]?.phase.kind !== 'saved';
};

const takesMachines = (world: World, host: HostId): boolean => {
  const { node } = world.hosts[host];
  return isActiveNode(world, node) && !world.nodes[node].paused;
};

/**
 * Whether the node is sure to stay paused. An update resumes nodes automatically, and when two
 * memberships merge, the configuration of one is lost.
 */
const keepsPause = (world: World, after: World, host: HostId): boolean => {
  const { node, cluster } = after.hosts[host];
  if (node === null || !after.nodes[node].paused) return false;
  return world.clusters[cluster!].updateRun === null && !isSplit(world, cluster!);
};

/** Returns why the job failed. The cause may be something unlisted, such as a shared volume that no other node may own. */
const failureOf = (world: World, job: JobId): string | null => {
  const { error } = world.jobs[job];
  const event = error === null ? undefined : eventOf(world.history, error);
  return event ? String(event.data?.reason ?? eventText(event, nameIn(world))) : null;
};

export function* departures(
  world: World,
  host: HostId,
  choice: DepartureChoice,
  isPriced = false,
): Sliced<Departures | null> {
  if (!Object.hasOwn(world.hosts, host)) return null;
  const machines = leavingOf(world, host, choice);
  const { cluster, node } = world.hosts[host];
  const isNeededForQuorum = node !== null && checkKeepsQuorumWithout(world, node) !== null;
  let refused = '';
  const played = yield* plays<Started>(world, playDiagnosed, {
    clusters: [cluster],
    start: (engine) => {
      const from = lastMigration(engine.world);
      const reply = begin(engine, host, choice);
      if (reply.ok) return { host, job: reply.value.job, from, machines };
      refused = refusalText(reply).reason;
      return null;
    },
    isOver: (copy, { job }) => copy.jobs[job].endedAt !== null,
  });
  if (played === null)
    return {
      items: machines.map(({ vm, how }) => ({ ...STAYS, vm, how, why: refused })),
      failure: null,
      isNeededForQuorum,
      staysPaused: false,
    };
  const [{ world: after, started, warnings }] = played;
  const reasons = new Map(
    eventsSince(after.history, world.nextFact)
      .filter(({ kind }) => kind === 'vmStaysOnHost')
      .map(({ ids, data }) => [ids.vm, String(data!.reason)]),
  );
  const starsAt = starsInTurn(world);
  const items = machines.map(({ vm, how }, i): Departure => {
    const ends = played.map((one) => leftAfter(one.world, one.started, i, world.now));
    const moved = moveOf(after, started, vm);
    // After a failed migration, the cluster may restore it on another node than the one that was chosen.
    const hasFailed = moved?.phase.kind === 'failed';
    const to = hasFailed ? after.vms[vm].lastHost : (moved?.to ?? null);
    if (hasFailed && (ends[0] === null || to === host)) {
      const isElsewhere = to !== host && moved.live === null && vmHost(after.vms[vm].phase) === to;
      const times = isElsewhere && { ms: migrationDowntimeOf(moved), gapMs: migrationDowntimeOf(moved) };
      return { ...STAYS, vm, how, to: to === host ? null : to, why: whyNot(after, moved, null), ...times };
    }
    if (ends[0] === null) {
      const why =
        reasons.get(vm) ??
        (how === 'save' ? 'virtual machines are saved only if all others can be moved' : TOO_LONG);
      return { ...STAYS, vm, how, why };
    }
    const { ms: afterMs, leastMs, mostMs } = estimateOf(ends.filter((ms) => ms !== null));
    const ending = { afterMs, afterRange: { leastMs, mostMs } };
    const step = after.jobs[started.job].steps[i];
    if (how === 'save' ? step.state === 'canceled' : !moved) {
      const why = hasStopped(world, after, host, vm) ? STOPS : how === 'save' ? TAKEN : null;
      return { ...STAYS, vm, how, why, ...ending };
    }
    const doubt = to && processorDoubt(world, vm, to);
    return {
      vm,
      how,
      to,
      ...(to && { stars: starsAt(vm, to) }),
      ...(doubt && { doubt }),
      ...(to && !takesMachines(world, to) && { isTargetAwaited: true }),
      why: null,
      ms: moved ? moved.endedAt! - moved.startedAt : step.endedAt! - step.since!,
      gapMs: moved ? migrationDowntimeOf(moved) : null,
      ...ending,
    };
  });
  const staysPaused = played.every((one) => keepsPause(world, one.world, host));
  const price = isPriced && items.length > 0 && (yield* movePriceOf(world, after, [cluster]));
  return {
    items,
    failure: failureOf(after, started.job),
    isNeededForQuorum,
    staysPaused,
    warnings,
    ...(price && { price }),
  };
}

const STOPS = 'the virtual machine stops running before its turn';
const TAKEN = 'the virtual machine leaves the host in another way';
const TOO_LONG = 'its migration takes too long to predict';
