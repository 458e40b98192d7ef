/** Faults in effect on sites and their links. */
import { linkPhrase } from '../../domain/clusters/network-phrase.ts';
import { capitalized } from '../../domain/diagnosis/wording.ts';
import type { SiteFaults } from '../../domain/faults/site-faults.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { Effects, Trouble } from './trouble.ts';
import { withDetail } from '../../domain/diagnosis/predicate.ts';

/** A copy that cannot be used at all is a warning of the diagnosis. */
export const replicationTroubles = ({ tables: { arrays }, diagnosis, veiled }: DatacenterState): Trouble[] =>
  [...arrays.values()].flatMap(({ id, name, replication }) =>
    !replication?.interrupted ||
    replication.suspended ||
    veiled ||
    diagnosis.warnings.some((it) => it.kind === 'noCopy' && it.array === id)
      ? []
      : {
          id: `replication ${id}`,
          on: id,
          name,
          text: `cannot replicate to ${arrays.get(replication.to)!.name}`,
          severity: 'warning',
          since: null,
          remedy: null,
        },
  );

export const siteEffects: Effects<SiteFaults> = {
  siteLoss: ({ site }, { tables }) => {
    const failover = tables.sites.get(site)?.failover;
    const isAtStake =
      failover?.forced && !failover.twoTruths && failover.endedAt === null && failover.workLostMs === null;
    return {
      severity: 'serious',
      ...withDetail('is lost', 'it has no power and no connection'),
      ...(isAtStake ? { reason: 'Restoring it now can stop the failover.' } : {}),
    };
  },
  siteLinkLoss: ({ siteLink }, { tables, nameOf }) => ({
    severity: 'serious',
    name: capitalized(linkPhrase(nameOf(siteLink))),
    ...withDetail(
      'is cut',
      `${tables.siteLinks.get(siteLink)!.between.map(nameOf).join(' and ')} cannot reach each other`,
    ),
  }),
};
