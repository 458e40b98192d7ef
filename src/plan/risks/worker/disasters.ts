/** Asks the engine what a disaster does. Risks and Options take every time and loss of a disaster from here. */
import { isDisaster } from '../../../simulation/domain/faults/disaster-faults.ts';
import type { DisasterOutcome } from '../../../simulation/domain/backup/outcome.ts';
import type { MissingEntry } from '../../../simulation/domain/backup/stores.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { PlanStep } from '../../../simulation/domain/outages/recovery-plan.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import { playDisaster } from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import type { RandomSource } from '../../../simulation/engine/kernel/kernel.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { arrayFlaws, replicaFlaws } from '../../../simulation/engine/manage/copy-loss.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import { joinedLoss } from '../../../simulation/domain/array-replication/loss.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';
import { copiedIn } from '../../../simulation/engine/answers/recovery/failover-decision.ts';
import type { ManualFailover } from '../model/analysis.ts';
import type { DisasterRecovery } from '../model/recovery.ts';
import { type Branch, RefusedActionError } from './branch.ts';

/** The datacenter that a disaster strikes, with the random source of its cases. */
type Struck = { world: World; chance?: RandomSource | undefined };

const outcomeOf = ({ world, chance }: Struck, fault: Fault): DisasterOutcome => {
  const outcome = playDisaster(world, fault, { chance });
  if ('ok' in outcome) throw new RefusedActionError(refusalText(outcome).reason);
  return outcome;
};

/** A machine that is known to be lost decides the case, whatever else is entered. */
const unknownOf = (machines: DisasterOutcome['machines']): MissingEntry | undefined =>
  machines.some(({ lostWorkMs, unknown }) => lostWorkMs === null && !unknown)
    ? undefined
    : machines.find(({ unknown }) => unknown)?.unknown;

const recoveryIn = (
  world: World,
  { machines, applications, services }: DisasterOutcome,
): DisasterRecovery => {
  const hit = machines.filter(({ vm, downtimeMs }) => downtimeMs !== 0 && isServing(world.vms[vm]));
  return {
    machines: hit.map(({ vm, downtimeMs, worstLostWorkMs, isSpare }) => ({
      ...(isSpare && { isSpare }),
      name: world.vms[vm].name,
      downtimeMs,
      lostWorkMs: worstLostWorkMs,
    })),
    applications: applications.flatMap(({ guestCluster, downtimeMs }) =>
      downtimeMs === 0 ? [] : { name: world.guestClusters[guestCluster].name, downtimeMs, lostWorkMs: 0 },
    ),
    services: services.map(({ name, downtimeMs, worstLostWorkMs }) => ({
      name,
      downtimeMs,
      lostWorkMs: worstLostWorkMs,
    })),
    unknown: unknownOf(hit),
  };
};

export const recoveryFrom = (struck: Struck, fault: Fault): DisasterRecovery =>
  recoveryIn(struck.world, outcomeOf(struck, fault));

/** The steps that take hours or days. Without them, whatever waits for hardware or a restore stays down. */
const REBUILDING: ReadonlySet<PlanStep['name']> = new Set([
  'replaceHardware',
  'restoreMachines',
  'installAnew',
]);

const failoverIn = (
  world: World,
  { failsAt, machines, steps }: DisasterOutcome,
): ManualFailover | undefined => {
  const first = steps.find(({ name }) => name === 'failOverVm' || name === 'failOverSite');
  const taken = machines.filter(({ by }) => by === 'failover');
  if (!first || taken.length === 0) return undefined;
  const flaws = steps.flatMap((step) => {
    if (step.name === 'failOverSite')
      return copiedIn(world, step.args.site).map((id) => arrayFlaws(world, id));
    const vm = step.name === 'failOverVm' && world.vms[step.args.vm];
    return vm && isReplicated(vm) ? replicaFlaws(world, vm) : [];
  });
  const workLostMs = taken.reduce((max, it) => Math.max(max, it.worstLostWorkMs ?? 0), 0);
  const loss = joinedLoss(flaws.map(({ missingDisks }) => ({ workLostMs, missingDisks })));
  return { machines: taken.length, afterMs: first.at - failsAt, ...loss };
};

/**
 * Plays the plan for the disaster that `branch` has just received, and repeats its failovers on the branch, which then
 * shows the first hours and why machines stay down. Returns null for any other fault.
 */
export const answerDisaster = (struck: Struck, branch: Branch) => {
  const last = branch.steps.at(-1)!;
  if (last.name !== 'injectFault' || !isDisaster(last.args.fault)) return null;
  const outcome = outcomeOf(struck, last.args.fault);
  const quickMs = outcome.machines.reduce(
    (max, { by, downtimeMs }) =>
      by === 'failover' || by === 'cluster' ? Math.max(max, downtimeMs ?? 0) : max,
    0,
  );
  for (const step of outcome.steps) {
    if (step.at > outcome.failsAt + quickMs || REBUILDING.has(step.name)) continue;
    branch.runUntil(step.at);
    branch.take(namedAction(branch.world, step));
  }
  return { recovery: recoveryIn(struck.world, outcome), failover: failoverIn(struck.world, outcome) };
};
