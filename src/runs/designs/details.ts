/** What an architect asks about a design beside its hosts. */
import { witnessKind } from '../../domain/clusters/quorum.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { footprintMB } from '../../domain/pools/layouts.ts';
import type { World } from '../../engine/kernel/world.ts';
import { formatCount, formatMB } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';

export const detailsOf = ({ luns, siteLinks, clusters }: World): string => {
  const pooled = Object.values(luns).filter(({ inPool }) => inPool);
  const link = Object.values(siteLinks).at(0);
  const cluster = Object.values(clusters).at(0);
  const witness = cluster && witnessKind(cluster.quorumModel);
  return sentences(
    pooled.length > 0 &&
      `Its volumes of ${formatMB(sumOf(pooled, ({ sizeMB }) => sizeMB))} take ${formatMB(sumOf(pooled, footprintMB))} of the drives.`,
    link !== undefined &&
      `The price of the site includes a link of ${formatCount(link.mbits)} Mbit/s over ${formatCount(link.km)} km.`,
    Boolean(witness) &&
      `The witness is ${{ disk: 'a disk of the array', share: 'a present file share', cloud: 'in the cloud, for cents' }[witness!]}.`,
  );
};
