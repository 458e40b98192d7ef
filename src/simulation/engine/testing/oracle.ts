/**
 * Test oracle for which virtual machines must run some time after all faults are healed. It uses only the configuration
 * and the user's actions, not the engine's rules. A machine that is down needs one of the exceptions below.
 */
import type { World } from '../kernel/world.ts';

type Vm = World['vms'][string];
type Host = World['hosts'][string];

/** What the oracle knows about the run besides its final state. */
export type History = {
  /** Virtual machines and groups that the user's actions left stopped. */
  stopped: ReadonlySet<string>;
  /** Virtual machines without persistent mode whose cluster has formed since their last start request. */
  waiting: ReadonlySet<string>;
  /** Returns the kinds of event recorded for a virtual machine since it last ran. */
  past: (vm: string) => ReadonlySet<string>;
};

/**
 * The oracle's own memory formula: RAM, plus 32 MB, plus 8 MB per started GB after the first. The parent keeps 2 GB, or
 * 1 GB with Server Core.
 */
const sizeOf = (ramMB: number): number => ramMB + 32 + 8 * Math.max(0, Math.ceil(ramMB / 1_024) - 1);
/** Assumes the Dynamic Memory maximum: a saved state needs as much as the machine had, and may have been restored since. */
const takes = ({ ramMB, dynamicMemory }: Vm): number => sizeOf(dynamicMemory?.maximumMB ?? ramMB);
const offers = ({ ramMB, install, coreSavesMemory }: Host): number =>
  ramMB - (coreSavesMemory && install === 'Core' ? 1_024 : 2_048);

const groupOf = (world: World, { group }: Vm) => (group === null ? null : world.groups[group]!);

const resourcesOf = (world: World, vm: Vm) =>
  (groupOf(world, vm)?.resources ?? []).map((id) => world.resources[id]!);

const HOUR = 3_600_000;

/** Returns all virtual machines in the same group. They run on one node or not at all. */
const companions = (world: World, vm: Vm): Vm[] =>
  vm.group === null ? [vm] : Object.values(world.vms).filter(({ group }) => group === vm.group);

/** With Disk Only a node must reach the quorum disk to join, and no host reaches an array in another site (R-1140). */
export const isLockedOut = (world: World, { cluster, host }: World['nodes'][string]): boolean => {
  const { quorumModel, witness } = world.clusters[cluster]!;
  if (quorumModel !== 'DO') return false;
  const { array } = world.luns[world.resources[witness!]!.lun!]!;
  return world.arrays[array]!.site !== world.hosts[host]!.site;
};

/**
 * Returns the hosts where the machine's group may come Online: unpaused nodes that can join, may own all its resources
 * and are in its storage's site.
 */
const eligibleHosts = (world: World, vm: Vm): Host[] => {
  const group = groupOf(world, vm);
  if (group === null) return [];
  const owners = resourcesOf(world, vm).map((resource) => resource.possibleOwners);
  return world.clusters[group.cluster]!.nodes.filter(
    (id) =>
      !world.nodes[id]!.paused &&
      !isLockedOut(world, world.nodes[id]!) &&
      owners.every((list) => list === null || list.includes(id)),
  )
    .map((id) => world.hosts[world.nodes[id]!.host]!)
    .filter(({ site }) =>
      companions(world, vm).every(({ luns }) =>
        luns.every((lun) => world.arrays[world.luns[lun]!.array]!.site === site),
      ),
    );
};

/** Returns every virtual machine that could run on the host. */
const guestsOf = (world: World, host: Host): Vm[] =>
  Object.values(world.vms).filter((vm) =>
    vm.group === null
      ? vm.lastHost === host.id
      : world.clusters[groupOf(world, vm)!.cluster]!.nodes.includes(host.node!),
  );

/** Whether all those machines fit on the host at once, so that memory cannot be short. */
const fitsAllGuests = (world: World, host: Host): boolean =>
  guestsOf(world, host).reduce((sum, vm) => sum + takes(vm), 0) <= offers(host);

/** Whether the limit of running machines could be exceeded: 128 per node in 2008, at least 384 later. */
const maybeTooMany = (world: World, host: Host): boolean =>
  guestsOf(world, host).length > (world.clusters[host.cluster!]!.os === '2008' ? 128 : 384);

/**
 * A saved state needs a processor of the same vendor. A machine started on the newest family of random runs needs that
 * family, or compatibility mode.
 */
