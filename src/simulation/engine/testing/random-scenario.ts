/** Generates a datacenter from a seed, varying the settings that affect behavior. */
import { withStores } from './random-disasters.ts';
import { addResiliency } from './random-resiliency.ts';
import { OS_KEYS } from '../../domain/versions/cluster-os.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { MPIO_POLICIES } from '../../domain/storage/mpio.ts';
import { datacenter, nodeName } from './datacenters.ts';
import { moveToPool } from './random-pools.ts';
import { addRoles } from './random-roles.ts';
import { diceOf, type Dice } from './dice.ts';
import { addServers, keepLocal } from './random-servers.ts';
import { bootFromPassThrough } from './random-storage.ts';
import { addEsxHosts } from './random-vmware.ts';
import { addSecondSite } from './random-sites.ts';
import { addVoteSettings } from './random-votes.ts';
import { addNewerMachines } from './random-newer-versions.ts';
import { addMoveLimits } from './random-move-limits.ts';
import { withReplicas } from './random-replicas.ts';
import { nextVersion } from '../../domain/versions/rolling-upgrade.ts';
import { VERSIONS } from '../../domain/versions/versions.ts';

const GUESTS = ['windows-2008-full', 'windows-2008-core', 'windows-2003-r2', 'sles-10'] as const;

/**
 * `small` has a few nodes with a few machines each. `full` has up to the maximum of nodes and over a hundred machines.
 * `pool` is small, on Storage Spaces Direct.
 */
export type Size = 'small' | 'full' | 'pool' | 'replica' | 'upgrade' | 'disaster';
const SIZES = { small: { nodes: 2, perNode: 1 }, full: { nodes: 13, perNode: 8 } } as const;

const cluster = (seed: string, dice: Dice, size: keyof typeof SIZES): Scenario => {
  const min = SIZES[size];
  const nodes = min.nodes + dice.below(4);
  const tight = dice.roll() < 0.3;
  return datacenter({
    nodes,
    vmsPerNode: min.perNode + dice.below(3),
    seed,
    quorumModel: dice.pick(['NM', 'NDM', 'NFSM', 'DO'] as const),
    profile: dice.pick(['reference', 'calibrated'] as const),
    jitter: dice.roll() < 0.5,
    install: dice.pick(['Full', 'Core'] as const),
    fabric: dice.pick(['iscsi-1g', 'iscsi-2x1g', 'fc-4g'] as const),
    randomizeOwners: dice.roll() < 0.5,
    hostRamMB: min.perNode * (tight ? 10_240 : 32_768),
    vm: (index) => ({
      guest: dice.pick(GUESTS),
      app: dice.pick(['none', 'sql-server', 'file-server'] as const),
      ramMB: dice.pick([512, 1_024, 2_048]),
      vcpus: 1,
      integrationServices: dice.roll() < 0.8 && (dice.roll() < 0.7 || { shutdown: false, timeSync: false }),
      offlineAction: dice.pick(['save', 'shutDown', 'turnOff', 'shutDownForced'] as const),
      autoStart: dice.roll() < 0.9,
      persistent: dice.roll() < 0.8,
      state: dice.pick(['running', 'running', 'running', 'off', 'saved'] as const),
      failoverThreshold: dice.pick([null, null, 1, 2]),
      preferredOwners: dice.roll() < 0.2 ? [nodeName(dice.below(nodes))] : [],
      possibleOwners: dice.roll() < 0.1 ? [nodeName(index % nodes)] : [],
      antiAffinity: dice.roll() < 0.2 ? ['pair'] : [],
    }),
  });
};

/** Enables failback for some virtual machines, immediately or in a window that may open during the run. */
const addFailback = (scenario: Scenario, dice: Dice): void => {
  scenario.startsAt = `2008-11-03T${dice.pick(['07:50', '08:00', '23:45'])}:00`;
  for (const vm of scenario.vms) {
    if (dice.roll() < 0.6) continue;
    const { nodes } = scenario.clusters[0]!;
    vm.autoFailback = true;
    const first = dice.pick(nodes);
    const rest = nodes.filter((node) => node !== first);
    if (nodes.includes(vm.on)) vm.preferredOwners = [first, ...rest].slice(0, 1 + dice.below(2));
    if (dice.roll() < 0.5) vm.failbackWindow = { start: dice.pick([0, 7, 8]), end: dice.pick([0, 8, 9]) };
  }
};

