/** What the table of an import cannot show, because the simulated datacenter differs from the real one. */
import { vmsLackingCapacity, type ImportEvidence } from '../../../../simulation/domain/import/evidence.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { onLocalDisks } from '../../../../simulation/domain/import/findings.ts';

export const caveatsOf = ({ evidence = [], sites = [] }: Scenario): string[] => {
  const shows = (topic: ImportEvidence['topic']) => evidence.some((it) => it.topic === topic);
  const [unplaced, local] = [[...vmsLackingCapacity(evidence)], [...onLocalDisks({ evidence })]];
  return [
    shows('vmware') &&
      'The hosts are played as Hyper-V. Where the files show that VMware HA does otherwise, they decide.',
    unplaced.length > 0 && `The table leaves out ${listed(unplaced)}, for which no host has room.`,
    local.length > 0 &&
      `The local disks of ${listed(local)} are played as shared storage, so a host failure is worse than shown.`,
    shows('several-sites') &&
      sites.length < 2 &&
      'The files show several sites, which are played as one. Enter them in Setup.',
    shows('mirrored') && 'The files show mirrored storage, which is played without its mirror.',
  ].filter((it) => typeof it === 'string');
};
