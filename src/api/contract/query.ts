/** Query parameters. They arrive as text; a parameter that can be repeated arrives as a list. */
import { anyId, hostId, vmId } from './ids.ts';
import { levelSchema, logSchema, objectSchema } from './management.ts';
import { OUTAGE_FIELDS, SERIES_DESCRIPTION, seriesKeySchema } from './answers.ts';
import { queryNumber } from './query-number.ts';
import { z } from './schema.ts';

/** The branch and the instant that a request is about; every path accepts both. */
export type View = { branch: string; asOf: 'live' | 'shown' | number };
export const LIVE_VIEW: View = { branch: 'current', asOf: 'live' };
export const VIEW_PARAMETERS = ['branch', 'asOf'] as const;

/** Parameters that can be repeated. */
export const REPEATABLE: ReadonlySet<string> = new Set([
  'filter',
  'key',
  'move',
  'node',
  'newcomer',
  'offer',
]);

/** Simulated milliseconds since the start. */
export const instant = queryNumber(0, Number.MAX_SAFE_INTEGER).optional();

const MAX_PAGE = 1000;
const DEFAULT_PAGE = 200;

const search = z
  .string()
  .min(1)
  .max(100)
  .optional()
  .meta({ description: 'Text to find in any of these fields' });
const limit = queryNumber(1, MAX_PAGE)
  .default(DEFAULT_PAGE)
  .meta({ description: 'Maximum number of items in the response' });
const after = z
  .string()
  .min(1)
  .max(40)
  .optional()
  .meta({ description: 'Continue after this item: `next` of the previous page' });

/** Filter, search, sort order and page of a collection whose items have these fields. Zod calls getters on first use. */
export const listQuery = <F extends string>(fields: readonly [F, ...F[]]) =>
  z.strictObject({
    get filter() {
      return z
        .array(
          z
            .string()
            .max(200)
            .regex(new RegExp(`^(${fields.join('|')}):`), {
              error: `field:value, with one of the fields ${fields.join(', ')}`,
            }),
        )
        .max(5, { error: 'at most 5 filters' })
        .optional()
        .meta({
          description: `\`field:value\`. If repeated, items must match all filters. Fields: ${fields.join(', ')}`,
        });
    },
    q: search,
    get sort() {
      return z
        .enum([...fields, ...fields.map((field) => `-${field}` as const)])
        .optional()
        .meta({ description: 'Field to sort by, with `-` in front for descending order. Default: by id' });
    },
    limit,
    after,
  });
export type ListQuery = { filter?: string[]; q?: string; sort?: string; limit: number; after?: string };

/** Parameters for outages. A client that already has the list uses `since` to get only what has changed. */
export const outagesQuery = listQuery(OUTAGE_FIELDS).extend({
  vm: vmId.optional().meta({ description: 'Only outages of this virtual machine' }),
  since: instant.meta({ description: 'Only outages that lasted until this time or later' }),
});

/** Identifies an outage of a virtual machine by the time at which it began. */
export const whyQuery = z.strictObject({
  from: instant.meta({
    description: 'The time at which the outage began. Default: the current outage, or else the last one',
  }),
  causes: z.enum(['all', 'root']).optional().meta({
    description: 'root: answers at once, without the replays that test other causes. Default: all',
  }),
});

const searchText = z.string().min(1).max(100).optional();

export const eventsQuery = z.strictObject({
  before: queryNumber(0, Number.MAX_SAFE_INTEGER).optional().meta({
    description: 'Only events with a smaller number: `next` of the previous page, newest first',
  }),
  after: queryNumber(0, Number.MAX_SAFE_INTEGER).optional().meta({
    description: 'Only events with a larger number: `next` of the previous page, oldest first',
  }),
  sort: z.enum(['at', '-at']).default('-at').meta({ description: 'By time: oldest first, or newest first' }),
  limit: queryNumber(1, MAX_PAGE).default(DEFAULT_PAGE),
  vm: vmId.optional(),
  host: hostId.optional(),
  level: levelSchema.optional().meta({ description: 'Only events of this level or a more severe one' }),
  log: logSchema.optional().meta({ description: 'Only events that Windows writes to this log' }),
  object: objectSchema.optional().meta({ description: 'Only events about this kind of object' }),
  about: anyId
    .optional()
    .meta({ description: 'Only events that involve this object or an object that belongs to it' }),
  name: searchText.meta({ description: 'Text to find in the names of the objects that the event is about' }),
  q: searchText.meta({ description: 'Text to find in the description or in the Windows event IDs' }),
  from: instant.meta({ description: 'Only events at this time or later' }),
  to: instant.meta({ description: 'Only events at this time or earlier' }),
});

export const performanceQuery = z.strictObject({
  key: z
    .array(seriesKeySchema, { error: SERIES_DESCRIPTION })
    .min(1, { error: SERIES_DESCRIPTION })
    .max(64, { error: 'at most 64 measured quantities' }),
  from: queryNumber(0, Number.MAX_SAFE_INTEGER)
    .optional()
    .meta({ description: 'Simulated milliseconds. Default: an hour before `to`' }),
  to: queryNumber(0, Number.MAX_SAFE_INTEGER)
    .optional()
    .meta({ description: 'Simulated milliseconds. Default: now' }),
});
