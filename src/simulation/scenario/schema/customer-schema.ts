/** Schema of the customers of a datacenter file. */
import { z } from 'zod';
import { MAX_CUSTOMERS, defaultCurves } from '../../domain/customers/customers.ts';
import { CURVE_KEYS } from '../../domain/load/curves.ts';
import { listSchema, oneOf, wholeSchema } from './fields.ts';

const count = wholeSchema(0, MAX_CUSTOMERS).meta({ description: 'The number of customers' });
const plannedFor = wholeSchema(1, MAX_CUSTOMERS).meta({
  description: 'The number of customers with which the virtual machines have their stated load',
});

export const customers = z
  .strictObject({
    count,
    plannedFor,
    curves: listSchema(oneOf(CURVE_KEYS), CURVE_KEYS.length, 1)
      .default(defaultCurves)
      .meta({ description: 'The load of virtual machines on these curves grows with the customers' }),
  })
  .meta({ description: 'The customers of the company; default: the load does not depend on them' });
