/** The effects of active faults on sites and their links, for the list of problems. */
import { linkPhrase } from '../../../simulation/domain/clusters/network-phrase.ts';
import { capitalized } from '../../../simulation/domain/diagnosis/wording.ts';
import type { SiteFaults } from '../../../simulation/domain/faults/site-faults.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { ProblemContext, FaultEffects, DatacenterProblem } from './problem.ts';
import { withDetail } from '../../../simulation/domain/diagnosis/predicate.ts';

/**
 * Returns the rows for interrupted array replication. A copy that cannot be used at all is omitted, because the
 * diagnosis warns about it.
 */
export const replicationProblems = ({
  tables: { arrays },
  diagnosis,
  isRedacted,
}: DatacenterState): DatacenterProblem[] =>
  [...arrays.values()].flatMap(({ id, name, replication }) =>
    !replication?.interrupted ||
    replication.suspended ||
    isRedacted ||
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

/** Describes what a forced failover risks while its two sites are disconnected (R-1149). */
const splitRisk = (tables: ProblemContext['tables']): { reason?: string } => {
  const site = [...tables.sites.values()].find(({ failover }) => failover?.isUnannounced);
  if (!site) return {};
  const { twoTruths, workLostMs, to } = site.failover!;
  if (twoTruths?.until === null) {
    const [loser, winner] = twoTruths.site === site.id ? [site.id, to] : [to, site.id];
    const [lost, kept] = [loser, winner].map((id) => tables.sites.get(id)!.name);
    return {
      reason: `Repairing it ends the split brain, and loses the work done in ${lost}. To keep that work instead, first shut down the hosts of ${kept}.`,
    };
  }
  if (workLostMs === null) return {};
  const isAssumed = [...tables.nodes.values()].some(
    ({ host, cluster, phase }) =>
      phase.kind === 'joining' &&
      tables.hosts.get(host)!.site === site.id &&
      tables.clusters.get(cluster)!.votes,
  );
  return {
    reason: `Until it is repaired, nodes in ${site.name} that have enough votes form a second cluster, unless they start with -PreventQuorum.${isAssumed ? ' The simulation assumes that they did.' : ''}`,
  };
};

export const siteEffects: FaultEffects<SiteFaults> = {
  siteLoss: ({ site }, { tables }) => {
    const failover = tables.sites.get(site)?.failover;
    const isAtStake =
      failover?.forced && !failover.twoTruths && failover.endedAt === null && failover.workLostMs === null;
    return {
      severity: 'serious',
      ...withDetail('has no power', 'its lines are dead, and its data is intact'),
      ...(isAtStake ? { reason: 'Restoring it now can stop the failover.' } : {}),
    };
  },
  siteLinkLoss: ({ siteLink }, { tables, nameOf }) => ({
    severity: 'serious',
    ...splitRisk(tables),
    name: capitalized(linkPhrase(nameOf(siteLink))),
    ...withDetail(
      'is cut',
      `${tables.siteLinks.get(siteLink)!.between.map(nameOf).join(' and ')} cannot reach each other`,
    ),
  }),
};
