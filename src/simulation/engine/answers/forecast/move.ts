/** Forecasts the choices and the duration of a move by playing it on a copy of the datacenter. */
import { eventSentence } from '../../../domain/outages/event-text.ts';
import type { JobId } from '../../../domain/ids.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { HOUR } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { MoveChoice, MoveForecast } from '../../../domain/machines/vm-move.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { MAX_WORK, plays, estimateOf } from './play.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { eventOf } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { nameIn } from '../../checks/names.ts';
import { movesRunning } from '../../manage/moving/live.ts';
import { checkMove, checkNames, planMove, type MovePlan } from '../../manage/moving/plan.ts';
import { checkReceiver, checkSan, filesMB, receiversOf, sparesFor } from '../../manage/moving/storage.ts';
import { checkDisasterGate } from '../../manage/recovery/gate.ts';
import { checkReplicaGate } from '../../manage/replica/gate.ts';
import { playDiagnosed } from './warnings.ts';

/** Terabytes take days over a link of one gigabit. */
const LIMITS = { ms: 7 * 24 * HOUR, work: 4 * MAX_WORK };
const MAX_LUNS = 50;

function* outcomeOf(
  world: World,
  choice: MoveChoice,
  { from, to }: MovePlan,
): Sliced<Pick<MoveForecast, 'duration' | 'failure' | 'warnings'>> {
  const played = (yield* plays<JobId>(world, playDiagnosed, {
    clusters: [from, to].map((host) => world.hosts[host].cluster),
    limits: LIMITS,
    start: (engine) => {
      const reply = world.vms[choice.vm].esx
        ? engine.order('convertVm', { vm: choice.vm, to, lun: choice.lun, start: false })
        : engine.order('moveVm', choice);
      return reply.ok ? reply.value.job : null;
    },
    isOver: (copy, job) => copy.jobs[job].state !== 'running',
  }))!;
  const jobs = played.map(({ world: after, started }) => after.jobs[started]);
  const [{ world: typicalWorld, warnings }] = played;
  const error = jobs[0].error === null ? null : eventOf(typicalWorld.history, jobs[0].error);
  const isDone = jobs.every(({ state }) => state === 'completed');
  return {
    duration: isDone ? estimateOf(jobs.map(({ endedAt }) => endedAt! - world.now)) : null,
    warnings,
    failure: error && `${eventSentence(error, nameIn(typicalWorld))}.`,
  };
}

/** Returns a refusal only if the virtual machine, the host or the LUN does not exist. */
export function* forecastMove(world: World, choice: MoveChoice): Sliced<MoveForecast | Refusal> {
  const unknown = checkNames(world, choice);
  if (unknown) return unknown;
  const vm = world.vms[choice.vm];
  const plan = planMove(world, choice);
  const refusal =
    checkDisasterGate(world, 'moveVm', choice) ??
    checkReplicaGate(world, 'moveVm', choice) ??
    checkMove(world, choice, plan);
  const luns = [receiversOf, sparesFor].flatMap((of) => of(world, vm, plan).slice(0, MAX_LUNS));
  return {
    refusal,
    transfer: plan.transfer,
    noSan: checkSan(world, vm, plan.from, plan),
    lun: plan.lun,
    luns: luns.map(({ id }) => ({
      lun: id,
      freeMB: freeSpaceMB(world, id),
      refusal: checkReceiver(world, vm, id, plan),
    })),
    newLun: { name: plan.newLun.name, sizeMB: plan.newLun.sizeMB },
    filesMB: Math.round(filesMB(vm)),
    clustered: plan.clustered,
    ...(movesRunning(world, vm, plan)
      ? { resumes: false, live: true as const }
      : { resumes: isActive(vm.phase) }),
    ...(refusal ? { duration: null, failure: null } : yield* outcomeOf(world, choice, plan)),
  };
}
