/**
 * Records the assumptions about each cluster, and the evidence from its files that the datacenter's design cannot
 * express.
 */
import type { AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import { offersAllOf } from '../../../../simulation/domain/hosts/processors.ts';
import { sumOf, maxOf } from '../../../../lib/format/numbers.ts';
import { isSameHost } from '../forms/merge/names.ts';
import type { Inventory, InventoryHost, InventoryMachine } from '../inventory.ts';
import { isLocalVolume, loneSwitchesOf } from './blockers.ts';
import { recordChecks } from './checks.ts';
import { cpuOf } from './cluster.ts';
import { assumeReading, showDoubts } from './doubts.ts';
import { showHaLimits } from './ha-limits.ts';
import { knownOs, groupPlatformOf } from './groups.ts';
import type { HostLinks } from './links.ts';
import type { ConversionContext } from './machines.ts';
import { validNameOf } from './notes.ts';
import { aboutOf, type DatacenterPart } from './parts.ts';
import type { ConvertedHost } from './placement.ts';
import { lacksDiskSize } from './settings.ts';
import { allowedFor } from './vms.ts';
import { guestFor } from './guests.ts';

const runningIn = ({ placed }: DatacenterPart) => placed.filter(({ machine }) => machine.state === 'running');

const assumeHosts = (
  { name: cluster, hosts, placed, group: { key } }: DatacenterPart,
  { notes }: ConversionContext,
): void => {
  const size = `host-size ${key}`;
  const isMeasured = placed.some(({ machine }) => machine.load?.processors);
  const [unsized, down] = [true, false].map((is) =>
    hosts.filter(({ source, isOn }) => isOn === is && source?.memoryMB === null),
  );
  const unlisted = unsized.filter(({ source }) => source!.isUnlisted);
  if (hosts.some(({ source }) => source === null))
    notes.assume(
      'hosts',
      {
        cluster,
        count: hosts.length,
        hasMB: hosts[0].ramMB,
        ...(isMeasured && { logicalCpus: hosts[0].cpus }),
      },
      [`hosts ${key}`, size],
    );
  if (unlisted.length > 0)
    notes.assume(
      'unlisted-hosts',
      { cluster, hosts: unlisted.map(({ name }) => name), hasMB: unlisted[0].ramMB },
      [size],
    );
  const some = hosts.some(({ source }) => source?.memoryMB) && { count: unsized.length - unlisted.length };
  if (unsized.length > unlisted.length)
    notes.assume('host-size', { cluster, hasMB: unsized[0].ramMB, ...some }, [size]);
  else if (down.length > 0)
    notes.assume('host-size', { cluster, hosts: down.map(({ name }) => name), hasMB: down[0].ramMB }, [size]);
};

/**
 * Witness, version and roles count as assumptions only if the cluster runs Hyper-V today. Otherwise they are design
 * choices.
 */
const assumeMachines = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const { name: cluster, group, placed } = part;
  const [running, isHyperV] = [runningIn(part), groupPlatformOf(group) === 'hyper-v'];
  const lacks = (field: keyof InventoryMachine, among = running) =>
    among.some(({ machine }) => machine.source[field] === null);
  const isShrunk = running.some(({ machine: { source, presentMB } }) => presentMB < (source.memoryMB ?? 0));
  const topics: [topic: AssumptionTopic, applies: boolean, question?: string][] = [
    ['placement', group.hosts.length > 0 && lacks('host'), 'placement'],
    ['power-state', lacks('power', placed), 'power'],
    ['memory', lacks('memoryMB'), 'memory'],
    ['witness', isHyperV && !group.cluster?.witness, 'witness'],
    ['version', isHyperV && knownOs(group) === undefined, 'version'],
    ['clustered', isHyperV && lacks('clustered'), 'clustered'],
    ['did-not-fit', isShrunk || placed.some(({ lacksCapacity }) => lacksCapacity)],
  ];
  for (const [topic, applies, key] of topics) if (applies) notes.assume(topic, { cluster }, key ? [key] : []);
};

