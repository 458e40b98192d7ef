/** How the virtual machines that are down at the end of a report come back, from the recovery plan. */
import { nameIn } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Report } from '../../domain/outages/report.ts';
import { toldPlan } from '../../engine/answers/recovery/told.ts';
import { aboutText, sentences } from '../../domain/diagnosis/wording.ts';
import type { VmId } from '../../domain/ids.ts';
import type { ToldPlan } from '../../domain/outages/recovery-plan.ts';
import { atOnce } from '../../domain/slices.ts';
import { formatCount } from '../../format/format.ts';

const MOST_STEPS = 2;

const stepsText = (stages: ToldPlan['stages']): string => {
  const named = stages.length > MOST_STEPS ? stages.slice(0, 1) : stages;
  const rest = stages.length - named.length;
  const steps = named.map(({ text }) => text[0].toLowerCase() + text.slice(1)).join(', then ');
  return `To recover, ${steps}${rest > 0 ? `, then take ${rest} more steps of the recovery plan` : ''}.`;
};

export const outlookFor = (
  world: World,
  down: readonly VmId[],
): Pick<Report, 'outlook' | 'needsOnlyStarts'> => {
  const plan = down.length > 0 ? atOnce(toldPlan(world)) : null;
  const returning = new Set(plan?.back);
  const back = down.filter((vm) => returning.has(vm));
  if (!plan || back.length === 0) return { outlook: '', needsOnlyStarts: false };
  const stages = plan.stages.filter(({ isForProtection }) => !isForProtection);
  const who =
    back.length === 1
      ? nameIn(world)(back[0])
      : `${back.length === down.length ? 'The' : `${formatCount(back.length)} of the`} machines`;
  const within = `within ${aboutText(plan.backAt - plan.at)}`;
  if (stages.length === 0)
    return {
      outlook:
        plan.stages.length > 0
          ? `${who} will come back automatically.`
          : `${who} will be back automatically ${within}.`,
      needsOnlyStarts: false,
    };
  return {
    outlook: sentences(
      stepsText(stages),
      ...new Set(stages.map(({ risk }) => risk)),
      `${who} will then be back ${within}.`,
    ),
    needsOnlyStarts:
      back.length === down.length &&
      stages.every(({ steps, risk }) => risk === null && steps.every(({ fault }) => !fault)),
  };
};
