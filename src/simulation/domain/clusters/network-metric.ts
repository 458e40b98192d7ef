/**
 * The automatic metric of a cluster network. The cluster prefers the lowest, which is the order of R-706. Sources: TechNet,
 * "Designating a Preferred Network for Cluster Shared Volumes Communication"; ITPro Today, "Automatic Metrics in Windows
 * Server 2012 R2". Later versions also subtract a little for the speed, which the simulation does not consider here.
 */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { Network } from '../records/hardware.ts';
import { can } from '../versions/versions.ts';

const EARLY = { clusterOnly: 1_000, others: 10_000, step: 100 };
/** 40,000 and 80,000, less 9,600 for adapters with receive-side scaling. */
const LATER = { clusterOnly: 30_400, others: 70_400, step: 1 };

type Ranked = Pick<Network, 'id' | 'role'>;

/** `all`: the cluster's networks, in its order. Networks that the cluster does not use rank last. */
export const metricOf = ({ id, role }: Ranked, all: readonly Ranked[], os: ClusterOs): number => {
  const { clusterOnly, others, step } = can(os, 'laterHardware') ? LATER : EARLY;
  const alike = (role === 1 ? [1] : [3, 0]).flatMap((one) => all.filter((it) => it.role === one));
  return (role === 1 ? clusterOnly : others) + step * alike.findIndex((it) => it.id === id);
};
