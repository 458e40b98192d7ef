/** Joins an option with the machines, services, targets and figures of today's setup. */
import { HOST_RESERVE_MB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import type { NotApplicable } from '../../domain/replay/comparison.ts';
import type { Scenario, ScenarioHost, ScenarioServer, ScenarioVm } from '../../domain/scenario.ts';
import { same } from '../../../lib/same.ts';
import { layDisks } from '../../domain/machines/virtual-disks.ts';
import { isAssumed } from '../../domain/setup/assumed.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import { newestVersionOf } from '../../domain/versions/versions.ts';
import { memoryFileAtStartMB } from '../../domain/machines/start-space.ts';
import { allocatedMB } from '../../domain/storage/array-capacity.ts';
import { usablePoolMB } from '../../domain/pools/layouts.ts';
import { vmsLackingCapacity, type ImportEvidence } from '../../domain/import/evidence.ts';
import { followNames } from '../../scenario/references.ts';
import { ownPartOf } from '../../domain/targets/options.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';
import { businessFor } from '../../domain/setup/business-for.ts';
import { storedTargets } from '../../domain/targets/stored-targets.ts';
import { hasRealNames } from '../../domain/import/real-names.ts';
import { isOnVmware, withoutMachines, vCentersIn } from './platform.ts';
import { OF_MACHINE } from '../../domain/targets/company-change.ts';
import { storeKindOf, isStoreOf } from '../../domain/backup/store-kinds.ts';
import { CLOUD_STORE } from '../../domain/backup/stores.ts';

/** On other volumes, the disks have only their type and size. */
const disksOn = (luns: readonly string[], vm: ScenarioVm): Pick<ScenarioVm, 'diskMB' | 'disks'> => {
  if (same(luns, vm.luns)) return { diskMB: vm.diskMB, disks: vm.disks };
  const laid = layDisks(vm, () => vm.diskMB);
  return {
    diskMB: laid[0].sizeMB,
    disks: laid.map(({ type, usedMB, sizeMB }, i) => ({
      ...(type === 'dynamic' ? { type, usedMB } : { type: 'fixed' }),
      ...(i > 0 && { sizeMB }),
    })),
  };
};

const asToday = (own: ScenarioVm, vm: ScenarioVm, waiting: ReadonlySet<string>): ScenarioVm => {
  const hasOwnDisks =
    !same(own.luns, vm.luns) &&
    (own.luns.length > 1 || vm.disks?.some(({ type }) => type === 'pass-through'));
  return {
    ...own,
    ...Object.fromEntries(OF_MACHINE.map((key) => [key, vm[key]])),
    ...(!hasOwnDisks && disksOn(own.luns, vm)),
    // A machine for which today's hosts have no room runs if the option has made room.
    state: waiting.has(vm.name) ? own.state : vm.state,
  };
};

const memoryOf = ({ state, ramMB }: ScenarioVm): number => (state === 'running' ? vmMemoryMB(ramMB) : 0);

/** Keeps count of the free memory of each host. */
const createRoom = ({ hosts, vms }: Scenario) => {
  const free = new Map(hosts.map(({ name, ramMB }) => [name, ramMB - HOST_RESERVE_MB]));
  const take = (vm: ScenarioVm, sign = 1) => free.set(vm.on, free.get(vm.on)! - sign * memoryOf(vm));
  for (const vm of vms) take(vm);
  const emptiest = (among: readonly ScenarioHost[]) =>
    among
      .filter(({ power, paused }) => power === 'on' && !paused)
      .sort((a, b) => free.get(b.name)! - free.get(a.name)!)
      .at(0);
  return { free, take, emptiest };
};

const peersOf = ({ hosts, clusters }: Scenario, host: string): ScenarioHost[] => {
  const nodes = clusters.find((it) => it.nodes.includes(host))?.nodes ?? [host];
  return hosts.filter(({ name }) => nodes.includes(name));
};

/** A new machine is set up like a neighbor, and shares its volume unless only one host can have that at a time. */
const addMachine = (setup: Scenario, vm: ScenarioVm, room: ReturnType<typeof createRoom>): void => {
  const hosts = [...new Set(setup.vms.map(({ on }) => on))].flatMap((host) => peersOf(setup, host));
  const host = room.emptiest(hosts) ?? hosts[0];
  const peers = peersOf(setup, host.name).map(({ name }) => name);
  const neighbors = setup.vms.filter(({ on }) => peers.includes(on));
  const like = neighbors.find(({ highlyAvailable }) => highlyAvailable !== false) ?? neighbors[0];
  const { luns } = setup.arrays.find((array) => array.luns.some(({ name }) => name === like.luns[0]))!;
  let lun = luns.find(({ name }) => name === like.luns[0])!;
  if (peers.length > 1 && (lun.kind ?? 'plain') === 'plain') {
    lun = {
      ...lun,
      name: freeName(
        vm.name,
        setup.arrays.flatMap((it) => it.luns),
      ),
      sizeMB: 1_024,
      letter: null,
    };
    luns.push(lun);
  }
  const { highlyAvailable, startsWithHost, startsIfRunning, checkHeartbeat, cpuCompatibility } = like;
  const added: ScenarioVm = {
    ...vm,
    ...disksOn([lun.name], vm),
    highlyAvailable,
    startsWithHost,
    startsIfRunning,
    checkHeartbeat,
    cpuCompatibility,
    on: host.name,
    luns: [lun.name],
    preferredOwners: [],
    possibleOwners: [],
    antiAffinity: peers.length > 1 ? vm.antiAffinity : [],
    replica: undefined,
    adapters: undefined,
    dvd: undefined,
    configurationResource: undefined,
  };
  setup.vms.push(added);
  room.take(added);
};

/** Machines that have outgrown their host move to the emptiest node of its cluster. */
const relieveHosts = (setup: Scenario, { free, take, emptiest }: ReturnType<typeof createRoom>): void => {
  for (const vm of setup.vms.filter((it) => it.highlyAvailable !== false && it.possibleOwners.length === 0)) {
    const to = free.get(vm.on)! < 0 && emptiest(peersOf(setup, vm.on));
    if (!to || free.get(to.name)! < memoryOf(vm)) continue;
    take(vm, -1);
    take(Object.assign(vm, { on: to.name }));
  }
};

/** Enlarges the volumes that have become too small, and with them their array or pool. The bill then has the drives. */
const growVolumes = ({ vms, arrays, clusters, hosts }: Scenario): void => {
  const sizes = new Map(arrays.flatMap(({ luns }) => luns).map(({ name, sizeMB }) => [name, sizeMB]));
  const [needs, os] = [new Map<string, number>(), newestVersionOf([...clusters, ...hosts])];
  const take = (lun: string, megabytes: number) => needs.set(lun, (needs.get(lun) ?? 0) + megabytes);
  for (const vm of vms) {
    for (const { lun, usedMB } of layDisks(vm, (it) => sizes.get(it)!)) {
      take(lun, usedMB);
      if (vm.replica?.lun) take(vm.replica.lun, usedMB);
    }
    take(vm.luns[0], memoryFileAtStartMB(vm, os));
  }
  for (const array of arrays) {
    const short = array.luns.filter(({ name, sizeMB }) => (needs.get(name) ?? 0) > sizeMB);
    if (short.length === 0) continue;
    for (const lun of short) lun.sizeMB = 1_024 * Math.ceil((1.1 * needs.get(lun.name)!) / 1_024);
    const [{ pool }, neededMB] = [array, allocatedMB(array.luns)];
    const nodes = clusters.find(({ name }) => name === pool?.cluster)?.nodes.length ?? 0;
    if (pool) while (usablePoolMB(array.luns[0].inPool!.resiliency, nodes, pool) < neededMB) pool.drives += 1;
    else array.capacityMB &&= Math.max(array.capacityMB, neededMB);
  }
};

const namesOf = (rows: readonly { name: string }[] = []) => new Set(rows.map(({ name }) => name));

const placeMachines = (setup: Scenario, today: Scenario): void => {
  const [present, waiting] = [
    new Map(today.vms.map((vm) => [vm.name, vm])),
    vmsLackingCapacity(today.evidence),
  ];
  const [stored, guestClusters] = [
    new Map(setup.vms.map((vm) => [vm.name, vm])),
    namesOf(today.guestClusters),
  ];
  // If all machines are new, they still need a neighbor to be set up like.
  setup.vms = setup.vms.map((own) =>
    present.has(own.name) ? asToday(own, present.get(own.name)!, waiting) : { ...own, state: 'off' },
  );
  const room = createRoom(setup);
  for (const vm of today.vms) if (!stored.has(vm.name)) addMachine(setup, structuredClone(vm), room);
  const placed = new Map(setup.vms.map((vm) => [vm.name, vm]));
  setup.vms = today.vms.map(({ name }) => placed.get(name)!);
  setup.guestClusters = setup.guestClusters?.filter(({ name }) => guestClusters.has(name));
  followNames(
    setup,
    'vm',
    new Map([...stored.keys()].flatMap((name) => (present.has(name) ? [] : [[name, null]]))),
  );
  relieveHosts(setup, room);
  growVolumes(setup);
};

/** The option decides where equipment stands, and whether it has a spare. */
const equipmentIn = ({ equipment = [], sites }: Scenario, today: Scenario): Scenario['equipment'] =>
  today.equipment?.map(
    (it) =>
      equipment.find(({ name }) => name === it.name) ?? {
        ...it,
        site: namesOf(sites).has(it.site!) ? it.site : undefined,
      },
  );

/** A new cloud backup uses the same line as that of a suggestion, unless its rate is entered. */
const storesIn = ({ backupStores }: Scenario, today: Scenario): Scenario['backupStores'] =>
  backupStores?.map((it) =>
    storeKindOf(it) === 'cloud' && !isStoreOf(today, it)
      ? { ...it, restoreMBs: it.restoreMBs ?? CLOUD_STORE.restoreMBs }
      : it,
  );

/** No option changes these, so a later answer counts in all of them. */
const isOfCompany = ({ topic }: ImportEvidence): boolean => topic === 'mirrored' || topic === 'several-sites';

const evidenceIn = ({ evidence }: Scenario, today: Scenario): Scenario['evidence'] =>
  evidence && [...evidence.filter((it) => !isOfCompany(it)), ...(today.evidence ?? []).filter(isOfCompany)];

/** An option must not buy the domain controller that was only assumed, once machines have taken its place. */
const isDisproved = (
  server: ScenarioServer,
  { assumptions = [] }: Scenario,
  { servers = [] }: Scenario,
): boolean =>
  (isAssumed(server, 'name') ||
    (server.name === 'DC1' && assumptions.some(({ topic }) => topic === 'directory'))) &&
  servers.length > 0 &&
  servers.every(({ vm }) => vm !== null);

/** An option that is older than today's sites stands in the first of them. */
const withSite = (own: Scenario, { sites }: Scenario): Scenario => {
  if (own.sites?.length || !sites?.length) return own;
  const [{ name: site }] = sites;
  const placed = <Row>(rows: readonly Row[]) => rows.map((it) => ({ ...it, site }));
  return {
    ...own,
    sites: [{ ...sites[0] }],
    hosts: placed(own.hosts),
    arrays: placed(own.arrays),
    servers: own.servers?.map((it) => (it.vm === null ? { ...it, site } : it)),
    equipment: own.equipment?.map((it) => (it.outside ? it : { ...it, site })),
    backupStores: own.backupStores?.map(({ outside, ...it }) =>
      outside === false ? { ...it, site } : { ...it, outside },
    ),
  };
};

/** Returns the whole setup of an option. It has no options of its own. */
export const setupOfOption = (whole: Scenario, option: Scenario): Scenario | NotApplicable => {
  const today = isOnVmware(option) ? whole : withoutMachines(whole, vCentersIn(whole));
  const own = withSite(structuredClone(ownPartOf(option)), today);
  if (own.vms.length === 0)
    return { reason: 'The option has no virtual machine to place the others beside.' };
  placeMachines(own, today);
  const [guestClusters, stores] = [namesOf(own.guestClusters), namesOf(own.backupStores)];
  const hardware = {
    ...own,
    guestClusters: [
      ...(own.guestClusters ?? []),
      ...(today.guestClusters ?? []).filter(({ name, lun }) => !lun && !guestClusters.has(name)),
    ],
    servers: [
      ...(own.servers ?? []).filter((it) => it.vm === null && !isDisproved(it, own, today)),
      ...(today.servers ?? []).filter(({ vm }) => vm !== null),
    ],
    equipment: equipmentIn(own, today),
    evidence: evidenceIn(own, today),
    backupStores: storesIn(own, today),
  };
  const {
    name,
    description,
    seed,
    startsAt,
    timing,
    customers,
    runbook,
    placement,
    namesInFiles,
    newestLicenses,
  } = today;
  const read = parseScenario(
    toFile({
      ...hardware,
      ...businessFor(hardware, today),
      ...storedTargets(today),
      name,
      description,
      seed,
      startsAt,
      timing,
      customers,
      runbook,
      placement,
      newestLicenses,
      tests: today.tests?.filter(({ store }) => !store || stores.has(store)),
      ...(own.assumptions && { namesInFiles }),
      ...(hasRealNames(today) && { realNames: true }),
    }),
  );
  return read.ok
    ? read.scenario
    : { reason: `Today’s machines do not fit this option. ${read.problems[0].reason}` };
};
