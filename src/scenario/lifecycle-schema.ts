/** Schema of the timed actions that change or delete a virtual machine. */
import { z } from 'zod';
import { duration, name } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });

export const lifecycleOrders = [
  z.strictObject({
    at,
    do: z.literal('deleteVm'),
    vm: name,
    keepLuns: z.boolean().default(false).meta({
      description: 'Keep the LUNs that nothing else uses, empty; otherwise they are deleted too',
    }),
  }),
] as const;
