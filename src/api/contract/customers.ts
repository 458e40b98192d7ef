/** Customers in the API: their number, and what gives way first as it grows. */
import { MOST_CUSTOMERS } from '../../domain/customers/customers.ts';
import { RESOURCE_KINDS, type GrowthOutlook, type Strain } from '../../domain/customers/outlook.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { shows, z } from './schema.ts';

const tag = 'Services';

const strain = shows<Strain>()({
  kind: z.enum(RESOURCE_KINDS),
  name: z
    .string()
    .meta({ description: 'The array or host that reaches its limit first, or else the busiest' }),
  percent: z.number().meta({ description: 'Of its capacity, in the busiest hour of a working day' }),
  limitPercent: z.number(),
  givesWayAt: z
    .int()
    .nullable()
    .meta({ description: 'Customers with which it exceeds the limit; null: never' }),
});

const outlook = shows<GrowthOutlook>()({
  count: z.int(),
  plannedFor: z.int(),
  strains: z.array(strain).meta({ description: 'In the order in which they give way' }),
  sentence: z.string(),
});

export const customerOperations = {
  growth: operation({
    method: 'GET',
    path: '/customers',
    tag,
    summary: 'The number of customers and the resource that gives way first; with count, for another number',
    query: z.strictObject({ count: queryNumber(0, MOST_CUSTOMERS).optional() }),
    answer: {
      status: 200,
      schema: z.object({
        outlook: outlook.nullable().meta({ description: 'null: the datacenter does not count customers' }),
      }),
    },
  }),
};
