/** Forecasts where a new virtual machine would be placed and how long that would take, by playing the action on a copy. */
import type {
  DeploymentForecast,
  DeploymentPlan,
  LunChoice,
  PlannedDeployment,
} from '../../../domain/machines/deployment.ts';
import { STORAGE_FIELDS } from '../../../domain/machines/deployment.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import type { World } from '../../kernel/world.ts';
import { blueprintFilesMB } from '../../manage/provisioning/blueprint.ts';
import {
  allLuns,
  fittingLuns,
  newHome,
  type VmArrival,
  type HomeLun,
} from '../../manage/provisioning/luns.ts';
import { arrivalAt, planInSlices } from '../../manage/provisioning/plan.ts';
import { vmSpecOf } from '../../manage/provisioning/sources.ts';
import { playDiagnosed } from './warnings.ts';
import type { WithWarnings } from '../../../domain/forecasts/forecast.ts';

const MAX_LISTED = 50;

const choiceOf = (world: World, home: HomeLun): LunChoice => {
  if (!('id' in home))
    return { id: null, name: home.name, array: home.array, freeMB: home.sizeMB, isShared: false };
  const { id, name, array, kind } = world.luns[home.id];
  return { id, name, array, freeMB: freeSpaceMB(world, id), isShared: kind !== 'plain' };
};

const choicesFor = (world: World, arrival: VmArrival): LunChoice[] => {
  const fresh = newHome(world, arrival, null);
  const fitting = fittingLuns(world, arrival, allLuns(world)).slice(0, MAX_LISTED);
  return [...('ok' in fresh ? [] : [fresh]), ...fitting.map((id) => ({ id }))].map((it) =>
    choiceOf(world, it),
  );
};

function* outcomeOf(
  world: World,
  { action, ...args }: PlannedDeployment,
  host: VmArrival['host'],
): Sliced<Pick<DeploymentPlan, 'times'> & WithWarnings> {
  const vm: VmId = `vm:${(world.nextId.vm ?? 0) + 1}`;
  const { cluster } = world.hosts[host];
  const source = 'vm' in args ? world.hosts[world.vms[args.vm].lastHost].cluster : null;
  const played = yield* playDiagnosed(world, {
    clusters: [cluster, source].filter((it) => it !== null),
    start: (engine) => {
      const reply = engine.order(action, { ...args, host });
      return reply.ok ? reply.value.job : null;
    },
    isOver: ({ vms }) => !(vm in vms) || (args.start ? isServing(vms[vm]) : vms[vm].job === null),
  });
  // Cloning the machine of a test failover passes planning, and is refused only when the action runs.
  if (played === null) return { times: null };
  const { world: after, started: id, warnings } = played;
  const job = after.jobs[id];
  if (job?.state !== 'completed') return { times: null, warnings };
  const copiedAt = job.steps[0].endedAt!;
  const times = {
    copyMs: copiedAt - world.now,
    setupMs: job.endedAt! - copiedAt,
    startMs: isServing(after.vms[vm]) ? after.now - job.endedAt! : 0,
  };
  return { times, warnings };
}

/** The other LUNs are listed even if the chosen one is refused, so that a user can change to one of them. */
export function* forecastDeployment(world: World, planned: PlannedDeployment): Sliced<DeploymentForecast> {
  const plan = yield* planInSlices(world, planned);
  if (!('ok' in plan)) {
    const { host, highlyAvailable } = plan;
    const [lun, { times, warnings }] = [choiceOf(world, plan.home), yield* outcomeOf(world, planned, host)];
    return {
      refusal: null,
      plan: { host, highlyAvailable, lun, filesMB: blueprintFilesMB(plan.wish), times },
      luns: choicesFor(world, plan),
      warnings,
    };
  }
  const [spec, { host }] = [vmSpecOf(world, planned), planned];
  const isPlaced = host !== null && !('ok' in spec) && STORAGE_FIELDS.includes(plan.field);
  return {
    refusal: plan,
    plan: null,
    luns: isPlaced ? choicesFor(world, arrivalAt(world, planned, spec, host)) : [],
  };
}
