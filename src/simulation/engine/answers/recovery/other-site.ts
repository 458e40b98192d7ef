/**
 * Offers a site or replica failover as an alternative to the recovery plan. Unless data is destroyed, a failover is not
 * a plan step, because it is a choice that can lose work.
 */
import { lostIn } from '../../../domain/diagnosis/forecast-text.ts';
import { repairText } from '../../../domain/diagnosis/plan-text.ts';
import type { VmId, FaultId } from '../../../domain/ids.ts';
import { isActive, isServing, waitsForStorage } from '../../../domain/machines/vm-status.ts';
import type {
  RecoveryPlan,
  ReplicaFailoverOption,
  SiteFailoverOption,
} from '../../../domain/outages/recovery-plan.ts';
import {
  joinedFlaws,
  joinedLoss,
  type CopyLoss,
  losesAnything,
  copyLossText,
} from '../../../domain/array-replication/loss.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { type SimMs, MINUTE } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { forecastFailover } from '../forecast/site.ts';
import { MOMENT_MS } from './plan.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { isOutOfService } from '../diagnosis/warnings/replicas.ts';
import { forecastReplicas } from '../forecast/replica.ts';
import { lowered } from '../../../domain/diagnosis/wording.ts';
import { nameIn } from '../../checks/names.ts';
import { same } from '../../../../lib/same.ts';
import { otherCopiesName } from '../../../domain/replica/diagnosis-text.ts';
import { Rehearsal } from './rehearsal.ts';

/**
 * Whether the failover is clearly quicker than the plan. It is forecast with typical durations, so a small lead proves
 * nothing. Later interruptions by planned work do not count as recovery time.
 */
const beats = (plan: RecoveryPlan, back: readonly VmId[], backAt: SimMs): boolean =>
  plan.awaited.length > 0 &&
  plan.awaited.every((vm) => back.includes(vm)) &&
  backAt + MOMENT_MS < (plan.firstBackAt ?? plan.servedAt);

const waitingIn = (plan: RecoveryPlan): Set<VmId> =>
  new Set([...(plan.steps.length > 0 ? plan.awaited : []), ...lostIn(plan)]);

/** Tries only a site in which no machine is available, and only if its machines do not recover without help. */
export function* siteWayIn(world: World, plan: RecoveryPlan): Sliced<SiteFailoverOption | null> {
  if (plan.steps.some(({ name }) => name === 'failOverSite')) return null;
  const waiting = waitingIn(plan);
  for (const { id: site } of Object.values(world.sites)) {
    const own = Object.values(world.vms).filter(({ luns }) =>
      luns.some((lun) => world.arrays[world.luns[lun].array].site === site),
    );
    if (own.some(isServing) || !own.some(({ id }) => waiting.has(id))) continue;
    for (const forced of [false, true]) {
      const { outcome } = yield* forecastFailover(world, { site, to: null, forced, updateDns: true });
      if (outcome === null) continue;
      const { to, failure, availableAt, workLostMs, leftOff, unreached, twoTruths } = outcome;
      const back = outcome.vms.filter((vm) => !leftOff.includes(vm) && !unreached.includes(vm));
      if (failure || twoTruths || availableAt === null || workLostMs === null || back.length === 0) continue;
      const isQuicker = beats(plan, back, availableAt);
      // Whether the repairs are only for other machines, so that these come back without them.
      const isForOthers = plan.steps.every(({ name, fault }) =>
        fault
          ? 'lun' in fault &&
            world.luns[fault.lun].vms.length > 0 &&
            world.luns[fault.lun].vms.every((vm) => !back.includes(vm))
          : name === 'startVm',
      );
      // A site that has its data and lacks only votes needs no failover that loses work.
      const isIntact =
        own.every(({ luns }) =>
          luns.every((lun) => !world.luns[lun].lost && !world.arrays[world.luns[lun].array].down),
        ) && Object.values(world.hosts).every((it) => it.site !== site || it.power.kind === 'on');
      if (workLostMs > 0 && isIntact && plan.lacksCluster && !isQuicker && lostIn(plan).length === 0)
        return null;
      if (!isQuicker && lostIn(plan).length === 0 && isForOthers) return null;
      return {
        site,
        to,
        forced,
        updateDns: true,
        back,
        backAt: availableAt,
        workLostMs,
        ...joinedFlaws([outcome]),
        isQuicker,
      };
    }
  }
  return null;
}

