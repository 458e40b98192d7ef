/** Schema of the user's own steps and contacts in a datacenter file. */
import { z } from 'zod';
import { RUNBOOK_FIELDS } from '../../domain/failures/action.ts';
import type { OwnRunbook } from '../../domain/failures/runbook.ts';
import { shapeInFile } from './action-fields.ts';

// The cast is needed because a shape that is derived from an action's fields has no static type.
export const runbook = z.strictObject(shapeInFile(RUNBOOK_FIELDS)).meta({
  description: 'Your own steps, contacts and notes in the continuity plan',
}) as unknown as z.ZodType<OwnRunbook>;
