/** Checks the quorum configuration. In R2 this is a test of the wizard; for 2008 the report has it as a best practice. */
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { counted } from '../../../domain/text/listed.ts';
import { MODEL_NAMES, isRecommendedModel } from '../../../domain/clusters/quorum.ts';
import { betterModel, nodeWithShare } from '../../cluster/quorum/advice.ts';
import { failed, checkResult, warning, type ValidationCheck } from './context.ts';

export const quorum: ValidationCheck = ({ world, cluster }) => {
  const { id, name, nodes, os, quorumModel, witness, votes } = cluster;
  const dynamic = votes?.dynamicQuorum === true;
  const count = counted(nodes.length, 'node');
  const on = nodeWithShare(world, id);
  const isOut = witness !== null && world.resources[witness].state === 'Failed';
  return checkResult(`${MODEL_NAMES[quorumModel]} is recommended for ${count} in ${OS_NAMES[os]}.`, [
    ...(isOut
      ? [
          failed(
            [cluster],
            `The witness of ${name} has failed, so its vote is missing.`,
            `${quorumModel === 'NCM' ? 'Update the key of the storage account' : 'Restore the disk or file share of the witness'}, then bring the witness online.`,
          ),
        ]
      : []),
    ...(isRecommendedModel(quorumModel, nodes.length, dynamic)
      ? []
      : [
          warning(
            [cluster],
            `${name} has ${count} and uses ${MODEL_NAMES[quorumModel]}. For ${count} in ${OS_NAMES[os]}, ${betterModel(nodes.length, dynamic)} is recommended.`,
            'Change the quorum configuration.',
          ),
        ]),
    ...(votes?.dynamicQuorum === false
      ? [
          warning(
            [cluster],
            `Dynamic quorum is turned off in ${name}, so nodes that are down still count toward the total of votes.`,
            'Change the quorum configuration.',
          ),
        ]
      : []),
    ...(on === undefined
      ? []
      : [
          warning(
            [world.hosts[world.nodes[on].host]],
            `The file share witness is on ${world.nodes[on].name}, a node of ${name}. If this node fails, the cluster loses two votes.`,
            'Move the file share to a server outside of the cluster.',
          ),
        ]),
  ]);
};
