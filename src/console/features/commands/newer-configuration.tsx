/** Warns before quorum is forced on a node whose copy of the cluster configuration is out of date: it would replace newer ones. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';

/** Returns the names of the nodes whose cluster configuration is newer than that of this host's node. */
const nodesWithNewerConfiguration = (
  { hosts, nodes }: Pick<Tables, 'hosts' | 'nodes'>,
  host: string,
): string[] => {
  const id = hosts.get(host as HostId)?.node;
  const node = id ? nodes.get(id) : undefined;
  if (node === undefined) return [];
  return [...nodes.values()]
    .filter(({ cluster, dbEpoch }) => cluster === node.cluster && dbEpoch > node.dbEpoch)
    .map(({ name }) => name);
};

export function NewerConfiguration({ host }: { host: string }) {
  const names = useDatacenter(({ tables }) => listed(nodesWithNewerConfiguration(tables, host)));
  if (names === '') return null;
  return (
    <p className="orders-note">
      This node was down when the cluster configuration was changed. If you force quorum on this node, these
      changes can be lost. Newer configuration on: {names}. If one of these nodes can start, force quorum
      there instead.
    </p>
  );
}
