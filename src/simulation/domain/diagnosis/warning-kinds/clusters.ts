/** Warnings about a cluster as a whole: its witness, its name and its version. */
import { witnessName } from '../../clusters/quorum.ts';
import type { ClusterId, HostId, SiteId, VmId } from '../../ids.ts';
import type { QuorumModel } from '../../records/failover-cluster.ts';
import type { SimMs } from '../../units.ts';
import { OS_NAMES, type ClusterOs } from '../../versions/cluster-os.ts';
import { withDetail, type ProblemPredicate } from '../predicate.ts';
import type { Warning } from '../warnings.ts';
import { namesOf, type TextContext } from '../wording.ts';
import type { WarningRows } from './row.ts';

export type ClusterFinding =
  /**
   * `retryAt`: when the cluster tries the witness again after giving up. `lacksDirectory`: the witness needs a domain
   * controller, and none responds.
   */
  | {
      kind: 'witnessFailed';
      cluster: ClusterId;
      model: QuorumModel;
      retryAt: SimMs | null;
      lacksDirectory: boolean;
    }
  /** `owner` holds the witness, but the disks are in `site`, which needs its vote if the link is cut. */
  /** `isUnsure`: the site has the file share, and may get its vote in time. */
  | { kind: 'witnessAway'; cluster: ClusterId; owner: HostId; site: SiteId; isUnsure?: true }
  /** Replicas are on the witness disk, where only a datacenter file can put them. */
  | { kind: 'witnessHasReplicas'; cluster: ClusterId; replicas: VmId[] }
  /** `newer` of the cluster's `nodes` run `os`, which is ahead of its functional level, and cannot run the roles `tooOld`. */
  | { kind: 'mixedMode'; cluster: ClusterId; os: ClusterOs; newer: number; nodes: number; tooOld?: VmId[] }
  | { kind: 'nameFailed'; cluster: ClusterId; lacksDirectory: boolean }
  | { kind: 'nameOffline'; cluster: ClusterId };

/** Whether the warning's original cause is over, and only later faults of other parts remain. */
export const isOutlived = ({
  causes = [],
  since,
}: Pick<Warning, 'kind'> & Partial<Pick<Warning, 'causes' | 'since'>>): boolean =>
  causes.length > 0 &&
  causes.every(({ at, ids }) => (ids.host ?? ids.array) !== undefined && at > (since ?? Infinity));

const mixedModeText = (
  { os, newer, nodes, tooOld }: ClusterFinding & { kind: 'mixedMode' },
  textContext: TextContext,
): ProblemPredicate => {
  const versions =
    newer === nodes
      ? `all nodes run ${OS_NAMES[os]}, but the functional level has not been updated`
      : `${newer} of ${nodes} nodes ${newer === 1 ? 'runs' : 'run'} ${OS_NAMES[os]}`;
  if (!tooOld) return withDetail('is in mixed mode', versions);
  const loss = ['cannot run', 'cannot fail over'][nodes - newer] ?? 'can run only on its older nodes';
  return withDetail(
    `is in mixed mode, and ${namesOf(tooOld, textContext)} ${loss}`,
    `the configuration version is too old for ${OS_NAMES[os]}, which ${newer} of ${nodes} nodes ${newer === 1 ? 'runs' : 'run'}`,
  );
};

export const CLUSTER_WARNINGS: WarningRows<ClusterFinding> = {
  witnessFailed: {
    phrase: (it, { nameOf }) => [
      'warning',
      'isRepaired' in it || isOutlived(it) ? 'is still offline' : 'has failed',
      `the ${witnessName(it.model)} of ${nameOf(it.cluster)}`,
    ],
    inDrill: () => ({ lacksDirectory: false }),
    topic: 'witness',
    obvious: ['witnessDiskFail', 'witnessShareDown'],
  },
  witnessAway: {
    phrase: ({ cluster, owner, site, isUnsure }, { nameOf }) => [
      'warning',
      withDetail(
        `is on ${nameOf(owner)}, away from the disks in use`,
        `if the link between the sites is cut, ${nameOf(site)} ${isUnsure ? 'may lose' : 'loses'} quorum`,
      ),
      `the Cluster Group of ${nameOf(cluster)}`,
    ],
    // This warning is a forecast of losing the link.
    inDrill: 'hidden',
    topic: 'owner',
  },
  witnessHasReplicas: {
    phrase: ({ cluster, replicas }, textContext) => [
      'warning',
      withDetail(
        `holds the ${replicas.length === 1 ? 'replica' : 'replicas'} of ${namesOf(replicas, textContext)}`,
        'remove the replication, and enable it again on another LUN',
      ),
      `the witness disk of ${textContext.nameOf(cluster)}`,
    ],
    inDrill: 'shown',
    topic: 'replicas',
    alsoMarks: ({ replicas }) => replicas,
  },
  mixedMode: {
    phrase: (it, textContext) => [it.tooOld ? 'warning' : 'note', mixedModeText(it, textContext)],
    inDrill: 'shown',
    topic: 'version',
  },
  nameFailed: {
    phrase: ({ cluster }, { nameOf }) => [
      'warning',
      withDetail('has failed', 'the Cluster Group is not online, so tools cannot connect by that name'),
      `the cluster name ${nameOf(cluster)}`,
    ],
    inDrill: () => ({ lacksDirectory: false }),
  },
  nameOffline: {
    phrase: ({ cluster }, { nameOf }) => [
      'note',
      withDetail('is offline', 'tools cannot connect by that name'),
      `the cluster name ${nameOf(cluster)}`,
    ],
    inDrill: 'shown',
  },
};
