/** Describes a design's volumes, site link, replication and witness. */
import { witnessKind } from '../../../simulation/domain/clusters/quorum.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { footprintMB, LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatCount, formatMB } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

export const designDetailsOf = ({ arrays, luns, siteLinks, clusters }: World): string => {
  const pooled = Object.values(luns).filter(({ inPool }) => inPool);
  const link = Object.values(siteLinks).at(0);
  const cluster = Object.values(clusters).at(0);
  const witness = cluster && witnessKind(cluster.quorumModel);
  return sentences(
    pooled.length > 0 &&
      `Its volumes of ${formatMB(sumOf(pooled, ({ sizeMB }) => sizeMB))} take ${formatMB(sumOf(pooled, footprintMB))} of the drives (${[...new Set(pooled.map(({ inPool }) => LAYOUTS[inPool!.resiliency].label.toLowerCase()))].join(', ')}).`,
    link !== undefined &&
      `The price of the site includes a link of ${formatCount(link.mbits)} Mbit/s over ${formatCount(link.km)} km.`,
    Object.values(arrays).some(({ replication }) => replication?.kind === 'synchronous') &&
      'The arrays replicate synchronously; a new one includes the license.',
    Boolean(witness) &&
      `The witness is ${{ disk: 'a disk of the array', share: `a share on any file server${link ? ' in a third place' : ''}`, cloud: 'in the cloud' }[witness!]}.`,
  );
};

export const copyCountIn = ({ luns }: World): number =>
  Object.values(luns).reduce(
    (max, { inPool }) => Math.max(max, inPool ? LAYOUTS[inPool.resiliency].survives + 1 : 0),
    0,
  );
