/** In the API, the `args` of a step are only strings, lists of them, and numbers. Boolean and null arguments are sent in `flags`. */
import type { RecoveryStep, DescribedPlan } from './recovery-plan.ts';

type Flagged = RecoveryStep & { flags?: object };

const apart = (step: RecoveryStep): Flagged => {
  // The API cannot represent an argument of any other type.
  const all = Object.entries(step.args satisfies Record<string, string | string[] | number | boolean | null>);
  const flags = all.filter(([, value]) => typeof value === 'boolean' || value === null);
  const args = all.filter((it) => !flags.includes(it));
  return flags.length > 0
    ? ({ ...step, args: Object.fromEntries(args), flags: Object.fromEntries(flags) } as Flagged)
    : step;
};

export const withFlagsApart = <Plan extends Pick<DescribedPlan, 'stages'>>(plan: Plan): Plan => ({
  ...plan,
  stages: plan.stages.map((stage) => ({ ...stage, steps: stage.steps.map(apart) })),
});

export const withFlagsInArgs = ({ flags, ...step }: Flagged): RecoveryStep =>
  ({ ...step, args: { ...step.args, ...flags } }) as RecoveryStep;
