/** What must hold at every settled instant. `docs/rules/what-always-holds.md` has each rule by its number, and where it is checked. */
import type { InvariantCheck } from './invariants/check.ts';
import { groups, membership, services } from './invariants/cluster.ts';
import { guestClusters } from './invariants/guest-clusters.ts';
import { controllers, mountPoints, storage, timeInvariants } from './invariants/hardware.ts';
import { evicted } from './invariants/nodes.ts';
import { sites } from './invariants/sites.ts';
import { connections, counts, memoryFiles, records, vmsAndHosts } from './invariants/virtual-machines.ts';
import { staleIndexesIn } from './kernel/indexes.ts';
import type { World } from './kernel/world.ts';
import { hypervisors } from './invariants/esx.ts';
import { pools } from './invariants/pools.ts';
import { replicas } from './invariants/replicas.ts';

const indexes: InvariantCheck = (world) =>
  staleIndexesIn(world).map((kind) => `I-43 an index of the ${kind} differs from their table`);

const CHECKS: readonly InvariantCheck[] = [
  timeInvariants,
  vmsAndHosts,
  memoryFiles,
  connections,
  hypervisors,
  storage,
  controllers,
  pools,
  replicas,
  mountPoints,
  groups,
  membership,
  evicted,
  sites,
  services,
  counts,
  records,
  guestClusters,
  indexes,
];

/** Returns the violated invariants of a settled world; empty if all hold. */
export const checkInvariants = (world: World): string[] => CHECKS.flatMap((check) => check(world));