/** Gives some virtual machines resource policies other than the 2008 defaults. */
const addPolicies = (scenario: Scenario, dice: Dice): void => {
  for (const vm of scenario.vms) {
    if (dice.roll() < 0.5) continue;
    vm.policies = {
      restartAction: dice.pick([0, 1, 2, 2] as const),
      restartThreshold: dice.below(4),
      restartPeriodMs: dice.pick([60_000, 900_000]),
      retryPeriodMs: dice.pick([null, 900_000, 3_600_000]),
      looksAliveMs: dice.pick([1_000, 5_000, 90_000]),
      pendingTimeoutMs: dice.pick([5_000, 180_000]),
      separateMonitor: dice.roll() < 0.3,
    };
  }
};

/** Makes the last node a standalone host, with its virtual machines. */
const takeOut = (scenario: Scenario): void => {
  const { nodes } = scenario.clusters[0]!;
  const alone = nodes.pop()!;
  for (const vm of scenario.vms) {
    vm.preferredOwners = vm.on === alone ? [] : vm.preferredOwners.filter((node) => node !== alone);
    if (vm.on === alone) vm.possibleOwners = [];
  }
};

/** Moves some clustered virtual machines to a shared volume. */
const shareVolume = (scenario: Scenario, dice: Dice): void => {
  const { nodes, os } = scenario.clusters[0]!;
  const kind = os === '2008R2' ? 'csv' : 'cluster-file-system';
  scenario.arrays[0]!.luns.push({
    name: 'SHARED',
    sizeMB: Math.max(1_048_576, scenario.vms.length * 65_536),
    letter: null,
    kind,
  });
  for (const vm of scenario.vms)
    if (nodes.includes(vm.on) && dice.roll() < 0.7) vm.luns = ['SHARED', ...vm.luns.slice(1)];
};

/** Gives a virtual machine a second volume on the same array. */
const addVolume = (scenario: Scenario, vm: Scenario['vms'][number]): void => {
  const name = `${vm.luns[0]}-data`;
  scenario.arrays[0]!.luns.push({ name, sizeMB: 102_400, letter: null });
  vm.luns.push(name);
};

/** Puts two virtual machines on one LUN, and so in one group with the same settings. */
const share = ({ vms }: Scenario, dice: Dice): void => {
  const first = dice.pick(vms);
  const others = vms.filter(({ name, on }) => name !== first.name && on === first.on);
  if (others.length === 0) return;
  const { preferredOwners, antiAffinity, autoStart, persistent, failoverThreshold } = first;
  const settings = { preferredOwners, antiAffinity, autoStart, persistent, failoverThreshold };
  const second = dice.pick(others);
  Object.assign(second, settings, { luns: [first.luns[0], ...second.luns.slice(1)] });
  for (const setting of ['autoFailback', 'failbackWindow'] as const) {
    delete second[setting];
    if (first[setting] !== undefined) Object.assign(second, { [setting]: first[setting] });
  }
};

/** Adds an unused volume, which may become a witness. */
const addSpare = (scenario: Scenario, sizeMB: number): void => {
  const { luns } = scenario.arrays[0]!;
  luns.push({ name: `Spare${luns.length}`, sizeMB, letter: null });
};

/** Makes two or three virtual machines the nodes of a guest cluster. */
const clusterGuests = (scenario: Scenario, dice: Dice): void => {
  const { vms, arrays } = scenario;
  const first = dice.below(vms.length);
  const nodes = [...vms.slice(first), ...vms.slice(0, first)].slice(0, 2 + dice.below(2));
  const kind = dice.pick(['sql-server-fci', 'exchange-ccr', 'file-server'] as const);
  const shared = kind !== 'exchange-ccr';
  for (const vm of nodes) {
    vm.state = 'running';
    vm.guest = 'windows-2008-full';
  }
  if (shared) arrays[0]!.luns.push({ name: 'Guest disk', sizeMB: 102_400, letter: null });
  scenario.guestClusters = [
    {
      name: 'GUESTS',
      kind,
      quorumModel: dice.pick(shared ? (['NDM', 'NM'] as const) : (['NFSM', 'NM'] as const)),
      members: nodes.map(({ name }) => name),
      active: dice.pick(nodes).name,
      lun: shared ? 'Guest disk' : null,
      keepApart: dice.roll() < 0.5,
    },
  ];
};

