/**
 * What must hold at every settled instant: the numbers are those of `docs/rules/what-always-holds.md`.
 *
 * | rule                                            | checked                                                     |
 * | ----------------------------------------------- | ----------------------------------------------------------- |
 * | I-01 one host runs a VM, I-18 memory fits        | `invariants/virtual-machines.ts`                            |
 * | I-07 all of a group is on its owner              | `invariants/virtual-machines.ts`, disks with I-03           |
 * | I-02, I-03 reservations and mounts               | `invariants/hardware.ts`, `invariants/cluster.ts`           |
 * | I-30 who is forced takes no disk of a quorum     | `invariants/cluster.ts`                                     |
 * | I-27 space, I-28 one group a LUN, I-29 mounts    | `invariants/hardware.ts`                                    |
 * | I-25 time                                       | `invariants/hardware.ts`, `testing/trace-watch.ts`          |
 * | I-04, I-05 owners, I-06 dependencies, I-09 votes | `invariants/cluster.ts`                                     |
 * | I-10 one quorum, I-12 the witness's vote         | `invariants/cluster.ts`                                     |
 * | I-14 owners, I-15 restarts, I-16 moves           | `invariants/cluster.ts`                                     |
 * | I-21 a VM and its resource agree                 | `invariants/cluster.ts`                                     |
 * | I-08 group state, I-17 no node tried twice       | `testing/watch-groups.ts`                                   |
 * | I-11 votes by configuration, I-36 the database  | `testing/watch-quorum.ts`                                   |
 * | I-22 to I-24 why and how nodes go                | `testing/watch-quorum.ts`                                   |
 * | I-13 paused nodes, R-89 leaving ones, I-32       | `testing/watch-placement.ts`                                |
 * | I-31, L-07 failback                              | `testing/watch-failback.ts`, windows in `invariants/cluster` |
 * | I-19, I-20 saved states                          | `testing/watch-states.ts`                                   |
 * | G-01, G-02 clusters of guests                    | `invariants/guest-clusters.ts`                              |
 * | I-26 refusals change nothing                     | `testing/watched.ts`                                        |
 * | I-33 same input, same trace                      | `replay.test.ts`, `testing/same-way.ts`, `trace-watch.ts`    |
 * | L-03 to L-05 what is pending ends                | here, as "nothing will end it"; `testing/recovered.ts`       |
 * | L-01, L-02, L-06, L-08 to L-10 recovery          | `testing/recovered.ts`, after every fault is healed         |
 * | I-34 an evicted node appears nowhere             | `invariants/nodes.ts`                                       |
 * | I-37 memory files, I-38 connections              | `invariants/virtual-machines.ts`                            |
 * | I-40 sites                                       | `invariants/sites.ts`                                       |
 * | I-41 pools                                       | `invariants/pools.ts`                                       |
 * | I-42 replicas                                    | `invariants/replicas.ts`                                    |
 */
import type { InvariantCheck } from './invariants/check.ts';
import { groups, membership, services } from './invariants/cluster.ts';
import { guestClusters } from './invariants/guest-clusters.ts';
import { controllers, mountPoints, storage, timeInvariants } from './invariants/hardware.ts';
import { evicted } from './invariants/nodes.ts';
import { sites } from './invariants/sites.ts';
import { connections, counts, memoryFiles, records, vmsAndHosts } from './invariants/virtual-machines.ts';
import type { World } from './kernel/world.ts';
import { hypervisors } from './invariants/esx.ts';
import { pools } from './invariants/pools.ts';
import { replicas } from './invariants/replicas.ts';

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
];

/** Returns the violated invariants of a settled world; empty if all hold. */
export const checkInvariants = (world: World): string[] => CHECKS.flatMap((check) => check(world));
