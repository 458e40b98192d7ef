/** How the virtual machines that are down at the end of a report come back, from the recovery plan. */
import { stagesOf } from '../../domain/diagnosis/plan-text.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { planRecovery } from '../../engine/answers/recovery/plan.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Report } from '../../domain/outages/report.ts';
import { namesFor } from '../../engine/answers/recovery/told.ts';
import { aboutText, sentences } from '../../domain/diagnosis/wording.ts';
import type { VmId } from '../../domain/ids.ts';
import { atOnce } from '../../domain/slices.ts';
import { formatCount } from '../../format/format.ts';

const MOST_STEPS = 2;

const stepsText = (stages: ReturnType<typeof stagesOf>, now: SimMs): string => {
  const named = stages.length > MOST_STEPS ? stages.slice(0, 1) : stages;
  const rest = stages.length - named.length;
  const steps = named
    .map(
      ({ text, steps: [{ at }] }) =>
        `${text[0].toLowerCase()}${text.slice(1)}${at - now < MINUTE / 2 ? '' : ` in about ${aboutText(at - now)}`}`,
    )
    .join(', then ');
  return `To recover, ${steps}${rest > 0 ? `, then take ${rest} more steps of the recovery plan` : ''}.`;
};

export const outlookFor = (
  world: World,
  down: readonly VmId[],
): Pick<Report, 'outlook' | 'needsOnlyStarts'> => {
  const plan = down.length > 0 ? atOnce(planRecovery(world)) : null;
  const returning = new Set(plan?.back);
  const back = down.filter((vm) => returning.has(vm));
  if (!plan || back.length === 0) return { outlook: '', needsOnlyStarts: false };
  const stages = stagesOf(plan.steps, { nameOf: namesFor(world, plan.steps) });
  const who =
    back.length === 1
      ? nameIn(world)(back[0])
      : `${back.length === down.length ? 'The' : `${formatCount(back.length)} of the`} machines`;
  const within = `within ${aboutText(plan.backAt - plan.at)}`;
  if (stages.length === 0)
    return {
      outlook: `${who} will be back automatically ${within}.`,
      needsOnlyStarts: false,
    };
  return {
    outlook: sentences(
      stepsText(stages, plan.at),
      ...new Set(stages.map(({ risk }) => risk)),
      `${who} will then be back ${within}.`,
    ),
    needsOnlyStarts:
      back.length === down.length &&
      stages.every(({ steps, risk }) => risk === null && steps.every(({ fault }) => !fault)),
  };
};