const assumeLoad = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const unmeasured = runningIn(part).find(({ machine }) => machine.load?.processors === undefined);
  const count = unmeasured?.machine.load?.cpuPercent;
  if (unmeasured) notes.assume('load', { ...aboutOf(part), ...(count && { count }) }, ['load']);
  const keys = [`host-cores ${part.group.key}`, `threads ${part.group.key}`];
  if (keys.some((key) => notes.asks(key))) notes.assume('cores', aboutOf(part), keys);
};

/** Returns the memory that the hosts use, and their capacity without the largest host. */
const memoryInUse = (hosts: readonly ConvertedHost[]) => {
  const known = hosts.flatMap(({ source, isOn, isPaused }) => (isOn && !isPaused ? [source] : []));
  if (!known.every((it) => it?.memoryMB && it.memoryUsedPercent !== null)) return {};
  const sizeOf = (host: InventoryHost | null) => host!.memoryMB!;
  return {
    neededMB: Math.round(sumOf(known, (it) => (sizeOf(it) * it!.memoryUsedPercent!) / 100)),
    hasMB: sumOf(known, sizeOf) - maxOf(known, sizeOf),
  };
};

/** Records datastores that are only assumed to be shared: they have no list of hosts, and no machines on two hosts. */
const assumeShared = (part: DatacenterPart, context: ConversionContext): void => {
  const uses = runningIn(part).flatMap(({ machine, on }) =>
    machine.isClustered ? machine.source.volumes.map((name) => ({ name, on })) : [],
  );
  const unsure = [...Map.groupBy(uses, ({ name }) => name)].flatMap(([name, all]) => {
    const { kind = null, hosts = [] } = context.volumes.get(name) ?? {};
    const isKnown = hosts.length > 0 || (kind !== null && kind !== 'vmfs') || isLocalVolume(name, context);
    return isKnown || all.some(({ on }) => on !== all[0].on) ? [] : name;
  });
  if (unsure.length > 0)
    context.notes.assumeUntilConfirmed('shared', {
      cluster: part.name,
      volume: validNameOf(unsure[0]),
      count: unsure.length,
    });
};

const showPlatform = (part: DatacenterPart, context: ConversionContext): void => {
  const { notes, settings } = context;
  const { name: cluster, group, hosts, placed } = part;
  const platform = groupPlatformOf(group);
  if (platform === null || platform === 'proxmox') notes.show({ topic: 'other-platform', cluster });
  if (platform === 'proxmox') notes.show({ topic: 'proxmox', cluster });
  if (platform !== 'vmware') return;
  notes.show({ topic: 'vmware', cluster, ...memoryInUse(hosts) });
  assumeShared(part, context);
  const known = group.cluster?.haEnabled ?? null;
  if (known === null) notes.assume('ha', { cluster }, ['ha']);
  if (known ?? settings.ha !== 'no') {
    showHaLimits(part, context);
    if (group.cluster?.admissionControl !== false) return;
    notes.show({ topic: 'admission-off', cluster });
    notes.find('admission-off', cluster);
  } else {
    notes.show({ topic: 'ha-off', cluster });
    if (placed.some(({ machine }) => machine.isClustered)) notes.find('ha-off', cluster);
  }
};

const showFiles = (part: DatacenterPart, context: ConversionContext): void => {
  const [{ name: cluster, group }, { notes, volumes }] = [part, context];
  for (const placed of runningIn(part)) {
    const { machine, on } = placed;
    const [{ source, isClustered }, vms] = [machine, [machine.name]];
    const local = source.volumes.find((name) => isLocalVolume(name, context));
    if (local !== undefined && !isClustered)
      notes.show({ topic: 'local-only', cluster, volume: validNameOf(local), host: on.name, vms });
    if (source.hasLocalIso) notes.find('local-iso', machine.name);
    if (source.hasLocalIso && groupPlatformOf(group) === 'vmware')
      notes.show({ topic: 'local-iso', cluster, vms });
    for (const name of source.volumes) {
      const { kind, accessible, servedBy, resiliency } = volumes.get(name) ?? {};
      const about = { cluster, volume: validNameOf(name), vms };
      const server = servedBy && isClustered && part.hosts.find((it) => it.source?.name === servedBy);
      if (server) {
        const others = part.hosts.flatMap((it) => (it === server ? [] : it.name));
        notes.show({ topic: 'node-share', ...about, host: server.name, hosts: others });
        notes.find('node-share', `${machine.name}: ${name}`);
      }
      if (kind === 'drive' && isClustered) notes.assume('drives', about, ['drives']);
      if (resiliency?.tolerates === 0) notes.show({ topic: 'no-redundancy', ...about });
      if (accessible === false)
        notes.show({ topic: 'volume-down', ...about, hosts: allowedFor(placed, part).map((it) => it.name) });
    }
  }
};

