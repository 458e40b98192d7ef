/** Moves the application of a guest cluster, for cluster.exe and for Exchange. */
import { invalidClusterArgument, clusterObjectNotFound, type ClusterCall } from '../cluster/items.ts';
import { finish } from '../cluster/acting.ts';
import { computerNamed } from '../cluster/scope.ts';
import { cmdlet } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';

export const requestApplicationMove = async (
  call: ClusterCall,
  { id, name, members }: ApiRecord<'guestClusters'>,
  node: string | undefined,
  seconds?: number,
): Promise<void> => {
  const vms = await call.context.table('vms');
  const to =
    node === undefined
      ? null
      : computerNamed(
          members.map(({ vm }) => vms.get(vm)!),
          node,
        )?.id;
  if (to === undefined) throw clusterObjectNotFound(`${name} has no node named '${node}'.`, `${node}`);
  const { job } = await call.context.act('failOverApplication', { guestCluster: id, to });
  await finish(call, [job], seconds);
};

export const moveMailboxServer = cmdlet({
  name: 'Move-ClusteredMailboxServer',
  module: 'Microsoft.Exchange.Management.PowerShell.Admin',
  summary: 'Moves a clustered mailbox server of Exchange 2007 to another node of its guest cluster.',
  example: "Move-ClusteredMailboxServer -Identity MAIL -TargetMachine VM-EX02 -MoveComment 'Planned move'",
  parameters: {
    Identity: { type: 'string', position: 0, mandatory: true, completes: 'guestClusters' },
    TargetMachine: { type: 'string', mandatory: true, completes: 'vms' },
    MoveComment: { type: 'string', mandatory: true, help: 'The reason, which is not kept.' },
  },
  changes: true,
  outputs: [],
  run: async ({ Identity, TargetMachine }, call) => {
    const cluster = computerNamed(await call.context.list('guestClusters'), Identity);
    if (!cluster) throw clusterObjectNotFound(`There is no guest cluster named '${Identity}'.`, Identity);
    if (cluster.kind === 'file-server' || cluster.kind === 'sql-server-fci')
      throw invalidClusterArgument(
        `${cluster.name} is not a clustered mailbox server. Move it with cluster.exe.`,
      );
    if (await call.shouldProcess(cluster.name)) await requestApplicationMove(call, cluster, TargetMachine);
  },
});
