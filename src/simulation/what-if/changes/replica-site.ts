/** A further site or standby hosts, with as few hosts as can run the replicas of all virtual machines that have none yet. */
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import { threadsFor, TYPICAL_THREADS } from '../../domain/hosts/proposed-processors.ts';
import { vmsLackingCapacity } from '../../domain/import/evidence.ts';
import { MAX_BUSY_SHARE, PROFILES } from '../../domain/load/profiles.ts';
import { distributeWorkloads } from '../../domain/business-figures/designs.ts';
import { STORAGE } from '../../domain/new-datacenter/values.ts';
import type { Scenario, ScenarioHost, ScenarioVm } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import type { ScenarioEdit } from './edit.ts';
import {
  MAX_MEMORY_SHARE,
  plannedMB,
  TYPICAL_MEMORY_GB,
  growthScaleOf,
} from '../../domain/hosts/proposed-memory.ts';
import { hardwareOffersFor } from '../../domain/new-datacenter/offers.ts';
import { addReplicaHost, addScenarioSite, hasController } from './replicas.ts';
import { ADDED_CONTROLLERS } from '../../engine/build/servers.ts';
import { moneyOf } from '../../domain/business-figures/figures.ts';

/** A present host can get twice its memory. Disks get a tenth to spare. */
const MAX_MEMORY_FACTOR = 2;
const SPARE = 1.1;
const STEP_MB = 8 * 1_024;

type Primary = {
  vm: ScenarioVm;
  host: ScenarioHost;
  os: ClusterOs | undefined;
  ramMB: number;
  scale: number;
};

const primariesIn = ({ vms, hosts, clusters, guestClusters = [], evidence, money }: Scenario): Primary[] => {
  const [waiting, scale] = [vmsLackingCapacity(evidence), growthScaleOf(moneyOf(money))];
  const members = new Set(guestClusters.flatMap((it) => it.members));
  const byName = new Map(hosts.map((host) => [host.name, host]));
  return vms.flatMap((vm) => {
    const host = byName.get(vm.on)!;
    const { os } = clusters.find(({ nodes }) => nodes.includes(vm.on)) ?? host;
    const isUnfit = members.has(vm.name) || vm.disks?.some(({ type }) => type === 'pass-through');
    // A machine that is off needs no memory there.
    const ramMB = vm.state === 'running' || waiting.has(vm.name) ? plannedMB(vm) : 0;
    return vm.replica || isUnfit || host.esx || !can(os, 'replica') ? [] : { vm, host, os, ramMB, scale };
  });
};

const memoryOf = (some: readonly Primary[]): number =>
  sumOf(some, ({ ramMB, scale }) => ramMB && scale * vmMemoryMB(ramMB)) / MAX_MEMORY_SHARE;

const loadOf = ({ vm: { app, load, vcpus }, scale }: Primary): number =>
  scale * (load?.processors ?? (vcpus * (load?.cpuPercent ?? PROFILES[app].cpuPercent)) / 100);

const threadsPerCpu = ({ cpu }: ScenarioHost): number => 2 / (cpu.threadsPerCore ?? 2);

const cpusFor = (own: readonly Primary[], like: ScenarioHost): number => {
  const running = own.filter(({ ramMB }) => ramMB > 0);
  return Math.max(
    ...own.map(({ vm }) => vm.vcpus),
    sumOf(running, loadOf) / MAX_BUSY_SHARE,
    sumOf(running, ({ vm }) => threadsFor(vm.vcpus)) / threadsPerCpu(like),
  );
};

/** Returns the host sizes in logical processors, ascending. */
const sizesLike = (host: ScenarioHost): number[] =>
  [host.logicalCpus, ...TYPICAL_THREADS.map((threads) => threads / threadsPerCpu(host))].sort(
    (a, b) => a - b,
  );

/**
 * Divides machines among replica hosts by version and guest networks. The hosts are as large as in a new design or,
 * with `asPresent`, like the present ones.
 */
const sharesOf = (all: readonly Primary[], asPresent: boolean): { like: Primary; own: Primary[] }[] => {
  const kindOf = ({ os, host: { nics } }: Primary) =>
    JSON.stringify([
      os,
      ...new Set(nics.flatMap((it) => (it.purpose === 'guest' ? `${it.network} ${it.subnet}` : []))),
    ]);
  return [...Map.groupBy(all, kindOf).values()].flatMap((alike) => {
    const like = alike.reduce((a, b) => (b.host.logicalCpus > a.host.logicalCpus ? b : a));
    const cpus = asPresent ? like.host.logicalCpus : sizesLike(like.host).at(-1)!;
    const maxMB = Math.max(
      MAX_MEMORY_FACTOR * like.host.ramMB,
      asPresent ? 0 : 1_024 * hardwareOffersFor(like.os!).memoryGB.at(-1)!,
    );
    const count = Math.ceil(
      Math.max(cpusFor(alike, like.host) / cpus, memoryOf(alike) / (maxMB - HOST_RESERVE_MB)),
    );
    return distributeWorkloads(alike, Math.max(1, Math.min(count, alike.length))).map((own) => ({
      like,
      own,
    }));
  });
};

/** Each core needs licenses, so the host gets the fewest processors that suffice. */
const processorsFor = (own: readonly Primary[], like: ScenarioHost): number =>
  sizesLike(like).find((cpus) => cpus >= cpusFor(own, like)) ?? sizesLike(like).at(-1)!;