/** Adds a disk that holds only the mount points of one virtual machine's volumes. */
const mountUnderRoot = (scenario: Scenario, dice: Dice): void => {
  const { luns } = scenario.arrays[0]!;
  const root = { name: 'Root', sizeMB: 1_024, letter: 'M' };
  const { luns: own, disks } = dice.pick(scenario.vms);
  if (disks?.some(({ type }) => type === 'pass-through')) return;
  for (const lun of luns) if (own.includes(lun.name) && lun.kind === undefined) lun.mountedUnder = root.name;
  luns.push(root);
};

/** Makes some disks grow fast enough to fill a LUN during the run. */
const growDisks = ({ arrays, vms }: Scenario, dice: Dice): void => {
  for (const vm of vms) {
    vm.changesMBPerHour = dice.pick([512, 20_000]);
    const type = dice.pick(['fixed', 'dynamic', 'dynamic', 'pass-through'] as const);
    if (type === 'pass-through' && (vm.luns.length < 2 || vm.luns.includes('SHARED'))) continue;
    const grow = { usedMB: 30_000, growMBPerHour: dice.pick([0, 4_000, 20_000]) };
    vm.disks = vm.luns.map((_, i) =>
      type === 'pass-through'
        ? { type: i === 0 ? 'fixed' : type }
        : type === 'fixed'
          ? { type }
          : { type, ...grow },
    );
    const lun = arrays[0]!.luns.find(({ name }) => name === vm.luns[0]);
    if (type === 'dynamic' && dice.roll() < 0.3 && lun?.kind === undefined && lun) lun.sizeMB = 84_000;
  }
};

/** Gives some virtual machines an extra disk, on any bus. */
const addDisks = ({ vms }: Scenario, dice: Dice): void => {
  for (const vm of vms) {
    if (dice.roll() < 0.7) continue;
    const disks = vm.disks ?? vm.luns.map(() => ({ type: 'fixed' as const }));
    const lun = dice.pick(vm.luns.filter((_, i) => disks[i]!.type !== 'pass-through'));
    const place = dice.pick(['SCSI 0:3', 'IDE 0:1', 'IDE 1:1']);
    const own = { name: 'Archive', sizeMB: 2_048, lun, place };
    const grow = { usedMB: 100, growMBPerHour: dice.pick([0, 4_000]) };
    vm.disks = [
      ...disks,
      dice.roll() < 0.5 ? { type: 'fixed', ...own } : { type: 'dynamic', ...own, ...grow },
    ];
  }
};

/** Draws the virtual machine settings that need an R2 cluster. */
const setR2 = ({ clusters }: Scenario, vm: Scenario['vms'][number], dice: Dice): void => {
  if (!clusters[0]!.nodes.includes(vm.on)) return;
  if (dice.roll() < 0.4) vm.checkHeartbeat = true;
  if (dice.roll() < 0.4) vm.cpuCompatibility = true;
};

/** Draws each host's MPIO policy. Least Blocks needs R2. */
const setPolicies = ({ hosts, clusters }: Scenario, dice: Dice): void => {
  const ofR2 = clusters[0]!.os === '2008R2' ? clusters[0]!.nodes : [];
  for (const host of hosts)
    host.mpio = dice.pick(
      MPIO_POLICIES.filter((policy) => policy !== 'leastBlocks' || ofR2.includes(host.name)),
    );
};

