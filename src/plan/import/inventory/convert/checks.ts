/**
 * Records which topics a cluster's verdict can check from its files, the utilization of its hosts, and their product
 * versions.
 */
import { CHECKS, type Check } from '../../../../simulation/domain/import/evidence.ts';
import { endsBefore2028, supportFor } from '../../../../simulation/domain/versions/support.ts';
import { RVTOOLS_SHEETS } from '../forms/columns.ts';
import type { Inventory, Platform } from '../inventory.ts';
import { groupPlatformOf } from './groups.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';
import { DECIDING_FACTS, type DecidingFact, type ClusterInventory } from './deciding-facts.ts';

type CheckedPlatform = Exclude<Platform, 'proxmox'> | 'other';

/** Topics that are never checked, whatever the files contain. For other platforms, only sizes and load are read. */
const NEVER_CHECKED: Record<CheckedPlatform, readonly string[]> = {
  vmware: Object.values(RVTOOLS_SHEETS).flatMap(({ unchecked }) => Object.keys(unchecked)),
  'hyper-v': ['devices', 'vlans', 'space'],
  other: ['ha', 'priorities', 'storage', 'paths', 'switches', 'rules'],
};

/** Live Optics has sheets on these topics, but the import does not read them. */
const UNREAD_OF_LIVE_OPTICS: readonly Check[] = ['storage', 'disks', 'switches'];

/** The topics that lack a fact for which the review offers an unread column. */
const offeredIn = ({ files }: Inventory): Check[] => {
  const topics = {
    memory: 'memory',
    memoryUsed: 'memory-use',
    processors: 'processors',
    cores: 'processors',
    cpuUsed: 'processor-use',
  } as const;
  const tables = files.flatMap((it) => it.tables);
  return Object.entries(topics).flatMap(([key, topic]) =>
    tables.some(({ fields }) => key in fields && fields[key].offered.length > 0) ? topic : [],
  );
};

const filesOf = (
  { group: { cluster }, hosts, placed }: DatacenterPart,
  { networks }: Inventory,
  { volumes }: ConversionContext,
): ClusterInventory => {
  const machines = placed.flatMap(({ machine }) => (machine.state === 'running' ? machine.source : []));
  const used = new Set(machines.flatMap((it) => it.volumes));
  return {
    cluster,
    hosts: hosts.flatMap(({ isOn, source }) => (isOn ? [source] : [])),
    machines,
    volumes: Array.from(used, (name) => volumes.get(name) ?? {}),
    hasNetworks: networks.some((it) => it.cluster === cluster?.name && it.up !== null),
  };
};

/**
 * Returns the missing facts for each topic that applies to the cluster. The topic's own name stands for all of its
 * facts.
 */
const lackingIn = (files: ClusterInventory, platform: CheckedPlatform) =>
  new Map(
    (Object.entries(DECIDING_FACTS) as [Check, Record<string, DecidingFact>][]).flatMap(([topic, all]) => {
      const facts = Object.values(all).filter(
        ({ on = [platform], isKnown }) => on.includes(platform) && isKnown(files) !== null,
      );
      if (facts.length === 0 || NEVER_CHECKED[platform].includes(topic)) return [];
      const lacking = facts.flatMap((it) => (it.isKnown(files) ? [] : (it.lacking ?? topic)));
      return [[topic, lacking.includes(topic) ? [topic] : lacking] as const];
    }),
  );

const showChecks = (part: DatacenterPart, inventory: Inventory, context: ConversionContext): void => {
  const [files, named] = [filesOf(part, inventory, context), groupPlatformOf(part.group)];
  const platform = named === 'vmware' || named === 'hyper-v' ? named : 'other';
  const byTopic = lackingIn(files, platform);
  const lacking = [...byTopic.values()].flat();
  const unread = [
    ...(files.machines.some(({ isOfLiveOptics }) => isOfLiveOptics) ? UNREAD_OF_LIVE_OPTICS : []),
    ...offeredIn(inventory),
  ];
  // A file server is reached over a network, which no list of storage paths includes.
  const isOnShares =
    !byTopic.has('paths') && files.volumes.some(({ kind }) => kind === 'nfs' || kind === 'smb');
  const unchecked = [...NEVER_CHECKED[platform], ...(isOnShares ? ['paths'] : [])];
  context.notes.show({
    topic: 'checked',
    cluster: part.name,
    checked: CHECKS.filter((it) => byTopic.get(it)?.length === 0),
    notInFiles: lacking.filter((it) => !unread.includes(it)),
    notChecked: CHECKS.filter(
      (it) => unchecked.includes(it) || (lacking.includes(it) && unread.includes(it)),
    ),
  });
};

const showUse = ({ name: cluster, hosts }: DatacenterPart, { notes }: ConversionContext): void => {
  const hasCores = hosts.every(({ source, isOn }) => !isOn || !source?.logicalProcessors || source.cores);
  for (const { name: host, source, isOn } of hosts) {
    const { memoryMB, memoryUsedPercent = null, cpuUsedPercent = null, coreMHz } = source ?? {};
    if (!isOn || (memoryUsedPercent === null && cpuUsedPercent === null)) continue;
    const cores = hasCores ? source?.cores : source?.logicalProcessors;
    notes.show({
      topic: 'host-use',
      cluster,
      host,
      ...(memoryMB && { hasMB: memoryMB }),
      ...(memoryMB &&
        memoryUsedPercent !== null && { neededMB: Math.round((memoryMB * memoryUsedPercent) / 100) }),
      ...(cpuUsedPercent !== null && { cpuPercent: Math.round(cpuUsedPercent) }),
      ...(cores && { cores }),
      ...(coreMHz && { coreMHz }),
    });
  }
};

const showProducts = ({ name: cluster, hosts }: DatacenterPart, { notes }: ConversionContext): void => {
  const ending: string[] = [];
  for (const [product, own] of Map.groupBy(hosts, ({ source }) => source?.product)) {
    if (!product) continue;
    notes.show({ topic: 'product', cluster, product, hosts: own.map(({ name }) => name) });
    if (endsBefore2028(product)) ending.push(supportFor(product).text);
  }
  if (ending.length > 0) notes.find('support', `${cluster}: ${ending.join(' ')}`);
};

export const recordChecks = (
  part: DatacenterPart,
  inventory: Inventory,
  context: ConversionContext,
): void => {
  showChecks(part, inventory, context);
  showUse(part, context);
  showProducts(part, context);
};
