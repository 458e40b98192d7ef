/** Schemas of the targets in a datacenter file. */
import { z } from 'zod';
import { forEachTarget, TARGET_LABELS, withAttackTargets } from '../../domain/targets/stored-targets.ts';
import { MAX_TARGET_MINUTES } from '../../domain/targets/targets.ts';
import { measureSchema } from './fields.ts';

const targets = z
  .strictObject(
    forEachTarget((name) =>
      measureSchema(0, MAX_TARGET_MINUTES, 'minutes')
        .nullable()
        .meta({ description: `${TARGET_LABELS[name]}; null accepts the risk` }),
    ),
  )
  .partial({ attackMinutes: true, attackLostWorkMinutes: true })
  .transform(withAttackTargets);

const alreadyOwned = z
  .boolean()
  .meta({ description: 'Whether only future spending counts; default: only for an import' })
  .optional();

export const TARGET_FIELDS = {
  targets: targets
    .meta({
      description:
        'The downtime and lost work that the company can bear. Without them, no design is recommended',
    })
    .optional(),
  targetsAssumed: z
    .boolean()
    .meta({ description: 'Shows the targets as an assumption, until one is changed' })
    .optional(),
  alreadyOwned,
  keepsStorage: z
    .boolean()
    .meta({
      description:
        'Whether the owned shared storage must stay; default: for an import, if a design then meets the targets',
    })
    .optional(),
  keepsPlatform: z.boolean().meta({ description: 'Whether VMware must stay' }).optional(),
};
