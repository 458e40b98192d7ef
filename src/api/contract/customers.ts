/** The operation that returns the number of customers, and which resource reaches its limit first as that number grows. */
import { MAX_CUSTOMERS } from '../../simulation/domain/customers/customers.ts';
import {
  RESOURCE_KINDS,
  type GrowthForecast,
  type ResourceStrain,
} from '../../simulation/domain/customers/forecast.ts';
import { operation } from './operation.ts';
import { queryNumber } from './query-number.ts';
import { entitySchema, z } from './schema.ts';

const tag = 'Services';

const strain = entitySchema<ResourceStrain>()({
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

const forecast = entitySchema<GrowthForecast>()({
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
    query: z.strictObject({ count: queryNumber(0, MAX_CUSTOMERS).optional() }),
    answer: {
      status: 200,
      schema: z.object({
        outlook: forecast.nullable().meta({ description: 'null: the datacenter does not count customers' }),
      }),
    },
  }),
};