const restoresOn = (vm: Vm, host: Host): boolean =>
  vm.phase.kind !== 'saved' ||
  (vm.phase.cpu.vendor === host.cpu.vendor &&
    (vm.cpuCompatibility || vm.startedOn.family !== 'Xeon 5500' || host.cpu.family === 'Xeon 5500'));

const ownerIsPaused = (world: World, vm: Vm): boolean => {
  const owner = groupOf(world, vm)?.owner ?? null;
  return owner !== null && world.nodes[owner]!.paused;
};

type Group = World['groups'][string];

const hasHadItsFailovers = (world: World, it: Group): boolean => {
  const { cluster, failoverTimes, failoverPeriodMs, failoverThreshold } = it;
  const recent = failoverTimes.filter((at) => at > world.now - failoverPeriodMs);
  return recent.length >= (failoverThreshold ?? world.clusters[cluster]!.nodes.length - 1);
};

/** Returns the machine's group and the groups of its failed volumes. */
const neededGroups = (world: World, vm: Vm): Group[] => {
  const failed = Object.values(world.resources).filter(
    ({ lun, state }) => lun !== null && vm.luns.includes(lun) && state === 'Failed',
  );
  return [groupOf(world, vm)!, ...failed.map(({ group }) => world.groups[group]!)];
};

/**
 * Whether the machine's last attempt, which takes a second, failed within a second of its volume's return. The next
 * attempt is an hour later.
 */
const triedTooEarly = (world: World, vm: Vm): boolean => {
  const { retryAt } = groupOf(world, vm)!;
  const volumes = Object.values(world.resources).filter(
    ({ lun, state }) => lun !== null && vm.luns.includes(lun) && state === 'Online',
  );
  return (
    retryAt !== null &&
    resourcesOf(world, vm).some(({ policies }) => {
      const gaveUpAt = retryAt - (policies?.retryPeriodMs ?? HOUR);
      return volumes.some(({ lun, since }) => {
        const late = gaveUpAt - since;
        return world.luns[lun!]!.kind === 'csv' && late >= 0 && late <= 1_000;
      });
    })
  );
};

/** Whether the LUN has space for the memory files of all its virtual machines at once. */
const isSpacious = (world: World, lun: Vm['luns'][number]): boolean => {
  const { sizeMB, usedMB } = world.luns[lun]!;
  const off = Object.values(world.vms).filter(({ luns, phase }) => luns[0] === lun && phase.kind === 'off');
  return usedMB + off.reduce((sum, { ramMB }) => sum + ramMB, 0) <= sizeMB;
};

/** Events that mean a group's node, or the node it was moving to, was lost. */
const LOST = ['groupTakenOver', 'groupStranded', 'groupFailingOver'];

type Exception = { because: string; holds: (vm: Vm, world: World, history: History) => boolean };