/** Enables Dynamic Memory. Some machines need more than their startup RAM, and together they may exceed a host's. */
const setMemory = ({ hosts, clusters, vms }: Scenario, dice: Dice): void => {
  const { nodes, os } = clusters[0]!;
  if (os !== '2008R2') return;
  const largestMB = Math.min(VERSIONS[os].vmMB, Math.max(...hosts.map(({ ramMB }) => ramMB)));
  for (const vm of vms)
    if (nodes.includes(vm.on) && dice.roll() < 0.7)
      vm.dynamicMemory = {
        maximumMB: dice.pick([vm.ramMB, vm.ramMB * 4, largestMB]),
        bufferPercent: dice.pick([5, 20, 100]),
        weight: dice.pick([0, 5_000, 10_000]),
        demandMB: dice.pick([null, 256, Math.round(largestMB / 3)]),
      };
};

/** Shrinks some LUNs to little more than their virtual machine's disks and startup RAM. */
const tightenLuns = ({ arrays, vms }: Scenario, dice: Dice): void => {
  for (const vm of vms) {
    const lun = arrays[0]!.luns.find(({ name }) => name === vm.luns[0])!;
    const isAlone = vms.every((other) => other === vm || !other.luns.includes(lun.name));
    if (vm.dynamicMemory && !vm.disks && isAlone && dice.roll() < 0.4)
      lun.sizeMB = vm.diskMB + vm.ramMB + dice.pick([512, 3_072]);
  }
};

/** Gives virtual machines their own switch on teamed adapters, which the cluster does not monitor. */
const addGuestNetwork = ({ networks, hosts }: Scenario): void => {
  const name = 'VMs';
  networks.push({ name, role: 0, subnet: '10.0.20.0/24', purpose: 'guest' });
  for (const { nics } of hosts)
    for (const port of ['VM 1', 'VM 2'])
      nics.push({ name: port, purpose: 'guest', network: name, team: name });
};

/** Gives one host another subnet for virtual machines, as at a second site. */
const addSite = ({ hosts }: Scenario, dice: Dice): void => {
  for (const nic of dice.pick(hosts).nics) if (nic.purpose === 'guest') nic.subnet = '10.1.20.0/24';
};

/** Gives one host newer processors. A machine started there cannot leave, unless it uses compatibility mode. */
const renewProcessors = ({ hosts }: Scenario, dice: Dice): void => {
  const host = dice.pick(hosts);
  if (host.cpu.vendor === 'Intel') host.cpu = { vendor: 'Intel', family: 'Xeon 5500' };
};

/** Sets these explicitly, because the parser gives a file without them the defaults of its version. */
const keepLaterDefaults = ({ clusters, vms }: Scenario): void => {
  clusters[0]!.crossSubnet ??= { delayMs: 1_000, threshold: 20 };
  for (const vm of vms) vm.checkHeartbeat ??= false;
};

/** Builds a datacenter on a pool, with the features that need no separate LUN, second site or standalone host. */
const onPool = (seed: string, dice: Dice): Scenario => {
  const scenario = cluster(seed, dice, 'small');
  moveToPool(scenario, dice, seed);
  for (const add of [
    addFailback,
    addPolicies,
    growDisks,
    addDisks,
    addServers,
    addGuestNetwork,
    renewProcessors,
  ])
    if (dice.roll() < 0.3) add(scenario, dice);
  if (dice.roll() < 0.4) for (const vm of scenario.vms) vm.backupAgeHours = 10;
  keepLaterDefaults(scenario);
  for (const add of [addResiliency, addVoteSettings, addRoles, addNewerMachines]) add(scenario, dice);
  addMoveLimits(scenario, diceOf(`${seed}/move limits`));
  return scenario;
};

/** Returns a datacenter whose cluster has a later version to go to. One in four has a pool. */
const upgradable = (seed: string, dice: Dice): Scenario => {
  const size = dice.below(4) === 0 ? 'pool' : 'small';
  for (let i = 0; ; i += 1) {
    const scenario = randomScenario(`${seed}/${i}`, size);
    if (nextVersion(scenario.clusters[0]!.os ?? '2008')) return { ...scenario, seed };
  }
};

