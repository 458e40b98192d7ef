/** Each network as a switch, with a cable to every host that has adapters on it. */
import type { HostId, NetworkId } from '../../../simulation/domain/ids.ts';
import type { Host, Network } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { marksOn } from './marks.ts';
import {
  atRisk,
  failed,
  fine,
  halted,
  partId,
  picturePartOf,
  type PartCondition,
  type PicturePart,
} from './part-state.ts';
import type { ClusterFrame } from './topology.ts';

export type CablePart = PicturePart & { host: HostId };
/** `isPath`: the network is one of several for storage, and is represented by the hosts' storage paths. */
export type SwitchPart = PicturePart & {
  id: NetworkId;
  /** Users reach virtual machines through it. */
  carriesWork: boolean;
  purpose: Network['purpose'];
  carriesHeartbeats: boolean;
  isPath?: boolean;
  cables: CablePart[];
};

/** A host that is off has no link either, but its cable is not the reason. */
const cableCondition = (
  host: Host,
  network: Network,
  lostRoutes: ReadonlySet<HostId | null>,
): PartCondition => {
  const ports = host.nics.filter((nic) => nic.network === network.id);
  if (ports.every((nic) => nic.failed)) return failed('Cut');
  if (host.power.kind !== 'on') return fine('Host is not responding');
  const up = ports.filter(({ link }) => link === 'up').length;
  if (up === 0) return network.down ? halted('No link') : failed('No link');
  if (up < ports.length) return atRisk(`${up} of ${ports.length} links`);
  if (lostRoutes.has(host.id)) return atRisk('Lost a route');
  return host.jitters.some((jitter) => jitter.network === network.id)
    ? atRisk('Losing heartbeats')
    : fine('Connected');
};

export const switchPartOf = (
  network: Network,
  hosts: readonly Host[],
  carriesHeartbeats: boolean,
  tables: Tables,
): SwitchPart => {
  const { id, name, purpose, down } = network;
  const [mark] = marksOn(id, { tables });
  const condition = down ? failed('Switch failed') : mark ? atRisk(mark) : fine('Up');
  // Only one of the two hosts has the record of a lost route.
  const lostRoutes = new Set(
    hosts.flatMap((host) => host.cuts.flatMap((cut) => (cut.network === id ? [host.id, cut.other] : []))),
  );
  const cables = hosts
    .filter(({ nics }) => nics.some((nic) => nic.network === id))
    .map((host) => ({
      ...picturePartOf(
        partId(host.id, id),
        'cable',
        `Cable from ${host.name} to ${name}`,
        cableCondition(host, network, lostRoutes),
      ),
      host: host.id,
    }));
  return {
    ...picturePartOf(id, 'switch', name, condition),
    id,
    purpose,
    carriesWork: hosts.some(({ nics }) => nics.some((nic) => nic.network === id && nic.purpose === 'guest')),
    isForward: condition.state !== 'fine' || cables.some(({ isForward }) => isForward),
    carriesHeartbeats,
    cables,
  };
};

/**
 * Returns the switches of these hosts, with those that carry heartbeats first. The heartbeat switches enter the
 * foreground together, and also in a split, because what matters then is whether any is left. The switches for virtual
 * machine traffic also enter it together.
 */
export const switchesOf = (
  tables: Tables,
  { cluster, hosts: ids }: Pick<ClusterFrame, 'cluster' | 'hosts'>,
  isSplit: boolean,
): SwitchPart[] => {
  const hosts = ids.flatMap((id) => tables.hosts.get(id) ?? []);
  const used = new Set(hosts.flatMap(({ nics }) => nics.map(({ network }) => network)));
  const ofCluster = (cluster && tables.clusters.get(cluster)?.networks) ?? [];
  const all = [...tables.networks.values()]
    .filter(({ id }) => used.has(id))
    .map((network) =>
      switchPartOf(network, hosts, network.role !== 0 && ofCluster.includes(network.id), tables),
    );
  const heartbeats = all.filter(({ carriesHeartbeats }) => carriesHeartbeats);
  const isForward = isSplit || heartbeats.some((one) => one.isForward);
  const usedFor = (purpose: Network['purpose']) => all.filter((one) => one.purpose === purpose);
  const [guests, storage] = [usedFor('guest'), usedFor('storage')];
  return [
    ...heartbeats.map((one) => ({ ...one, isForward })),
    ...all
      .filter(({ carriesHeartbeats }) => !carriesHeartbeats)
      .map((one) => ({
        ...one,
        isForward: (guests.includes(one) ? guests : [one]).some((it) => it.isForward),
        isPath: storage.length > 1 && storage.includes(one),
      })),
  ];
};
