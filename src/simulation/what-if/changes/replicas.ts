/** Builds a further site, and the replicas on a host. Both the fix "replica site" and the new designs of Options use this. */
import { FREQUENCIES, DEFAULT_REPLICA } from '../../domain/replica/replica.ts';
import type {
  Scenario,
  ScenarioArray,
  ScenarioHost,
  ScenarioLun,
  ScenarioVm,
} from '../../domain/scenario.ts';
import { DEFAULT_SITE } from '../../domain/sites/new-site.ts';
import { allocatedMB } from '../../domain/storage/array-capacity.ts';
import { LOCAL_DISKS } from '../../domain/storage/local-disks.ts';
import { inVolumes, LUN_SIZES } from '../../domain/storage/volume-limits.ts';
import { ELSEWHERE } from '../../engine/build/servers.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { freeName } from '../../domain/setup/free-name.ts';

/**
 * Returns a site for the copies of the hosts `from`, with links to their sites and, if one is named, a domain controller. That is the present
 * site with the fastest link, or else a new one. A datacenter without sites becomes the first site.
 */
export const addScenarioSite = (
  scenario: Scenario,
  from: readonly ScenarioHost[],
  names: { first?: string | undefined; site: string; directory: string | null },
): string => {
  const [{ mbits, km }, firstSite] = [DEFAULT_SITE, names.first ?? DEFAULT_SITE.firstSite];
  const outside = (scenario.servers ??= [{ ...ELSEWHERE }]).filter(({ vm }) => vm === null);
  if (!scenario.sites?.length) {
    scenario.sites = [{ name: firstSite, fileServers: [] }];
    for (const it of [...scenario.hosts, ...scenario.arrays, ...outside]) it.site = firstSite;
    for (const store of scenario.backupStores ?? [])
      if (store.outside === false) Object.assign(store, { site: firstSite, outside: undefined });
  }
  const [links, homes] = [(scenario.siteLinks ??= []), new Set(from.map((host) => host.site!))];
  const linkOf = (...ends: string[]) => links.find(({ between }) => ends.every((it) => between.includes(it)));
  const speedOf = ({ name }: { name: string }) =>
    Math.min(...Array.from(homes, (home) => linkOf(home, name)?.mbits ?? 0));
  const present = scenario.sites
    .filter(({ name }) => !homes.has(name))
    .sort((a, b) => speedOf(b) - speedOf(a))
    .at(0);
  const site = present?.name ?? freeName(names.site, scenario.sites);
  if (!present) scenario.sites.push({ name: site, fileServers: [] });
  // The rate of disk changes peaks well above its average, so the link needs headroom.
  const peakMbits = (3 * 8 * sumOf(scenario.vms, ({ changesMBPerHour = 0 }) => changesMBPerHour)) / 3_600;
  for (const other of [...homes].filter((home) => !linkOf(home, site)))
    links.push({
      name: freeName('WAN', links),
      between: [other, site],
      mbits: peakMbits > mbits ? 10 * mbits : mbits,
      km,
    });
  // A domain controller without a site survives the loss of any site.
  if (names.directory !== null && outside.every((it) => it.site !== undefined && it.site !== site)) {
    const name = freeName(names.directory, [...scenario.hosts, ...scenario.servers]);
    scenario.servers.push({ name, roles: ['directory', 'dns'], site, vm: null, reachableAtMs: 0 });
  }
  return site;
};

/** A site that gets the replica of a domain controller needs none of its own. */
export const hasController = (vms: readonly ScenarioVm[], { servers = [] }: Scenario): boolean =>
  vms.some(
    ({ name, app, state }) =>
      state === 'running' &&
      (app === 'domain-controller' ||
        servers.some(({ vm, roles }) => vm === name && roles.includes('directory'))),
  );

/** The primary side accepts replicas too, because failback needs that (R-1800). */
const prepareSenders = ({ clusters, hosts }: Scenario, vms: readonly ScenarioVm[]): void => {
  for (const name of new Set(vms.map(({ on }) => on))) {
    const cluster = clusters.find(({ nodes }) => nodes.includes(name));
    (cluster ?? hosts.find((it) => it.name === name)!).replicaServer ??= { authentication: 'kerberos' };
    const brokers = clusters.map(({ replicaBroker = '' }) => ({ name: replicaBroker }));
    if (cluster) cluster.replicaBroker ??= freeName('HVBROKER01', brokers);
  }
};

type ReplicaDisks = {
  array: Pick<ScenarioArray, 'disks' | 'writeMBs' | 'readMBs' | 'iops'>;
  spaceOf: (vms: readonly ScenarioVm[]) => number;
};

/** Gives a host local disks, in as many volumes as the machines need, and replicates the machines to it. */
export const addReplicaHost = (
  scenario: Scenario,
  host: ScenarioHost,
  vms: readonly ScenarioVm[],
  { array, spaceOf }: ReplicaDisks,
): void => {
  const luns: ScenarioLun[] = [];
  for (const own of inVolumes(vms, spaceOf)) {
    const lun = freeName('Replicas1', [...luns, ...scenario.arrays.flatMap((it) => it.luns)]);
    luns.push({ name: lun, sizeMB: Math.min(LUN_SIZES.max, spaceOf(own)), letter: null });
    for (const vm of own)
      vm.replica = {
        ...DEFAULT_REPLICA,
        // The shortest interval costs the same, and a longer one would let a costlier design win on a strict RPO.
        frequencySeconds: FREQUENCIES[0],
        to: host.name,
        lun,
        connected: true,
        excludedDisks: [],
        state: 'Replicating',
        lastCopyAgeMinutes: 0,
      };
  }
  scenario.arrays.push({
    ...array,
    name: freeName(`${host.name}-DISKS`, scenario.arrays),
    model: LOCAL_DISKS,
    site: host.site,
    raid: 'RAID-10',
    luns,
    capacityMB: allocatedMB(luns),
  });
  host.replicaServer = { lun: luns[0].name, authentication: 'kerberos' };
  prepareSenders(scenario, vms);
};
