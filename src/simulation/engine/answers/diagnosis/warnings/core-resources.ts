/** Warnings about the witness and the name of a running cluster. */
import type { Warning } from '../../../../domain/diagnosis/warnings.ts';
import type { Fault } from '../../../../domain/faults.ts';
import { takesPower } from '../../../../domain/faults/power.ts';
import type { ClusterId, HostId } from '../../../../domain/ids.ts';
import { clientNetwork, nameObstacle, addressObstacleOf } from '../../../cluster/resources/address.ts';
import { placedIn } from '../../../cluster/resources/resource.ts';
import { isLockedOut, witnessLun } from '../../../cluster/quorum/witness-reach.ts';
import { isTooSlow } from '../../../cluster/quorum/witness.ts';
import { needsDirectory } from '../../../hardware/directory.ts';
import { hasLink } from '../../../hardware/network.ts';
import { shareSiteOf } from '../../../hardware/sites.ts';
import { endsOfShare, hostOfShare } from '../../../hardware/witness-share.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import {
  keepsFromDirectory,
  keepsFromLun,
  keepsFromSite,
  takesLink,
  takesManagementLink,
} from './in-the-way.ts';
import { warningOf } from './warning.ts';

type Cluster = ReadWorld['clusters'][string];

const membersOf = (world: ReadWorld, { component }: Cluster): HostId[] =>
  world.components[component!].members.map((node) => world.nodes[node].host);

const keepsFromWitness = (world: ReadWorld, fault: Fault, cluster: Cluster): boolean => {
  const { id, quorumModel } = cluster;
  const lun = witnessLun(world, id);
  if (fault.kind === 'witnessSlow') return fault.cluster === id && isTooSlow(world, id);
  if (fault.kind === 'prUnsupported') return fault.array === lun?.array;
  if (fault.kind === 'witnessShareDown' || fault.kind === 'cloudKeyChanged')
    return fault.cluster === id && lun === null;
  const server = quorumModel === 'NFSM' ? hostOfShare(world, cluster.share!.name) : undefined;
  if (server && takesPower(fault, server.id, server.site)) return true;
  return membersOf(world, cluster).some((host) =>
    lun === null
      ? keepsFromSite(world, fault, host, shareSiteOf(world, id)) ||
        endsOfShare(world, id, host).some((end) => takesManagementLink(fault, end)) ||
        (quorumModel === 'NFSM' && keepsFromDirectory(world, fault, host))
      : keepsFromLun(world, fault, host, lun.id),
  );
};

/** A witness that is being retried still counts as failed. A witness that only changes its owner does not. */
const ofWitness = (world: ReadWorld, it: Cluster): Warning[] => {
  const { id: cluster, witness, witnessFailure: failure, quorumModel: model } = it;
  if (witness === null || (failure === null && world.resources[witness].state !== 'Failed')) return [];
  const { since, because } = world.resources[witness];
  return [
    warningOf(
      world,
      {
        kind: 'witnessFailed',
        cluster,
        model,
        retryAt: failure?.retryAt ?? null,
        lacksDirectory: isLockedOut(world, cluster, world.components[it.component!].members),
      },
      {
        since: failure?.since ?? since,
        because,
        isInTheWay: (fault) => keepsFromWitness(world, fault, it),
        action: { name: 'bringWitnessOnline', args: { cluster } },
      },
    ),
  ];
};

const keepsNameOffline = (world: ReadWorld, fault: Fault, cluster: Cluster): boolean => {
  const { id } = cluster;
  if (fault.kind === 'duplicateIP' || fault.kind === 'computerObjectDeleted') return fault.cluster === id;
  const network = clientNetwork(world, id);
  return membersOf(world, cluster).some(
    (host) =>
      (takesLink(fault, host, network) && !hasLink(world, host, network!)) ||
      (needsDirectory(world, id) && keepsFromDirectory(world, fault, host)),
  );
};

/** Between two attempts no resource is Failed, but the obstacle is still there. */
const ofName = (world: ReadWorld, it: Cluster): Warning[] => {
  const { id: cluster, coreGroup: group } = it;
  const down = placedIn(world, world.groups[group]).filter(({ state }) => state !== 'Online');
  const action = { name: 'onlineGroup', args: { group } } as const;
  const unwanted = down.find(({ wanted }) => !wanted);
  if (unwanted)
    return [
      warningOf(world, { kind: 'nameOffline', cluster }, { since: unwanted.since, isIntended: true, action }),
    ];
  const failed =
    down.find(({ state }) => state === 'Failed') ??
    down.find((one) => addressObstacleOf(world, one) !== null);
  if (failed === undefined) return [];
  const { since, because } = failed;
  const lacksDirectory = nameObstacle(world, cluster)?.fact === 'nameWithoutDirectory';
  const isInTheWay = (fault: Fault) => keepsNameOffline(world, fault, it);
  return [
    warningOf(world, { kind: 'nameFailed', cluster, lacksDirectory }, { since, because, isInTheWay, action }),
  ];
};

/** Returns nothing for a stopped cluster, which is already reported as a problem and has all its resources offline. */
export const coreWarnings = (world: ReadWorld, id: ClusterId): Warning[] => {
  const cluster = world.clusters[id];
  return cluster.component === null ? [] : [...ofWitness(world, cluster), ...ofName(world, cluster)];
};

/** No action puts a replica on a witness disk, but a file with such a replica must still open. */
export const replicasOnWitness = (world: ReadWorld, cluster: ClusterId): Warning[] => {
  const replicas = [...(witnessLun(world, cluster)?.replicas ?? [])];
  return replicas.length === 0
    ? []
    : [warningOf(world, { kind: 'witnessHasReplicas', cluster, replicas }, { since: null })];
};