export const randomScenario = (seed: string, size: Size = 'small'): Scenario => {
  const dice = diceOf(`${seed}/world`);
  if (size === 'replica') return withReplicas(seed, dice);
  if (size === 'pool') return onPool(seed, dice);
  if (size === 'disaster')
    return withStores(randomScenario(seed, dice.pick(['small', 'small', 'pool', 'replica'])), dice);
  if (size === 'upgrade') return upgradable(seed, dice);
  const scenario = cluster(seed, dice, size);
  const { hosts, clusters, vms } = scenario;
  if (hosts.length > 2 && dice.roll() < 0.2) takeOut(scenario);
  if (dice.roll() < 0.15) dice.pick(hosts).cpu = { vendor: 'AMD', family: 'Opteron 8300' };
  if (dice.roll() < 0.3)
    clusters[0]!.heartbeat = { delayMs: dice.pick([250, 2_000]), threshold: 3 + dice.below(8) };
  for (const vm of vms) if (dice.roll() < 0.15) addVolume(scenario, vm);
  if (dice.roll() < 0.4) addFailback(scenario, dice);
  if (dice.roll() < 0.4) scenario.arrays[0]!.autoFailback = false;
  if (dice.roll() < 0.1) scenario.arrays[0]!.controllers = 1;
  for (const size of [1_024, 1_024, 256]) if (dice.roll() < 0.5) addSpare(scenario, size);
  if (dice.roll() < 0.3) addPolicies(scenario, dice);
  if (dice.roll() < 0.4) clusters[0]!.os = '2008R2';
  if (dice.roll() < 0.3) share(scenario, dice);
  if (dice.roll() < 0.3) shareVolume(scenario, dice);
  if (vms.length > 1 && dice.roll() < 0.4) clusterGuests(scenario, dice);
  if (dice.roll() < 0.3) growDisks(scenario, dice);
  if (dice.roll() < 0.15) mountUnderRoot(scenario, dice);
  if (dice.roll() < 0.3) addServers(scenario, dice);
  for (const vm of vms) if (dice.roll() < 0.1) keepLocal(vm, scenario);
  if (clusters[0]!.os === '2008R2') for (const vm of vms) setR2(scenario, vm, dice);
  const parents = diceOf(`${seed}/parents`);
  for (const { luns, disks = [] } of vms)
    if (disks[0]?.type === 'dynamic' && parents.roll() < 0.3)
      Object.assign(disks[0], { type: 'differencing', parent: luns[0] });
  // These use separate generators, like the draws further down, so they shift no other draws.
  addDisks(scenario, diceOf(`${seed}/disks`));
  const ways = diceOf(`${seed}/paths`);
  if (ways.roll() < 0.5) setPolicies(scenario, ways);
  const memory = diceOf(`${seed}/memory`);
  if (memory.roll() < 0.6) setMemory(scenario, memory);
  tightenLuns(scenario, diceOf(`${seed}/memory files`));
  bootFromPassThrough(scenario, diceOf(`${seed}/pass-through`));
  if (diceOf(`${seed}/networks`).roll() < 0.3) addGuestNetwork(scenario);
  const sites = diceOf(`${seed}/sites`);
  if (sites.roll() < 0.3) addSite(scenario, sites);
  if (diceOf(`${seed}/backups`).roll() < 0.4) for (const vm of vms) vm.backupAgeHours = 10;
  const processors = diceOf(`${seed}/processors`);
  if (processors.roll() < 0.2) renewProcessors(scenario, processors);
  const vmware = diceOf(`${seed}/vmware`);
  if (vmware.roll() < 0.15) addEsxHosts(scenario, vmware);
  if (diceOf(`${seed}/host groups`).roll() < 0.3)
    scenario.hostGroups = [{ name: 'Berlin', parent: null, hosts: [], clusters: [clusters[0]!.name] }];
  const second = diceOf(`${seed}/second site`);
  if (size === 'small' && second.roll() < 0.15) addSecondSite(scenario, second);
  const version = diceOf(`${seed}/version`);
  if (version.roll() < (clusters[0]!.os === '2008R2' ? 0.5 : 0.25)) {
    clusters[0]!.os = version.pick(OS_KEYS.slice(2));
    keepLaterDefaults(scenario);
  }
  addResiliency(scenario, version);
  addVoteSettings(scenario, diceOf(`${seed}/votes`));
  addRoles(scenario, diceOf(`${seed}/roles`));
  addNewerMachines(scenario, diceOf(`${seed}/later machines`));
  addMoveLimits(scenario, diceOf(`${seed}/move limits`));
  return scenario;
};
