/** Schema of the load of a virtual machine in a datacenter file. */
import { z } from 'zod';
import { CURVE_KEYS } from '../../domain/load/curves.ts';
import { measureSchema, oneOf, wholeSchema } from './fields.ts';

export const load = z
  .strictObject({
    curve: oneOf(CURVE_KEYS).optional().meta({ description: 'How the load rises and falls over a day' }),
    cpuPercent: wholeSchema(0, 100, 'percent')
      .optional()
      .meta({ description: 'Utilization of its virtual processors at the peak of the curve' }),
    memoryPercent: wholeSchema(1, 100, 'percent')
      .optional()
      .meta({ description: 'Share of its memory that is in use at the peak of the curve' }),
    iops: measureSchema(0, 100_000, 'I/Os per second')
      .optional()
      .meta({ description: 'Disk I/Os per second, average of a working day' }),
    networkMbps: measureSchema(0, 10_000, 'Mbit/s')
      .optional()
      .meta({ description: 'Network traffic in Mbit/s, average of a working day' }),
    processors: measureSchema(0, 100_000, 'logical processors').optional().meta({
      description:
        'Logical processors of its host that it keeps busy all day, as an import measured them; replaces cpuPercent',
    }),
  })
  .optional()
  .meta({ description: 'Load of the guest; what is left out is typical for its application' });
