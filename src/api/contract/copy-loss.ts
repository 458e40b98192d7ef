/** Fields for what a replicated copy lacks apart from the latest writes: disks and network settings. */
import { z } from './schema.ts';
import type { PlanAction } from '../../simulation/domain/outages/recovery-plan.ts';

const names = (description: string) => z.array(z.string()).readonly().optional().meta({ description });

export const missingDisks = names('The disks that the copy lacks altogether; omitted if there are none');
export const copyFlaws = {
  missingDisks,
  cutOff: names('The virtual machines that users would not reach there without other network settings'),
};

// The arguments of a step are those of the named action, which the contract describes at that action's path.
export const copyStep = z.object({
  name: z.string().meta({ description: 'The operation of the action' }),
  args: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()])),
}) as unknown as z.ZodType<PlanAction>;
