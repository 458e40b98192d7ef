/** Returns the failed parts that many hosts share, for a datacenter that is too large to draw in full. */
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { PicturePart } from './part-state.ts';
import { witnessOf } from './quorum-parts.ts';
import { serverPartsOf } from './servers.ts';
import { siteLinkPartsOf, sitePartsOf } from './sites.ts';
import { arrayPartOf } from './storage-parts.ts';
import { switchPartOf } from './switches.ts';

export const farPartsOf = (state: DatacenterState): PicturePart[] => {
  const { tables, diagnosis } = state;
  const [first] = tables.clusters.values();
  const witnesses = diagnosis.clusters.flatMap(({ cluster: id }) => {
    const cluster = tables.clusters.get(id);
    const witness = cluster && witnessOf(cluster, state);
    return witness?.state === 'failed' ? [{ ...witness, name: `${witness.name} of ${cluster!.name}` }] : [];
  });
  return [
    ...sitePartsOf(tables, []),
    ...siteLinkPartsOf(tables),
    ...[...tables.networks.values()].map((network) => switchPartOf(network, [], false, tables)),
    ...[...tables.arrays.values()].map((array) => arrayPartOf(array, tables)),
    ...(first ? serverPartsOf(first, state) : []),
    ...witnesses,
  ].filter(({ isForward }) => isForward);
};
