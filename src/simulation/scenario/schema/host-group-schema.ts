/** Schema of host groups. */
import { z } from 'zod';
import { listSchema, name } from './fields.ts';
import { LIMITS } from '../limits.ts';

export const hostGroup = z.strictObject({
  name,
  parent: name
    .nullable()
    .default(null)
    .meta({ description: 'A host group that is listed before this one; null: All Hosts' }),
  hosts: listSchema(name, LIMITS.hosts).default([]).meta({ description: 'Hosts that are in no cluster' }),
  clusters: listSchema(name, LIMITS.clusters).default([]),
});
