/** What is wrong with a host besides its state, above all with its connections to other nodes and to storage. */
import { formatQuantity } from '../../../lib/format/format.ts';
import type { NetworkId } from '../../../simulation/domain/ids.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { storagePaths } from '../../store/selectors/storage/storage-paths.ts';
import { marksOn } from './marks.ts';
import { lacks } from '../../../simulation/domain/hosts/bare.ts';

export type HostLinks = { warnings: string[] };

const hasLink = (host: Host, network: NetworkId): boolean =>
  host.nics.some((nic) => nic.network === network && nic.link === 'up');

/** Returns the network through which a host's virtual machines are reached in place of the `lost` one. */
export const spareNetworkOf = (
  { nics }: Pick<Host, 'nics'>,
  lost: NetworkId,
): NetworkId | null | undefined => {
  const ports = nics.filter(({ purpose }) => purpose === 'guest');
  return ports.some(({ network }) => network === lost)
    ? ports.find(({ link }) => link === 'up')?.network
    : null;
};

const cutText = ({ cuts }: Host, tables: Tables): string => {
  if (cuts.some(({ other }) => other === null)) return 'Cut off from the other nodes';
  const names = [...new Set(cuts.flatMap(({ other }) => (other && tables.hosts.get(other)?.name) ?? []))];
  const verb = cuts.some(({ network }) => network === null) ? 'Cut off from' : 'Lost a route to';
  return `${verb} ${names.length > 2 ? `${names.length} nodes` : listed(names)}`;
};

const isRedirected = ({ id, cluster }: Host, tables: Tables): boolean =>
  ((cluster && tables.clusters.get(cluster)?.volumes) ?? []).some((volume) =>
    tables.luns.get(volume)?.access.some(({ host, how }) => host === id && how === 'redirected'),
  );

export const hostLinksOf = (host: Host, tables: Tables): HostLinks => {
  const networks = [...new Set(host.nics.flatMap(({ network }) => network ?? []))];
  const nameOf = (id: NetworkId) => tables.networks.get(id)?.name ?? id;
  const lost = networks.filter((id) => !hasLink(host, id));
  const unlinked = lost.filter((id) => !spareNetworkOf(host, id)).map(nameOf);
  const spare = lost.map((id) => spareNetworkOf(host, id)).find(Boolean);
  const { up, of } = storagePaths(host);
  const warnings = [
    host.cuts.length > 0 && cutText(host, tables),
    lacks(host, 'clustering') && 'No clustering feature',
    lacks(host, 'switch') && 'No virtual switch',
    of === 0 && 'iSCSI not connected',
    of > 0 && lacks(host, 'claim') && 'No MPIO',
    of > 0 && host.nics.some(({ session }) => session === 'none') && 'iSCSI path missing',
    host.nics.some(({ session }) => session === 'temporary') && 'iSCSI not persistent',
    of > 0 && up === 0 && 'No path to storage',
    unlinked.length > 0 && `No link to ${listed(unlinked)}`,
    !!spare && `Switched to ${nameOf(spare)}`,
    host.jitters.length > 0 && 'Losing heartbeats',
    up > 0 && up < of && `${formatQuantity(of - up, 'storage path')} lost`,
    isRedirected(host, tables) && 'Redirected I/O',
  ];
  const crashed = host.power.kind === 'booting' && host.power.after === 'stopError';
  const own = [
    ...(crashed ? [host.esx ? 'Crashed' : 'Crashed with a stop error'] : []),
    ...marksOn(host.id, { tables }),
  ];
  return {
    warnings: [...(host.power.kind === 'on' ? warnings.filter((warning) => warning !== false) : []), ...own],
  };
};
