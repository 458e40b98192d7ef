/** Schemas of the commands that clients send to the datacenter, as the journal stores them, and of their responses. */
import {
  ACTION_NAMES,
  argumentsOf,
  type ActionArgs,
  type ActionName,
} from '../../simulation/domain/actions.ts';
import { mapValues } from '../../simulation/domain/actions/field.ts';
import { fieldSchemasOf } from './fields.ts';
import { faultId, jobId, simMs } from './ids.ts';
import { z } from './schema.ts';

export type CommandName = ActionName;
export type CommandArgs = ActionArgs;

const entryOf = (name: CommandName) => {
  // The journal entry's fields. Optional ones lose their defaults, because the journal can omit an argument for which a
  // request would get a default.
  const kept = mapValues(argumentsOf(name), (field) =>
    field.optional ? { ...field, defaultValue: undefined } : field,
  );
  return z.object({ at: simMs, name: z.literal(name), args: z.object(fieldSchemasOf(kept)) });
};

type Entry = { [N in CommandName]: { at: number; name: N; args: CommandArgs[N] } }[CommandName];

const anyEntry = () => {
  const [first, ...others] = ACTION_NAMES.map(entryOf);
  return z.discriminatedUnion('name', [first, ...others]).meta({ id: 'JournalEntry' });
};

/**
 * An accepted command as stored in the journal. Each name gets its own arguments, which the compiler cannot follow. The
 * schema is lazy because only the OpenAPI document needs it, and building it would block the page at its start.
 */
export const journalEntrySchema = z.lazy(anyEntry) as z.ZodType as z.ZodType<Entry>;

/** The response of a long operation: the job that does the work. */
export const acceptedSchema = z
  .object({
    job: jobId,
    warnings: z
      .array(z.string())
      .optional()
      .meta({ description: 'What speaks against the action, which was accepted all the same' }),
  })
  .meta({ id: 'Accepted' });
export const injectedSchema = z.object({
  fault: faultId
    .nullable()
    .meta({ description: 'The active fault; null if the fault has no lasting effect' }),
  at: simMs,
});
export const healedSchema = z.object({ at: simMs });
export const allHealedSchema = z.object({
  at: simMs,
  healed: z.int().meta({ description: 'Number of faults that were active' }),
});
