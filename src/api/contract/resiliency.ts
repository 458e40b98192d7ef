/** The fields of clusters, nodes and groups for isolation, quarantine and lost storage. */
import {
  CLUSTER_RESILIENCY_SETTINGS,
  GROUP_RESILIENCY_SETTINGS,
} from '../../simulation/domain/actions/roles.ts';
import { fieldSchemasOf } from './fields.ts';
import { eventId, nodeId, simMs } from './ids.ts';
import { z } from './schema.ts';

const SET = {
  description: 'The settings for isolation and lost storage that were set; the others have their defaults',
};

export const ofCluster = {
  resiliency: z.object(fieldSchemasOf(CLUSTER_RESILIENCY_SETTINGS)).optional().meta(SET),
};

export const ofNode = {
  isolation: z
    .object({ until: simMs, because: eventId })
    .nullish()
    .meta({ description: 'The node is Isolated: the cluster waits for it until then' }),
  quarantine: z
    .object({ until: simMs, because: eventId, drained: z.number().optional() })
    .nullish()
    .meta({ description: 'The node is Quarantined until then; starting its cluster service ends that' }),
  lostAt: z
    .array(simMs)
    .optional()
    .meta({ description: 'Its recent losses, which count toward a quarantine' }),
};

export const ofGroup = {
  resiliency: z.object(fieldSchemasOf(GROUP_RESILIENCY_SETTINGS)).nullish().meta(SET),
  unmonitored: z.object({ node: nodeId, until: simMs.nullable() }).nullish().meta({
    description: 'The group stays on an isolated node until then; null: the node has not been missed yet',
  }),
};
