/** How many nodes a cluster can lose, as found by playing their loss. */
import type { HostId } from '../ids.ts';

export type Tolerance = {
  /** Any so many can lose power at once: the cluster keeps quorum, and its virtual machines come back. Null: too large to try, or still partitioned. */
  nodes: number | null;
  /** A loss of one more node that it does not survive. Null if those were not all tried. */
  limit: {
    /** Empty if the cluster stops even without a loss. */
    hosts: HostId[];
    keepsQuorum: boolean;
    /** How many of its virtual machines stay down. */
    down: number;
  } | null;
  /** The nodes without any one of which it loses quorum, if there are such nodes. */
  needed?: HostId[];
  /** If quorum needs no node: those without any one of which virtual machines stay down, if several were found. */
  neededByVms?: HostId[];
  /** Virtual machines stay down even without a loss. They need no node, so `nodes` may be too high. */
  isMoot?: true;
  /** Hosts that are still booting, and without which the cluster could lose no node. */
  awaits?: HostId[];
  /** A paused node. If it were resumed, the virtual machines would survive each loss that is named here. */
  paused?: HostId;
  /** How many virtual machines were stopped on purpose, if several were. They need no room, so the cluster may tolerate more than usual. */
  stopped?: number;
};
