/** Schemas of the targets, the options and the proposal in a datacenter file. */
import { z } from 'zod';
import { forEachTarget, TARGET_LABELS, withAttackTargets } from '../../domain/targets/stored-targets.ts';
import { MAX_TARGET_MINUTES } from '../../domain/targets/targets.ts';
import { measureSchema, textSchema, listSchema } from './fields.ts';
import { shapeInFile } from './action-fields.ts';
import { PROPOSAL_FIELDS, type ProposalEntries } from '../../domain/targets/proposal.ts';
import { MAX_OPTION_NAME, MAX_OPTIONS } from '../../domain/targets/options.ts';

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

// The cast is needed because a shape that is derived from an action's fields has no static type.
const proposal = z.strictObject(shapeInFile(PROPOSAL_FIELDS)).meta({
  description: 'What you have entered for the bills of Options and for the proposal',
}) as unknown as z.ZodType<ProposalEntries>;

const option = z.strictObject({
  name: textSchema(MAX_OPTION_NAME),
  billedAs: textSchema(MAX_OPTION_NAME)
    .meta({ description: 'The name by which `proposal` refers to it; default: its name' })
    .optional(),
  former: z
    .boolean()
    .meta({ description: 'It is the setup from before an option was built, and is never recommended' })
    .optional(),
  setup: z.looseObject({}).meta({
    description:
      'A datacenter file. Its sites, hosts, storage and protection count, and where its machines run',
  }),
});

export const TARGET_FIELDS = {
  targets: targets
    .meta({
      description:
        'The downtime and lost work that the company can bear. Without them, no option is recommended',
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
        'Whether the owned shared storage must stay; default: for an import, if an option then meets the targets',
    })
    .optional(),
  keepsPlatform: z.boolean().meta({ description: 'Whether VMware must stay' }).optional(),
  proposal: proposal.optional(),
  options: listSchema(option, MAX_OPTIONS)
    .optional()
    .meta({ description: 'Your own options in Plan, Options' }),
  newestLicenses: z
    .boolean()
    .meta({
      description: 'Whether the licenses cover the newest Windows Server, so that no bill has an upgrade',
    })
    .optional(),
};