/** The complete list of exceptions. The first match excuses a virtual machine that is not running. */
const EXCEPTIONS: readonly Exception[] = [
  {
    because: 'no cluster starts it again: somebody has to',
    holds: (vm) => vm.group === null,
  },
  {
    because: 'an administrator wants it Offline',
    holds: (vm, _, { stopped }) => stopped.has(vm.id),
  },
  {
    because: 'an administrator took the shared volume that it lies on Offline',
    holds: ({ luns }, world, { stopped }) =>
      Object.values(world.resources).some(
        ({ lun, group }) => lun !== null && luns.includes(lun) && stopped.has(group),
      ),
  },
  {
    because: 'the pool has lost the volume that it lies on',
    holds: ({ luns }, world) => luns.some((lun) => world.luns[lun]!.inPool?.state === 'lost'),
  },
  {
    because: 'its volume is detached, and a server of the pool is evicted, or drained and still Paused',
    holds: ({ luns }, world) =>
      luns.some((lun) => {
        const { inPool, array } = world.luns[lun]!;
        return (
          inPool?.state === 'detached' &&
          world.arrays[array]!.pool!.servers.some(({ host, maintenance }) => {
            const { node } = world.hosts[host]!;
            return node === null || (maintenance === 'drain' && world.nodes[node]!.paused);
          })
        );
      }),
  },
  {
    because: 'a site failover found no node for it: somebody has to start it',
    holds: (vm, _, { past }) => past(vm.id).has('vmLeftOff'),
  },
  {
    because: 'it is paused: somebody has to resume it',
    holds: (vm) => vm.phase.kind === 'paused',
  },
  {
    because: 'persistent mode is off, and its cluster formed anew',
    holds: (vm, _, { waiting }) => waiting.has(vm.id),
  },
  {
    because: 'auto start is off, and its node was lost',
    holds: (vm, world, { past }) =>
      !groupOf(world, vm)!.autoStart && LOST.some((kind) => past(vm.id).has(kind)),
  },
  {
    because: 'its priority is No Auto Start, and its node was lost or its cluster formed anew',
    holds: (vm, world, { past }) =>
      groupOf(world, vm)!.role?.priority === 'none' && LOST.some((kind) => past(vm.id).has(kind)),
  },
  {
    because: 'it was preempted, and memory may be short on each of its possible owners',
    holds: (vm, world, { past }) =>
      past(vm.id).has('groupPreempted') &&
      eligibleHosts(world, vm).every((host) => !fitsAllGuests(world, host)),
  },
  {
    because: 'a hard rule kept it Offline, and is still in force',
    holds: (vm, world, { past }) => {
      const { role, cluster } = groupOf(world, vm)!;
      const isHard = role?.affinityRule?.hard || world.clusters[cluster]!.roleSettings?.hardAntiAffinity;
      return (past(vm.id).has('groupKeptOffline') || past(vm.id).has('groupPreempted')) && isHard === true;
    },
  },
  {
    because: 'every possible owner is Paused',
    holds: (vm, world) => eligibleHosts(world, vm).length === 0,
  },
  {
    because: 'its policies leave a resource Failed that they never try again',
    holds: (vm, world) =>
      resourcesOf(world, vm).some(({ state, policies }) => {
        const { restartAction = 2, retryPeriodMs = HOUR } = policies ?? {};
        return state === 'Failed' && (restartAction === 0 || retryPeriodMs === null);
      }),
  },
  {
    because: 'its owner is Paused, and a resource that stays where it is has failed there',
    holds: (vm, world) =>
      ownerIsPaused(world, vm) &&
      resourcesOf(world, vm).some(
        ({ state, policies }) => state === 'Failed' && policies?.restartAction === 1,
      ),
  },
  {
    because: 'its owner, or that of its volume, is Paused, and the group has failed over as often as it may',
    holds: (vm, world) =>
      neededGroups(world, vm).some(
        (it) => it.owner !== null && world.nodes[it.owner]!.paused && hasHadItsFailovers(world, it),
      ),
  },
  {
    because: 'memory was short where it was to start, and may be short on one of its possible owners',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(({ id }) => past(id).has('vmStartFailed')) &&
      eligibleHosts(world, vm).some((host) => !fitsAllGuests(world, host)),
  },
  {
    because: 'as many virtual machines ran where it was to start as a host can run',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(({ id }) => past(id).has('vmTooMany')) &&
      eligibleHosts(world, vm).some((host) => maybeTooMany(world, host)),
  },
  {
    because: 'the ISO image in its DVD drive is on one host, and it was to start on another',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(
        ({ id, dvd }) => past(id).has('vmIsoMissing') && (dvd?.host ?? null) !== null,
      ),
  },
  {
    because: 'its LUN had no space left for its memory, and may have none',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(
        ({ id, luns }) => past(id).has('vmStateNotReserved') && !isSpacious(world, luns[0]!),
      ),
  },
  {
    because: 'its try of this hour had begun when its Cluster Shared Volume came back',
    holds: (vm, world) => triedTooEarly(world, vm),
  },
  {
    because: 'a processor of another vendor, or an older one, could not restore its saved state',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(
        (one) =>
          (past(one.id).has('vmRestoreFailed') || past(one.id).has('vmStateUnfit')) &&
          eligibleHosts(world, vm).some((host) => !restoresOn(one, host)),
      ),
  },
];

/** The exceptions' texts, for the tally. */
export const EXCUSES: readonly string[] = EXCEPTIONS.map(({ because }) => because);

/** Returns a violation for each virtual machine that should run but does not, and calls `excused` for each exception. */
export const stillDown = (world: World, history: History, excused: (because: string) => void): string[] =>
  Object.values(world.vms).flatMap((vm) => {
    if (vm.phase.kind === 'running') return [];
    const exception = EXCEPTIONS.find(({ holds }) => holds(vm, world, history));
    if (exception === undefined) return [`L-01 ${vm.name} is ${vm.phase.kind}, and can run`];
    excused(exception.because);
    return [];
  });
