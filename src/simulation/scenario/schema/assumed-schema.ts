/** Schema of the marks on values that the console chose. */
import { z } from 'zod';
import { listSchema } from './fields.ts';

const FIELD_ERROR = 'the name of a field, such as "ramMB", is needed';

export const assumed = listSchema(
  z.string({ error: FIELD_ERROR }).regex(/^[a-z][A-Za-z]{0,39}$/, { error: FIELD_ERROR }),
  64,
)
  .optional()
  .meta({
    description:
      'The fields of this object whose values are assumed, which Setup marks until they are typed over; with "name", the whole object is a proposal',
  });
