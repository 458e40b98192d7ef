/** The operation that forecasts the move of a virtual machine together with its files. */
import { TRANSFERS, type MoveForecast } from '../../simulation/domain/machines/vm-move.ts';
import { LUN_SIZES } from '../../simulation/domain/storage/volume-limits.ts';
import { refusalSchema } from './answers.ts';
import { spanSchema, warnings } from './forecast.ts';
import { hostId, lunId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

const moveForecastSchema = z
  .object({
    refusal: refusalSchema.nullable().meta({ description: 'Why the move would be refused' }),
    transfer: z.enum(TRANSFERS),
    noSan: refusalSchema.nullable().meta({ description: 'Why a SAN transfer is not possible' }),
    lun: lunId
      .nullable()
      .meta({ description: 'LUN that would receive the files; null: a new one, or a SAN transfer' }),
    luns: z
      .array(z.object({ lun: lunId, freeMB: z.number(), refusal: refusalSchema.nullable() }))
      .meta({ description: 'LUNs that the target has, then those that it could be given' }),
    newLun: z.object({ name: z.string(), sizeMB: z.number() }),
    filesMB: z.number().meta({ description: 'Size of the files of the virtual machine, in MiB' }),
    clustered: z.boolean().meta({ description: 'It is highly available afterward' }),
    resumes: z.boolean().meta({ description: 'It is saved first, and runs again at the end' }),
    live: z
      .literal(true)
      .optional()
      .meta({ description: 'A storage migration, during which it keeps running' }),
    duration: spanSchema.nullable(),
    warnings,
    failure: z.string().nullable().meta({ description: 'Why the job would fail' }),
  })
  .meta({ id: 'MoveForecast' }) satisfies z.ZodType<MoveForecast>;

export const moveForecast = operation({
  method: 'GET',
  path: '/virtual-machines/{vm}/move-forecast',
  tag: 'Virtual machines',
  summary:
    'How a virtual machine would move with its files, and how long that would take. Nothing is changed',
  params: z.strictObject({ vm: vmId }),
  query: z.strictObject({
    to: hostId.optional(),
    transfer: z.enum(TRANSFERS).optional(),
    lun: lunId.optional(),
    newLunMB: z.coerce.number().int().min(LUN_SIZES.min).max(LUN_SIZES.max).optional(),
  }),
  answer: { status: 200, schema: moveForecastSchema },
});
