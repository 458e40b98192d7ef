/** The settings of the votes of a cluster. */
import { z } from 'zod';
import { listSchema, name } from './fields.ts';
import { LIMITS } from '../limits.ts';

export const voteFields = {
  dynamicQuorum: z.boolean().optional().meta({
    description: 'From 2012 R2: votes are recalculated after each change; default: true',
  }),
  nodesWithoutVote: listSchema(name, LIMITS.nodes).optional().meta({
    description: 'From 2012 R2: the nodes whose NodeWeight is 0',
  }),
  lowerPriorityNode: name.nullable().optional().meta({
    description: 'From 2012 R2: the node that loses its vote first to keep the total odd',
  }),
  preferredSite: name.nullable().optional().meta({
    description: 'From 2016: the site that keeps its votes in a tie, and gets the Cluster Group',
  }),
};
