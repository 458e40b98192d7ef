/** How many nodes a cluster can lose, found by simulating their loss. */
import type { HostId } from '../ids.ts';

export type Tolerance = {
  /**
   * Any set of this many nodes can lose power at once: the cluster keeps quorum, and its virtual machines restart.
   * Null: too large to try, or still partitioned.
   */
  nodes: number | null;
  /** A loss of one more node that the cluster does not survive. Null if not all such losses were tried. */
  limit: {
    /** Empty if the cluster stops even without a loss. */
    hosts: HostId[];
    keepsQuorum: boolean;
    /** How many of its virtual machines stay down. */
    down: number;
  } | null;
  /** The nodes whose loss alone costs the cluster its quorum, if any. */
  needed?: HostId[];
  /** If quorum depends on no single node: the nodes whose loss alone leaves virtual machines down, if there are several. */
  neededByVms?: HostId[];
  /** Virtual machines stay down even without a loss. They occupy no node, so `nodes` may be too high. */
  isMoot?: true;
  /** Hosts that are still booting, and without which the cluster could lose no node. */
  awaits?: HostId[];
  /** A paused node. If it were resumed, the virtual machines would survive each loss named here. */
  paused?: HostId;
  /**
   * How many virtual machines were stopped on purpose, if several were. They need no memory, so the cluster may
   * tolerate more than usual.
   */
  stopped?: number;
};
