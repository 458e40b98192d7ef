/** Fields of the work in progress while a virtual machine's files are copied to a host or to the library. */
import { PATH_CHOICE } from '../../simulation/domain/actions/storage.ts';
import { fieldSchemasOf } from './fields.ts';
import { libraryItemId, simMs, vmId } from './ids.ts';
import { z } from './schema.ts';

const waitsSince = simMs.nullable().meta({ description: 'Since when the other end cannot be reached' });

export const deploymentFields = {
  kind: z.literal(['deploy', 'setup']).meta({ description: 'The virtual machine is being created' }),
  from: z.union([vmId, libraryItemId]).nullable().meta({ description: 'null: a blank disk' }),
  setupMs: z.number(),
  isLunNew: z.boolean(),
  path: z
    .object(fieldSchemasOf(PATH_CHOICE))
    .optional()
    .meta({ description: 'The path that its LUN gets when it is complete' }),
  highlyAvailable: z.boolean(),
  start: z.boolean(),
  waitsSince,
};

export const storingFields = {
  kind: z.literal('store'),
  as: z.enum(['template', 'storedVm']),
  name: z.string(),
  waitsSince,
};
