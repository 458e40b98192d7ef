/** Schema of the policies of groups and resources. A file needs only those that differ from the defaults of 2008. */
import { z } from 'zod';
import {
  policyProblems,
  type ResourcePolicies,
  type ScenarioResource,
} from '../../domain/clusters/policies.ts';
import { formatFileDuration } from './duration.ts';
import { duration, listSchema, name, wholeSchema } from './fields.ts';
import type { FieldPath } from '../problems.ts';
import { LIMITS } from '../limits.ts';

export const failbackWindow = z
  .strictObject({ start: wholeSchema(0, 23), end: wholeSchema(0, 23) })
  .nullable()
  .meta({ description: 'Hours of the day, local time, in which failback is allowed; null: at any time' });

/** Every policy is optional; the default is that of Windows Server 2008. */
export const policies = z.strictObject({
  restartAction: z
    .union([z.literal(0), z.literal(1), z.literal(2)], { error: 'it must be 0, 1 or 2' })
    .optional()
    .meta({
      description:
        'After a failure: 0 do not restart, 1 restart but do not fail over, 2 restart, then fail over',
    }),
  restartThreshold: wholeSchema(0, 100)
    .optional()
    .meta({ description: 'Maximum restarts on the same node in the period' }),
  restartPeriod: duration.optional(),
  restartDelay: duration.optional(),
  retryPeriod: z
    .union([z.literal('never'), duration], { error: 'a time such as "1h", or "never", is needed' })
    .optional()
    .meta({ description: 'Time until the cluster tries again to start a failed resource' }),
  looksAlive: duration.optional().meta({ description: 'Time between two basic health checks' }),
  isAlive: duration.optional().meta({ description: 'Time between two thorough health checks' }),
  pendingTimeout: duration.optional().meta({
    description: 'Maximum time to come Online or go Offline; cannot be longer than the deadlock timeout',
  }),
  deadlockTimeout: duration.optional(),
  separateMonitor: z
    .boolean()
    .optional()
    .meta({ description: 'Run the resource in a separate Resource Monitor' }),
});

type PoliciesInFile = z.output<typeof policies>;

const TIMES = [
  'restartPeriod',
  'restartDelay',
  'looksAlive',
  'isAlive',
  'pendingTimeout',
  'deadlockTimeout',
] as const;

/** Converts the policies of a file to those of a scenario, where the names of times end in their unit. */
export const toPolicies = (file: PoliciesInFile): Partial<ResourcePolicies> => {
  const { restartAction, restartThreshold, separateMonitor, retryPeriod } = file;
  const policies: Partial<ResourcePolicies> = {
    ...(restartAction !== undefined && { restartAction }),
    ...(restartThreshold !== undefined && { restartThreshold }),
    ...(separateMonitor !== undefined && { separateMonitor }),
    ...(retryPeriod !== undefined && { retryPeriodMs: retryPeriod === 'never' ? null : retryPeriod }),
  };
  for (const name of TIMES) {
    const ms = file[name];
    if (ms !== undefined) policies[`${name}Ms`] = ms;
  }
  return policies;
};

/** The settings of a resource that differ from those of its virtual machine. */
export const ownResource = z
  .strictObject({
    possibleOwners: listSchema(name, LIMITS.nodes).default([]),
    policies: policies.default({}),
  })
  .transform((it): ScenarioResource => ({ ...it, policies: toPolicies(it.policies) }))
  .optional();

type ReportProblem = (path: FieldPath, reason: string, next: string) => void;

/** Checks the ranges of policies, some of which depend on other policies. */
export const checkPolicies = (file: PoliciesInFile, path: FieldPath, report: ReportProblem): void => {
  for (const { field, value, min, max } of policyProblems(toPolicies(file))) {
    const shown = (amount: number) => (field.endsWith('Ms') ? formatFileDuration(amount) : String(amount));
    const range = `Enter a value from ${shown(min)} to ${shown(max)}.`;
    report([...path, field.replace(/Ms$/, '')], `The value is ${shown(value)}.`, range);
  }
};