/** Returns the machines that wait for a repair and could fail over if no test failover were running (R-1811). */
export const heldByTests = (world: World, plan: RecoveryPlan): VmId[] =>
  world.nextId.replica === undefined
    ? []
    : diagnose(world)
        .machines.flatMap(({ vms, blocker }) => (isOutOfService(blocker) ? vms : []))
        .filter((vm) => world.vms[vm].replica?.test && waitingIn(plan).has(vm));

/** Omits a primary that is cut off but still running, because two copies of it would run (R-1817). */
export function* replicaWayIn(world: World, plan: RecoveryPlan): Sliced<ReplicaFailoverOption | null> {
  if (world.nextId.replica === undefined) return null;
  const waiting = waitingIn(plan);
  for (const step of plan.steps) if (step.name === 'failOverVm') waiting.delete(step.args.vm);
  const vms = diagnose(world)
    .machines.flatMap(({ replicas }) => replicas?.vms ?? [])
    .filter(
      (vm) => waiting.has(vm) && (!isActive(world.vms[vm].phase) || waitsForStorage(world.vms[vm].phase)),
    );
  if (vms.length === 0) return null;
  const forecast = yield* forecastReplicas(world, {
    vms,
    kind: 'unplanned',
    point: 0,
    turnOff: 'paused',
    connects: true,
  });
  const ready = 'machines' in forecast ? forecast.machines.filter(({ readyInMs }) => readyInMs !== null) : [];
  if (ready.length === 0) return null;
  const back = ready.map(({ vm }) => vm);
  const backAt = world.now + Math.max(...ready.map(({ readyInMs }) => readyInMs!));
  const loss = joinedLoss(ready.map((it) => ({ ...it, workLostMs: it.workLostMs! })));
  const connect = back.filter((vm) => !world.vms[vm].replica!.connected);
  const turnOff = ready.flatMap(({ vm, turnsOff }) => (turnsOff ? vm : []));
  const former = back.filter((vm) => world.vms[vm].replica!.former !== null);
  return {
    back,
    turnOff,
    ...(former.length > 0 && { former }),
    ...(connect.length > 0 && { connect }),
    backAt,
    ...loss,
    isQuicker: beats(plan, back, backAt),
  };
}

/** Long enough for a host to boot and join. */
const SETTLE_MS = 10 * MINUTE;
/** Each repair that is tried costs a play and a forecast. */
const MAX_REPAIRS = 3;

/** Returns the target and the data loss of a failover after repairing `fault` (or nothing), or null if none would work. */
function* targetAfter(
  world: World,
  plan: RecoveryPlan,
  fault?: FaultId,
): Sliced<{ name: string; loss: CopyLoss } | null> {
  const play = new Rehearsal(world, new Set());
  if (fault) play.take({ name: 'healFault', args: { fault } });
  while (play.world.now < world.now + SETTLE_MS) yield play.runUntil(play.world.now + MINUTE);
  const site = yield* siteWayIn(play.world, plan);
  if (site) return { name: nameIn(world)(site.to), loss: site };
  const replicas = yield* replicaWayIn(play.world, plan);
  return replicas && { name: otherCopiesName(replicas.back, replicas.former), loss: replicas };
}

/**
 * Names the repair that would make a failover possible. Otherwise repairing a lost site would seem the only way to
 * recover.
 */
export function* blockedWayText(world: World, plan: RecoveryPlan): Sliced<string> {
  const hasCopies =
    world.nextId.replica !== undefined || Object.values(world.arrays).some(({ replication }) => replication);
  if (!hasCopies || !plan.steps.some(({ fault }) => fault)) return '';
  const others = Object.values(world.faults).filter(
    (it) => !plan.steps.some(({ fault }) => same(fault, it.fault)),
  );
  for (const { id, fault } of others.slice(0, MAX_REPAIRS)) {
    const target = yield* targetAfter(world, plan, id);
    if (target)
      return (yield* targetAfter(world, plan))
        ? ''
        : `A failover to ${target.name} is not possible now, but will be if you ${lowered(repairText(fault, { nameOf: nameIn(world) }))}.${losesAnything(target.loss) ? ` It would lose ${copyLossText(target.loss, plan.awaited.length)}.` : ''}`;
  }
  return '';
}
