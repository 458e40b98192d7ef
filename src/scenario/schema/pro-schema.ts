/** The actions on PRO tips in a datacenter file. */
import { z } from 'zod';
import { AUTOMATIONS, TIP_KINDS } from '../../domain/load/pro.ts';
import { duration, name, oneOf } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });
const source = name.optional().meta({ description: 'The source of the tip; default: any' });

export const proOrders = [
  z.strictObject({
    at,
    do: z.literal(['implementTip', 'dismissTip']),
    tip: oneOf(TIP_KINDS)
      .optional()
      .meta({ description: 'The kind of the tip; default: the first open one' }),
    vm: source,
    host: source,
    array: source,
  }),
  z.strictObject({
    at,
    do: z.literal('configurePro'),
    cluster: name,
    automatic: oneOf(AUTOMATIONS)
      .default('critical')
      .meta({ description: 'Which tips are implemented automatically' }),
  }),
] as const;