const showLoneSwitches = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const able = part.hosts.filter(({ isOn, isPaused }) => isOn && !isPaused).map(({ source }) => source);
  for (const { machine, home } of runningIn(part))
    for (const name of home?.source && machine.isClustered
      ? loneSwitchesOf(machine.source, home.source, able)
      : [])
      notes.show({
        topic: 'lone-switch',
        cluster: part.name,
        network: validNameOf(name),
        host: home!.name,
        vms: [machine.name],
      });
};

export const showLackOfCapacity = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const { name: cluster, hosts } = part;
  const running = runningIn(part);
  const vms = running.flatMap(({ lacksCapacity, machine }) => (lacksCapacity ? machine.name : []));
  const neededMB = sumOf(running, ({ machine }) => machine.presentMB);
  if (vms.length > 0)
    notes.show({
      topic: 'no-room',
      cluster,
      vms,
      neededMB,
      hasMB: sumOf(hosts, (it) => (it.isOn ? it.ramMB : 0)),
    });
};

const showCounts = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const { name: cluster, group } = part;
  const moreHosts = (group.cluster?.hostCount ?? 0) - group.hosts.length;
  if (moreHosts > 0) notes.show({ topic: 'missing-hosts', cluster, count: moreHosts });
  const byHost = Map.groupBy(
    group.machines.filter(({ power }) => power !== 'off' && power !== 'saved'),
    ({ host }) => host,
  );
  const found = (host: string | null) => byHost.get(host)?.length ?? 0;
  const count =
    sumOf(group.hosts, (it) => Math.max(0, (it.runningMachines ?? 0) - found(it.name))) - found(null);
  if (count > 0) notes.assume('missing-machines', { cluster, count });
  const estimated = runningIn(part).flatMap(({ machine }) =>
    machine.source.isEstimated ? machine.name : [],
  );
  if (estimated.length > 0)
    notes.assumeUntilConfirmed('estimated-machines', { cluster, vms: estimated, count: estimated.length });
};

/**
 * Records mixed processors, unless VMware EVC is on. No file says which Hyper-V machines use its counterpart, processor
 * compatibility mode.
 */
const assumeProcessors = (part: DatacenterPart, { notes }: ConversionContext): void => {
  const kinds = [...new Map(part.hosts.map((it) => cpuOf(it, part)).map((it) => [it.family, it])).values()];
  const answers = kinds.flatMap((one) => kinds.map((other) => offersAllOf(one, other)));
  if (!part.isCluster || answers.every(Boolean) || part.hosts.every(({ source }) => source?.hasEvc)) return;
  const detail = `${part.name}: ${kinds.map(({ family }) => family).join(', ')}`;
  notes.assume('processors', { cluster: part.name });
  if (answers.includes(false)) notes.find('processors-differ', detail);
  if (answers.includes(null)) notes.find('processors-unknown', detail);
};

export const recordCluster = (part: DatacenterPart, context: ConversionContext): void => {
  for (const record of [
    assumeHosts,
    assumeMachines,
    assumeProcessors,
    showPlatform,
    showFiles,
    showLoneSwitches,
    showLackOfCapacity,
    showCounts,
  ])
    record(part, context);
};

/** Records weak uplinks, with one entry for all hosts on which a switch has the same number of adapters. */
export const recordUplinks = (
  part: DatacenterPart,
  links: ReadonlyMap<ConvertedHost, HostLinks>,
  { notes }: ConversionContext,
): void => {
  const all = [...links].flatMap(([host, { thin }]) =>
    host.isOn && part.isCluster ? thin.map((it) => ({ ...it, host: host.name })) : [],
  );
  for (const { name, host } of all) notes.find('one-uplink', `${name} of ${host}`);
  for (const alike of Map.groupBy(all, ({ name, count }) => `${count} ${name}`).values()) {
    const [[{ name, count, vms }], hosts] = [alike, alike.map(({ host }) => host)];
    notes.show({
      topic: 'one-uplink',
      cluster: part.name,
      hosts,
      network: validNameOf(name),
      count,
      ...(vms && { vms }),
    });
  }
};

