/** The forecasts of a site failover. */
import { COPY_STEPS, type SiteCopies } from '../../simulation/domain/sites/copy-lines.ts';
import type { FailoverForecast } from '../../simulation/domain/sites/failover.ts';
import { refusalSchema } from './answers.ts';
import { arrayId, simMs, siteId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';
import { outcomeSchema } from './sites.ts';
import { failoverWait, warnings } from './forecast.ts';

const flag = (defaultValue: 'true' | 'false') => z.enum(['true', 'false']).default(defaultValue);

export const siteFailoverForecast = operation({
  method: 'GET',
  path: '/sites/{site}/failover-forecast',
  tag: 'Hosts',
  summary:
    'The work that a failover of this site would lose, and when users would work again. Nothing is changed',
  params: z.strictObject({ site: siteId }),
  query: z.strictObject({ to: siteId.optional(), forced: flag('false'), updateDns: flag('true') }),
  answer: {
    status: 200,
    schema: z.object({
      refusal: refusalSchema.nullable().meta({ description: 'Why the failover would be refused now' }),
      warnings,
      outcome: outcomeSchema.nullable(),
      waitMs: failoverWait,
    }) satisfies z.ZodType<FailoverForecast>,
  },
});

const copyLine = z.object({
  vms: z.array(vmId).meta({ description: 'The virtual machines that the step applies to' }),
  step: z.enum(COPY_STEPS).meta({ description: 'The failover, the repair or the way back' }),
  lastCopyAt: simMs
    .nullable()
    .meta({ description: 'The copy has every write up to then; null: no usable copy' }),
  workLostMs: simMs
    .nullable()
    .meta({ description: 'The most work that a machine would lose; null: none comes back' }),
  takesMs: simMs
    .nullable()
    .meta({ description: 'From the start of the failover until the last machine is available' }),
  trouble: z.string().nullable().meta({ description: 'What is wrong with the copy' }),
});

export const siteCopies = operation({
  method: 'GET',
  path: '/site-copies',
  tag: 'Hosts',
  summary:
    'For each direction of copying, what the loss of its site and a failover would cost now. Nothing is changed',
  answer: {
    status: 200,
    schema: z.object({
      at: simMs,
      directions: z
        .array(
          copyLine.extend({
            site: siteId,
            to: siteId,
            arrays: z
              .array(arrayId)
              .meta({ description: 'The arrays that are copied; empty with Hyper-V Replica' }),
            replicas: z.array(copyLine).meta({ description: 'One for each machine with Hyper-V Replica' }),
          }),
        )
        .meta({ description: 'The worst first' }),
      uncopied: z.array(vmId).meta({ description: 'The virtual machines without a copy in another site' }),
      headline: z
        .object({ isWarning: z.boolean(), sentence: z.string(), detail: z.string() })
        .nullable()
        .meta({ description: 'The worst direction in words; null while a site is lost or fails over' }),
    }) satisfies z.ZodType<SiteCopies>,
  },
});
