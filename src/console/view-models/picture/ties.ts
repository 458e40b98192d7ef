/** The link that the picture draws between the virtual machines of a guest cluster. */
import type { GuestCluster } from '../../../simulation/domain/clusters/guest-clusters.ts';
import type { GuestClusterId, HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { whereIs } from './moves.ts';
import {
  atRisk,
  failed,
  fine,
  movingCondition,
  picturePartOf,
  type PartCondition,
  type PicturePart,
} from './part-state.ts';

type Partner = { vm: VmId; host: HostId; isActive: boolean; isUp: boolean };
export type GuestClusterTie = PicturePart & { id: GuestClusterId; members: Partner[] };

const tieCondition = (
  { application, members: all }: GuestCluster,
  members: readonly Partner[],
  tables: Tables,
): PartCondition => {
  if (application.kind === 'offline') return failed('Offline');
  const on = tables.vms.get(application.on)?.name;
  if (application.kind === 'starting') return movingCondition(`Starting on ${on}`);
  if (application.kind !== 'online' || members.some(({ isActive, isUp }) => isActive && !isUp))
    return failed(`Down on ${on}`);
  return members.every(({ isUp }) => isUp)
    ? fine(`Active on ${on}`)
    : atRisk(
        `Active on ${on}, partner ${all.some(({ joinsAt }) => joinsAt !== null) ? 'not joined' : 'down'}`,
      );
};

const tieOf = (cluster: GuestCluster, tables: Tables): GuestClusterTie => {
  const { id, name, application } = cluster;
  const members = cluster.members.flatMap(({ vm, state, silent }): Partner[] => {
    const machine = tables.vms.get(vm);
    const isActive = application.kind !== 'offline' && application.on === vm;
    return machine
      ? [{ vm, host: whereIs(machine, tables), isActive, isUp: state === 'up' && silent === null }]
      : [];
  });
  return { ...picturePartOf(id, 'tie', name, tieCondition(cluster, members, tables)), id, members };
};

/** Returns the guest clusters that have a node on one of these hosts. */
export const tiesOf = (tables: Tables, hosts: readonly HostId[]): GuestClusterTie[] =>
  [...tables.guestClusters.values()]
    .map((cluster) => tieOf(cluster, tables))
    .filter(({ members }) => members.some(({ host }) => hosts.includes(host)));