/** Records weak storage paths, and returns the faults with which the hosts start. */
export const recordPaths = (
  part: DatacenterPart,
  links: ReadonlyMap<ConvertedHost, HostLinks>,
  { notes }: ConversionContext,
): object[] =>
  [...links].flatMap(([{ name: host, isOn, source }, { paths }]) => {
    if (!isOn || !part.isCluster) return [];
    // The review also names dead links that only block placement, or that no machine needs.
    for (const { volume, working, dead } of source?.paths ?? [])
      if (working === 0 && dead > 0) notes.find('no-link', `${host} to ${volume}`);
    for (const it of source?.switches ?? [])
      if (it.uplinks === 0) notes.find('no-link', `${it.name} of ${host}`);
    const about = { cluster: part.name, hosts: [host] };
    if (paths === null && !source?.paths.some(({ dead }) => dead > 0))
      notes.assume('paths', { cluster: part.name }, ['paths']);
    if (paths === null || paths === 'none' || (paths.dead === 0 && paths.working > 1)) return [];
    notes.show({
      topic: paths.dead > 0 ? 'dead-path' : 'one-path',
      ...about,
      count: paths.working,
      ...(paths.ofAdapters && { ofAdapters: true }),
    });
    notes.find(
      'few-paths',
      `${host}: ${paths.working} of ${paths.working + paths.dead}${paths.ofAdapters ? ' adapters' : ''} working`,
    );
    return paths.dead > 0 && paths.working === 1 ? [{ fault: 'storagePathLoss', host }] : [];
  });

/** Returns the node whose loss takes the file share witness down: it hosts the share, or the machine that serves it. */
export const witnessNodeOf = (part: DatacenterPart, { notes }: ConversionContext): string | undefined => {
  const { name: cluster, group, hosts } = part;
  const server = group.cluster?.witnessServer;
  // Only two voters are at risk: more keep their majority after losing one node and the witness.
  const voters = hosts.filter(({ isOn, source }) => isOn && source?.hasVote !== false);
  if (
    !server &&
    voters.length === 2 &&
    group.cluster?.witness === 'share' &&
    group.cluster.witnessWorks !== false
  )
    notes.assumeUntilConfirmed('witness-place', { cluster });
  if (!server) return undefined;
  const node = hosts.find(({ source }) => source && isSameHost(source.name, server));
  const guest = node
    ? undefined
    : runningIn(part).find(({ machine }) => isSameHost(machine.source.name, server));
  const host = (node ?? guest?.on)?.name;
  if (host === undefined) return undefined;
  notes.show({ topic: 'witness-inside', cluster, host, ...(guest && { vms: [guest.machine.name] }) });
  notes.find('witness-inside', `${cluster}: ${server}`);
  return host;
};

const WITNESS_FAULTS: Partial<Record<string, string>> = {
  NDM: 'witnessDiskFail',
  DO: 'witnessDiskFail',
  NFSM: 'witnessShareDown',
  NCM: 'cloudKeyChanged',
};

/** Records a failed witness, and returns the fault with which it starts. */
export const recordWitness = (
  { name: cluster, group, hosts }: DatacenterPart,
  quorumModel: string,
  { notes }: ConversionContext,
): object[] => {
  const fault = WITNESS_FAULTS[quorumModel];
  if (group.cluster?.witnessWorks !== false || fault === undefined) return [];
  const voters = hosts.filter(({ isOn, source }) => isOn && source?.hasVote !== false);
  const count = quorumModel === 'DO' ? 0 : voters.length;
  const [holder, ...others] = voters.filter(({ source }) => source?.hasVoteNow !== false);
  const isKnown = count === 2 && holder && others.length === 0 && group.cluster.dynamicQuorum !== false;
  notes.show({ topic: 'witness-failed', cluster, count, ...(isKnown && { host: holder.name }) });
  notes.find('witness-failed', cluster);
  return [{ fault, cluster }];
};

