/**
 * What must run some time after everything is healed, decided without the engine's rules: from how things are set up and
 * what people asked for. Whatever does not run needs one of the exceptions below, and there are no others.
 */
import type { World } from '../kernel/world.ts';

type Vm = World['vms'][string];
type Host = World['hosts'][string];

/** What the oracle knows of the run besides its end. */
export type History = {
  /** Virtual machines and groups that somebody wants stopped, by what was ordered. */
  stopped: ReadonlySet<string>;
  /** Virtual machines without persistent mode, whose cluster formed since somebody asked for them. */
  waiting: ReadonlySet<string>;
  /** What was told of a virtual machine since it last ran. */
  past: (vm: string) => ReadonlySet<string>;
};

/** In an oracle's own words: RAM, 32 MB, and 8 MB for each GB begun after the first; 2 GB are the parent's, or 1 GB with Server Core. */
const sizeOf = (ramMB: number): number => ramMB + 32 + 8 * Math.max(0, Math.ceil(ramMB / 1_024) - 1);
/** With Dynamic Memory a saved state needs as much as the machine had, and may have been restored since. */
const takes = ({ ramMB, dynamicMemory }: Vm): number => sizeOf(dynamicMemory?.maximumMB ?? ramMB);
const offers = ({ ramMB, install, coreSavesMemory }: Host): number =>
  ramMB - (coreSavesMemory && install === 'Core' ? 1_024 : 2_048);

const groupOf = (world: World, { group }: Vm) => (group === null ? null : world.groups[group]!);

const resourcesOf = (world: World, vm: Vm) =>
  (groupOf(world, vm)?.resources ?? []).map((id) => world.resources[id]!);

const HOUR = 3_600_000;

/** All that share its group: they run on one node, or not at all. */
const companions = (world: World, vm: Vm): Vm[] =>
  vm.group === null ? [vm] : Object.values(world.vms).filter(({ group }) => group === vm.group);

/** With Disk Only a node must reach the quorum disk to join, and no host reaches an array in another site (R-1140). */
export const isLockedOut = (world: World, { cluster, host }: World['nodes'][string]): boolean => {
  const { quorumModel, witness } = world.clusters[cluster]!;
  if (quorumModel !== 'DO') return false;
  const { array } = world.luns[world.resources[witness!]!.lun!]!;
  return world.arrays[array]!.site !== world.hosts[host]!.site;
};

/** Hosts on which its group may come Online: nodes that can join and are not paused, of the possible owners of all of it. */
const places = (world: World, vm: Vm): Host[] => {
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

/** Everything that could ever be on this host. */
const guestsOf = (world: World, host: Host): Vm[] =>
  Object.values(world.vms).filter((vm) =>
    vm.group === null
      ? vm.lastHost === host.id
      : world.clusters[groupOf(world, vm)!.cluster]!.nodes.includes(host.node!),
  );

/** Would all of it fit on it together? Then this machine fits whatever else happens. */
const isRoomy = (world: World, host: Host): boolean =>
  guestsOf(world, host).reduce((sum, vm) => sum + takes(vm), 0) <= offers(host);

/** A node of 2008 runs at least 128 at once, and a later one at least 384. */
const maybeTooMany = (world: World, host: Host): boolean =>
  guestsOf(world, host).length > (world.clusters[host.cluster!]!.os === '2008' ? 128 : 384);

/** Saved memory is restored by processors of its vendor alone, and what began on the newest ones in random runs only there. */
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

/** Its own group, and those of shared volumes that it lies on and that have failed. */
const neededGroups = (world: World, vm: Vm): Group[] => {
  const failed = Object.values(world.resources).filter(
    ({ lun, state }) => lun !== null && vm.luns.includes(lun) && state === 'Failed',
  );
  return [groupOf(world, vm)!, ...failed.map(({ group }) => world.groups[group]!)];
};

/** A failed try takes a second. One that ends in the second after the volume's return was its last for an hour. */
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

/** Would it hold the memory of all machines whose files lie on it, if they ran at once? */
const isSpacious = (world: World, lun: Vm['luns'][number]): boolean => {
  const { sizeMB, usedMB } = world.luns[lun]!;
  const off = Object.values(world.vms).filter(({ luns, phase }) => luns[0] === lun && phase.kind === 'off');
  return usedMB + off.reduce((sum, { ramMB }) => sum + ramMB, 0) <= sizeMB;
};

/** Its node was lost, or one that it was on its way to. */
const LOST = ['groupTakenOver', 'groupStranded', 'groupFailingOver'];

type Exception = { because: string; holds: (vm: Vm, world: World, history: History) => boolean };

/** The closed list. The first that holds excuses a virtual machine that does not run. */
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
      past(vm.id).has('groupPreempted') && places(world, vm).every((host) => !isRoomy(world, host)),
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
    holds: (vm, world) => places(world, vm).length === 0,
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
      places(world, vm).some((host) => !isRoomy(world, host)),
  },
  {
    because: 'as many virtual machines ran where it was to start as a host can run',
    holds: (vm, world, { past }) =>
      companions(world, vm).some(({ id }) => past(id).has('vmTooMany')) &&
      places(world, vm).some((host) => maybeTooMany(world, host)),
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
          places(world, vm).some((host) => !restoresOn(one, host)),
      ),
  },
];

/** The exceptions in words, for the tally. */
export const EXCUSES: readonly string[] = EXCEPTIONS.map(({ because }) => because);

/** What has to run and does not; `excused` hears of each that may be off. */
export const stillDown = (world: World, history: History, excused: (because: string) => void): string[] =>
  Object.values(world.vms).flatMap((vm) => {
    if (vm.phase.kind === 'running') return [];
    const exception = EXCEPTIONS.find(({ holds }) => holds(vm, world, history));
    if (exception === undefined) return [`L-01 ${vm.name} is ${vm.phase.kind}, and can run`];
    excused(exception.because);
    return [];
  });
