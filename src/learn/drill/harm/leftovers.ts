/**
 * Finds states that a learner should not leave behind. Most count as harm only if they arose after the takeover; those
 * in `unfinishedIn` count in any case. `essentials.ts` excuses those that a solution also leaves.
 */
import { MODEL_NAMES, isRecommendedModel } from '../../../simulation/domain/clusters/quorum.ts';
import { isServing, vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import type { Entities } from '../../../simulation/domain/records.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { shownState } from '../../../simulation/engine/cluster/membership/component.ts';
import { isController, needsDirectory } from '../../../simulation/engine/hardware/directory.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Tally } from '../../../simulation/replay/conditions/tally.ts';
import { harmsTo, type Harm } from './handover.ts';
import { shareServerOf } from '../../../simulation/domain/clusters/witness-share.ts';
import { reserveOf } from '../../../simulation/domain/clusters/reserve.ts';
import { clusterLoad } from '../../../simulation/engine/checks/memory-reserve.ts';
import { hasAssignedVote } from '../../../simulation/domain/clusters/votes.ts';

/** The memory size of each virtual machine at the takeover, by id. */
type Sizes = ReadonlyMap<string, number>;

const ofCluster = (world: World, { id, name, quorumModel, nodes, votes, share }: Entities['clusters']) => {
  const server = (quorumModel === 'NFSM' && share && shareServerOf(share.name)?.split('.')[0]) || '';
  const vm = named(world, 'vms', server);
  const host = vm ? world.hosts[vm.lastHost] : named(world, 'hosts', server);
  return harmsTo(name, {
    // Node Majority is skipped here, because `handover.ts` reports it as a missing witness.
    [quorumModel]:
      quorumModel !== 'NM' &&
      !isRecommendedModel(quorumModel, nodes.length, votes !== undefined) &&
      `was left with ${MODEL_NAMES[quorumModel]}, which does not suit it`,
    share: host?.cluster === id && `has its witness on ${server}, which fails together with a node`,
  });
};

const ofVm = (world: World, { id, name, group, testOf, dvd }: Entities['vms']) =>
  harmsTo(name, {
    test: testOf !== undefined && 'was left over from a test failover',
    dvd: group !== null && Boolean(dvd?.host) && 'was left with an ISO image that only one host has',
    directory:
      group !== null &&
      isController(world, id) &&
      needsDirectory(world, world.groups[group].cluster) &&
      'now needs the cluster, which cannot start without a domain controller',
  });

const ofResource = (world: World, { name, group, wanted }: Entities['resources']) =>
  harmsTo(name, {
    offline: !wanted && !['vm', 'storage'].includes(world.groups[group].kind) && 'was left offline',
  });

const ofStorage = (world: World): Harm[] => [
  ...Object.values(world.luns).flatMap(({ name, maintenance, space }) =>
    harmsTo(name, {
      maintenance: maintenance !== null && 'was left in maintenance mode',
      full: space !== 'enough' && 'was left almost full',
    }),
  ),
  ...Object.values(world.arrays)
    .flatMap(({ pool }) => pool?.servers ?? [])
    .flatMap(({ host, maintenance }) =>
      harmsTo(world.hosts[host].name, {
        drives: maintenance === 'administrator' && 'was left in storage maintenance mode',
      }),
    ),
];

const flawsOf = (world: World): Harm[] => [
  ...Object.values(world.clusters).flatMap((one) => ofCluster(world, one)),
  ...Object.values(world.vms).flatMap((one) => ofVm(world, one)),
  ...ofStorage(world),
  ...Object.values(world.nodes).flatMap(({ id, name, cluster }) =>
    harmsTo(name, {
      vote:
        shownState(world, id) === 'Paused' &&
        !hasAssignedVote(world.clusters[cluster], id) &&
        'was left without a vote',
    }),
  ),
  ...Object.values(world.resources).flatMap((one) => ofResource(world, one)),
];

/**
 * Lists the nodes, hosts, library items, LUNs and group settings that exist, each worded as the harm of losing it. An
 * entry that is missing at the end is reported.
 */
const assetsOf = (world: World): Harm[] => [
  ...Object.values(world.nodes).flatMap(({ name }) => harmsTo(name, { evicted: 'was evicted' })),
  ...Object.values(world.hosts).flatMap(({ name }) => harmsTo(name, { evicted: 'was removed' })),
  ...Object.values(world.library).flatMap(({ name, kind }) =>
    harmsTo(name, { deleted: kind !== 'storedVm' && 'was removed from the library' }),
  ),

  ...Object.values(world.luns).flatMap(({ name, kind }) =>
    harmsTo(name, {
      deleted: 'was deleted',
      shared: kind === 'csv' && 'is no longer a Cluster Shared Volume',
    }),
  ),
  // These use the harm kind of a removed role, since removing it drops them too.
  ...Object.values(world.groups).flatMap(({ name, antiAffinity, preferredOwners }) => [
    ...antiAffinity.flatMap((one) => harmsTo(name, { role: `lost its anti-affinity class ${one}` })),
    ...harmsTo(name, { role: preferredOwners.length > 0 && 'lost its preferred owners' }),
  ]),
];

/**
 * Returns a harm for each node that is not a possible owner of a resource. It has the kind `nodeDown`, so a task that
 * gives up the node allows it. New virtual machines are skipped, because the learner chooses where they may run.
 */
const barsOf = (world: World, initialSizes: Sizes): Harm[] =>
  Object.values(world.resources)
    .filter(({ vm }) => vm === null || initialSizes.has(vm))
    .flatMap(({ name, group, possibleOwners }) =>
      world.clusters[world.groups[group].cluster].nodes
        .filter((node) => possibleOwners?.includes(node) === false)
        .flatMap((node) =>
          harmsTo(world.nodes[node].name, { nodeDown: `is no longer a possible owner of ${name}` }),
        ),
    );

/**
 * Returns hosts that are down or in maintenance mode, and virtual machines with checkpoints. These count even if they
 * existed at the takeover: a repaired host must also return to service.
 */
const unfinishedIn = (world: World): Harm[] => [
  ...Object.values(world.hosts).flatMap(({ name, power, node, maintenance }) => {
    const state = node && shownState(world, node);
    return harmsTo(name, {
      nodeDown:
        power.kind === 'off' || (state === 'Down' && power.kind === 'on')
          ? 'was left down'
          : node === null && maintenance !== null && 'was left in maintenance mode',
    });
  }),
  ...Object.values(world.vms).flatMap(({ name, checkpoints }) =>
    harmsTo(name, {
      checkpoint:
        checkpoints.some(({ deleted }) => !deleted) && 'was left with a checkpoint, which keeps growing',
    }),
  ),
];

/**
 * Returns a virtual machine's duties: domain controller, guest cluster and anti-affinity classes. Machines that share a
 * duty are partners, and stand in for each other.
 */
const dutiesOf = (world: World, { id, group, guestCluster }: Entities['vms']): unknown[] =>
  [isController(world, id), guestCluster, ...(group ? world.groups[group].antiAffinity : [])].filter(Boolean);

/**
 * Finds virtual machines that the learner moved to the host that runs all their partners. It counts only if the learner
 * named that host and another node is Up.
 */
const crowdedIn = (world: World, tally: Tally): Harm[] =>
  [...tally.orders.values()].flatMap(({ order, refused }) => {
    if (refused !== null || !('to' in order)) return [];
    const vm = named(world, 'vms', Reflect.get(order, 'vm') ?? Reflect.get(order, 'group') ?? '');
    const host = vm && vmHost(vm.phase) && world.hosts[vmHost(vm.phase)!];
    if (!host || host.name !== order.to || host.cluster === null) return [];
    if (world.clusters[host.cluster].nodes.filter((node) => shownState(world, node) === 'Up').length < 2)
      return [];
    const duties = dutiesOf(world, vm);
    const partners = Object.values(world.vms).filter(
      (one) => one !== vm && isServing(one) && dutiesOf(world, one).some((duty) => duties.includes(duty)),
    );
    return harmsTo(vm.name, {
      together:
        partners.length > 0 &&
        partners.every(({ phase }) => vmHost(phase) === host.id) &&
        `was moved to the host of ${partners[0].name}, so one failure takes both`,
    });
  });

const greedIn = (world: World, initialSizes: Sizes): Harm[] =>
  Object.values(world.vms).flatMap(({ id, name, ramMB, phase, testOf }) => {
    const host = vmHost(phase);
    if (!initialSizes.has(id))
      return harmsTo(name, {
        stray: host !== null && !testOf && 'was left running, although the task does not ask for it',
      });
    const cluster = host && world.hosts[host].cluster;
    if (!cluster || ramMB <= initialSizes.get(id)!) return [];
    const { breaks } = reserveOf(clusterLoad(world, cluster), 1);
    return harmsTo(name, {
      reserve: breaks !== null && 'takes memory that the cluster needs for the loss of a node',
    });
  });

const besides = (harms: Harm[], others: Harm[]): Harm[] => {
  const texts = new Set(others.map(({ text }) => text));
  return harms.filter(({ text }) => !texts.has(text));
};

/** Records the state at the takeover, when it must be called. The returned function lists the harm at the end. */
export const watchLeftovers = (world: World) => {
  const initialSizes = new Map(Object.values(world.vms).map(({ id, ramMB }) => [id, ramMB]));
  const [flaws, assets] = [[...flawsOf(world), ...barsOf(world, initialSizes)], assetsOf(world)];
  return (tally: Tally): Harm[] => [
    ...besides([...flawsOf(world), ...barsOf(world, initialSizes)], flaws),
    ...besides(assets, assetsOf(world)),
    ...unfinishedIn(world),
    ...greedIn(world, initialSizes),
    ...crowdedIn(world, tally),
  ];
};