/** Where pools hold all volumes, nothing is asked or assumed about arrays. */
const recordArrays = (hasArrays: boolean, { notes, settings }: ConversionContext): void => {
  if (!hasArrays) return notes.withdraw('one-array', 'array', 'paths');
  notes.assume('array', {}, ['one-array']);
  if (settings.oneArray === 'no') notes.show({ topic: 'mirrored' });
};

/** Only for imports without clusters, because an entry that names no cluster applies to the whole datacenter. */
const recordSingleHosts = ({ group, hosts }: DatacenterPart, { notes }: ConversionContext): void => {
  const unsized = hosts.filter(({ source }) => source?.memoryMB === null);
  const some = unsized.length < hosts.length && { count: unsized.length };
  if (unsized.length > 0)
    notes.assume('host-size', { hasMB: unsized[0].ramMB, ...some }, [`host-size ${group.key}`]);
  if (group.machines.some(({ memoryMB, power }) => memoryMB === null && power !== 'off'))
    notes.assume('memory', {}, ['memory']);
  if (group.machines.some(({ power }) => power === null)) notes.assume('power-state', {}, ['power']);
  if (groupPlatformOf(group) === 'vmware') notes.show({ topic: 'vmware' });
  if (groupPlatformOf(group) === null) notes.show({ topic: 'other-platform' });
};

/** Single hosts beside clusters have their own topic, which leaves the verdicts on those clusters alone. */
const recordHostsBeside = ({ group, hosts }: DatacenterPart, { notes }: ConversionContext): void => {
  const unsized = hosts.flatMap(({ name, source }) => (source?.memoryMB ? [] : name));
  if (unsized.length > 0) notes.assume('single-host-size', { hosts: unsized }, [`host-size ${group.key}`]);
};

export const recordDatacenter = (
  parts: readonly DatacenterPart[],
  inventory: Inventory,
  context: ConversionContext,
  hasArrays: boolean,
): void => {
  const { notes, settings } = context;
  const machines = parts.flatMap(({ placed }) => placed.map(({ machine }) => machine));
  const count = notes.isAnswered('disk-size')
    ? 0
    : machines.filter(({ source }) => lacksDiskSize(source)).length;
  notes.assume('hardware', count > 0 ? { count, hasMB: settings.diskGB * 1_024 } : {});
  const guessed = machines.filter(
    ({ guest, source }) =>
      guest.startsWith('windows') &&
      !source.isEstimated &&
      !/windows/i.test(source.system ?? '') &&
      !guestFor(source.system),
  );
  notes.assume('boot-times', { count: notes.isAnswered('guest') ? 0 : guessed.length });
  if (notes.asks('processors')) notes.assume('vcpus', {}, ['processors']);
  const raw = machines.flatMap(({ source, name }) => (source.hasRawDisk ? name : []));
  if (raw.length > 0) notes.assume('raw-disks', { vms: raw });
  if (parts.every(({ isCluster }) => !isCluster)) for (const part of parts) recordSingleHosts(part, context);
  else for (const part of parts.filter(({ isCluster }) => !isCluster)) recordHostsBeside(part, context);
  notes.assume('directory', {}, ['directory']);
  notes.assume('switches', {}, ['switches']);
  recordArrays(hasArrays, context);
  for (const part of parts) assumeLoad(part, context);
  const sited = parts.flatMap(({ hosts }) => hosts.filter(({ source }) => source?.site));
  const sites = [...Map.groupBy(sited, ({ source }) => source!.site!.toUpperCase()).values()];
  if (sites.length < 2) notes.assume('site', {}, ['one-site']);
  else
    for (const [i, own] of sites.entries())
      notes.show({ topic: 'several-sites', count: i + 1, hosts: own.map(({ name }) => name) });
  if (settings.oneSite === 'no' && sites.length < 2) notes.show({ topic: 'several-sites' });
  const lacksDisks = (part: DatacenterPart) =>
    runningIn(part).some(({ machine }) => !machine.source.areDisksListed);
  if (parts.some((part) => groupPlatformOf(part.group) === 'vmware' && lacksDisks(part)))
    notes.assumeUntilConfirmed('disks');
  for (const part of parts.filter(({ isCluster }) => isCluster)) recordChecks(part, inventory, context);
  assumeReading(inventory, context);
  showDoubts(parts, inventory, context);
};
