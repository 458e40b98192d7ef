/** In the API, the `args` of a step are only texts and numbers. Arguments that are true or false are sent beside them. */
import type { AnyStep, ToldPlan } from './recovery-plan.ts';

type Flagged = AnyStep & { flags?: object };

const apart = (step: AnyStep): Flagged => {
  const all = Object.entries(step.args);
  const flags = all.filter(([, value]) => typeof value === 'boolean');
  const args = all.filter((it) => !flags.includes(it));
  return flags.length > 0
    ? ({ ...step, args: Object.fromEntries(args), flags: Object.fromEntries(flags) } as Flagged)
    : step;
};

export const withFlagsApart = (plan: ToldPlan): ToldPlan => ({
  ...plan,
  stages: plan.stages.map((stage) => ({ ...stage, steps: stage.steps.map(apart) })),
});

export const withFlagsInArgs = ({ flags, ...step }: Flagged): AnyStep =>
  ({ ...step, args: { ...step.args, ...flags } }) as AnyStep;
