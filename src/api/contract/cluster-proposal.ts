/** The operation that the Create Cluster wizard calls for a preview before it creates anything. */
import { ACTIONS } from '../../simulation/domain/actions.ts';
import { validationSchema } from './answers.ts';
import { quorumModel } from './failover-cluster.ts';
import { fieldSchemasOf } from './fields.ts';
import { lunId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

export const { nodes } = fieldSchemasOf(ACTIONS.createCluster.fields);

export const clusterProposal = operation({
  method: 'GET',
  path: '/cluster-proposal',
  tag: 'Clusters',
  summary:
    'Validation of hosts that are in no cluster yet, and the quorum configuration that their cluster would get. Nothing is changed',
  query: z.strictObject({ node: nodes.meta({ description: 'A host; repeat the parameter for each node' }) }),
  answer: {
    status: 200,
    schema: z.object({
      validation: validationSchema.omit({ cluster: true }),
      model: quorumModel,
      lun: lunId
        .nullable()
        .meta({ description: 'The witness disk; null: none is needed, or a new LUN is created' }),
      luns: z
        .array(lunId)
        .meta({ description: 'Unused LUNs that can be the witness disk, the smallest first' }),
      newLunOn: z
        .string()
        .nullable()
        .meta({ description: 'Name of the array on which a new witness disk would be created' }),
    }),
  },
});