/** Returns one adapter for each subnet. No machine runs here until a site fails, so a second switch would gain nothing. */
const adaptersFor = ({ nics }: ScenarioHost, { networks }: Scenario): ScenarioHost['nics'] => {
  const keys = nics.map(
    ({ purpose, subnet, network }) =>
      `${purpose} ${subnet} ${networks.find(({ name }) => name === network)?.subnet}`,
  );
  return nics.filter(
    ({ purpose }, i) => (purpose === 'parent' || purpose === 'guest') && keys.indexOf(keys[i]) === i,
  );
};

const inSteps = (mb: number): number => Math.ceil(mb / STEP_MB) * STEP_MB;

/** Returns an import's space in use plus a quarter, like the new hosts with which this is compared. */
const importedMB = (own: readonly ScenarioVm[]): number => {
  const usedMB = ({ disks, diskMB }: ScenarioVm) =>
    disks?.length && disks.every((it) => it.type === 'dynamic')
      ? sumOf(disks, (it) => it.usedMB ?? diskMB)
      : diskMB;
  return 1_024 * Math.ceil((1.25 * sumOf(own, (vm) => Math.max(1_024, usedMB(vm)) + plannedMB(vm))) / 1_024);
};

const designedMB = (own: readonly ScenarioVm[]): number =>
  inSteps(SPARE * sumOf(own, (vm) => vm.diskMB + vm.ramMB));

const memoryFor = (own: readonly Primary[]): number => {
  const neededMB = memoryOf(own) + HOST_RESERVE_MB;
  return TYPICAL_MEMORY_GB.map((gb) => 1_024 * gb).find((mb) => mb >= neededMB) ?? inSteps(neededMB);
};

const disksIn = ({ assumptions }: Scenario) => ({
  array: STORAGE.flashFibreChannel.array,
  spaceOf: assumptions ? importedMB : designedMB,
});

/**
 * Gives an existing single host replicas, with the memory and the disks for them. It takes the `wanted` machines in
 * their order, as far as its processors carry them. Returns those machines.
 */
export const replicateToHost = (scenario: Scenario, host: ScenarioHost, wanted: readonly string[]) => {
  const own = scenario.vms
    .filter(({ on, replica }) => on === host.name || replica?.to === host.name)
    .map((vm) => ({ vm, host, os: host.os, ramMB: vm.state === 'running' ? plannedMB(vm) : 0, scale: 1 }));
  const others = primariesIn(scenario).filter((it) => it.host !== host && it.os === host.os);
  const byName = new Map(others.map((it) => [it.vm.name, it]));
  const maxMB = Math.max(host.ramMB, 1_024 * hardwareOffersFor(host.os!).memoryGB.at(-1)!);
  const taken: Primary[] = [];
  for (const next of wanted.flatMap((name) => byName.get(name) ?? [])) {
    const all = [...own, ...taken, next];
    if (cpusFor(all, host) <= host.logicalCpus && memoryFor(all) <= maxMB) taken.push(next);
  }
  const vms = taken.map(({ vm }) => vm);
  if (vms.length === 0) return null;
  const memoryMB = Math.max(0, memoryFor([...own, ...taken]) - host.ramMB);
  const { replicaServer } = host;
  const present = own.find(({ vm }) => vm.replica?.to === host.name)?.vm.replica;
  host.ramMB += memoryMB;
  addReplicaHost(scenario, host, vms, disksIn(scenario));
  // The present replicas stay on their volume, and the new ones follow their schedule.
  if (replicaServer) host.replicaServer = { ...host.replicaServer!, ...replicaServer };
  if (present)
    for (const { replica } of vms)
      Object.assign(replica!, {
        frequencySeconds: present.frequencySeconds,
        recoveryPoints: present.recoveryPoints,
      });
  return vms;
};

/** The hosts of a `standbyHost` stand beside the present ones. */
export const replicaSite: ScenarioEdit<Scenario> = (scenario, _, { original, kind }) => {
  const all = primariesIn(scenario);
  if (all.length === 0)
    return 'No virtual machine can get a replica. Hyper-V Replica needs Windows Server 2012 R2 or later.';
  const site =
    kind === 'standbyHost'
      ? all[0].host.site
      : addScenarioSite(
          scenario,
          all.map(({ host }) => host),
          {
            site: 'Replica site',
            directory: hasController(
              all.map(({ vm }) => vm),
              scenario,
            )
              ? null
              : ADDED_CONTROLLERS.replicaSite,
          },
        );
  const shares = sharesOf(all, Boolean(scenario.customers) || original.hosts.length > scenario.hosts.length);
  for (const { like, own } of shares) {
    // A load that follows the customers can outgrow what the file says.
    const logicalCpus = scenario.customers ? like.host.logicalCpus : processorsFor(own, like.host);
    // A node that has just left its cluster moves here, so that none is bought while another is retired.
    const spare = original.hosts.find(
      (it) =>
        it.logicalCpus >= logicalCpus &&
        it.power === 'on' &&
        !scenario.hosts.some(({ name }) => name === it.name),
    );
    const { model, install, cpu } = spare ?? like.host;
    const name =
      spare?.name ?? freeName(kind === 'standbyHost' ? 'HVSTANDBY01' : 'HVREPLICA01', scenario.hosts);
    const host: ScenarioHost = {
      name,
      site,
      model,
      install,
      logicalCpus: spare?.logicalCpus ?? logicalCpus,
      cpu,
      os: like.os,
      edition: 'Datacenter',
      ramMB: spare && spare.ramMB >= memoryOf(own) + HOST_RESERVE_MB ? spare.ramMB : memoryFor(own),
      fabric: STORAGE.sas.fabric,
      nics: adaptersFor(like.host, scenario),
      power: 'on',
    };
    scenario.hosts.push(host);
    addReplicaHost(
      scenario,
      host,
      own.map(({ vm }) => vm),
      disksIn(scenario),
    );
  }
};
