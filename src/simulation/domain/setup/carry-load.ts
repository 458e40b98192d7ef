/** Makes assumed hardware large enough for the machines that the user has entered, so that no slowness is our own fault. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { payloadMBs, writesMBs } from '../array-replication/backlog.ts';
import { MAX_BUSY_SHARE } from '../load/profiles.ts';
import { hardwareOffersFor } from '../new-datacenter/offers.ts';
import { inUnits, MAX_USE, peakLoadOf } from '../new-datacenter/peak-load.ts';
import { VCPUS_PER_PROCESSOR } from '../new-datacenter/sizing.ts';
import { STORAGE } from '../new-datacenter/values.ts';
import type { Scenario, ScenarioArray, ScenarioHost, ScenarioVm } from '../scenario.ts';
import { DEFAULT_SITE } from '../sites/new-site.ts';
import { DEFAULT_OS } from '../versions/cluster-os.ts';
import { isAssumed } from './assumed.ts';

/** The limit of a datacenter file. */
const MAX_MBITS = 100_000;

/** Returns the running machines whose disks or replicas are on an array, or on the array of which it is the copy. */
const machinesOn = ({ name, luns }: ScenarioArray, { arrays, vms }: Scenario): ScenarioVm[] => {
  const copied = arrays.flatMap((it) => (it.replication?.to === name ? it.luns : []));
  const own = new Set([...luns, ...copied].map((lun) => lun.name));
  return vms.filter(
    (vm) => vm.state === 'running' && (own.has(vm.luns[0]) || own.has(vm.replica?.lun ?? '')),
  );
};

/** Only an array of one of our kinds is multiplied. Its speed stays assumed when the user chooses the kind. */
const carryingArray = (array: ScenarioArray, scenario: Scenario): ScenarioArray => {
  const kind = Object.values(STORAGE).find((it) => array.model.endsWith(it.array.model))?.array;
  if (!kind || !isAssumed(array, 'iops')) return array;
  const units = Math.ceil(peakLoadOf(machinesOn(array, scenario)).iops / MAX_USE / kind.iops);
  return { ...array, ...inUnits(kind, units > 1 ? units : undefined), name: array.name };
};

/** Returns the processors that each host of a cluster, or a single one, needs for its machines and replicas. */
const processorsFor = (names: readonly string[], owner: string, { vms }: Scenario): number => {
  const own = vms.filter(
    (vm) => vm.state === 'running' && (names.includes(vm.on) || vm.replica?.to === owner),
  );
  return Math.max(
    own.reduce((max, { vcpus }) => Math.max(max, vcpus), 0),
    sumOf(own, ({ vcpus }) => vcpus) / VCPUS_PER_PROCESSOR / Math.max(1, names.length - 1),
    peakLoadOf(own).processors / MAX_BUSY_SHARE / names.length,
  );
};

const carryingHosts = (scenario: Scenario): ScenarioHost[] => {
  const needs = new Map(scenario.clusters.map((it) => [it, processorsFor(it.nodes, it.name, scenario)]));
  return scenario.hosts.map((host) => {
    if (!isAssumed(host, 'logicalCpus')) return host;
    const cluster = scenario.clusters.find(({ nodes }) => nodes.includes(host.name));
    const needed = cluster ? needs.get(cluster)! : processorsFor([host.name], host.name, scenario);
    const offers = hardwareOffersFor((cluster ?? host).os ?? DEFAULT_OS).processors;
    const enough = offers.find((it) => it >= needed) ?? offers.at(-1)!;
    return needed > host.logicalCpus && enough > host.logicalCpus ? { ...host, logicalCpus: enough } : host;
  });
};

const carryingLinks = (scenario: Scenario): Scenario['siteLinks'] => {
  const copied = new Set([
    ...scenario.vms.filter(({ replica }) => replica),
    ...scenario.arrays.flatMap((it) => (it.replication ? machinesOn(it, scenario) : [])),
  ]);
  const lines = writesMBs(peakLoadOf([...copied]).iops / MAX_USE) / payloadMBs(DEFAULT_SITE.mbits);
  const mbits = Math.min(MAX_MBITS, Math.ceil(lines) * DEFAULT_SITE.mbits);
  return scenario.siteLinks?.map((it) =>
    isAssumed(it, 'mbits') && it.mbits < mbits ? { ...it, mbits } : it,
  );
};

/** Sizes the speed of arrays, the processors of hosts and the links between sites, as far as they are assumed. */
export const carryingLoad = (scenario: Scenario): Scenario => ({
  ...scenario,
  hosts: carryingHosts(scenario),
  arrays: scenario.arrays.map((array) => carryingArray(array, scenario)),
  ...(scenario.siteLinks && { siteLinks: carryingLinks(scenario) }),
});
