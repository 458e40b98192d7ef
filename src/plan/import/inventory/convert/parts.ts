/** Turns a group into one cluster of the datacenter, or into several if it has too many hosts. */
import { can, VERSIONS } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import type { InventoryGroup } from './groups.ts';
import type { ConvertedMachine, TargetPlatform } from './machines.ts';
import type { ConversionNotes } from './notes.ts';
import { assignHosts, type ConvertedHost, type PlacedMachine, type PlacementRules } from './placement.ts';
import { mayMove } from './settings.ts';

/** A cluster, or some stand-alone hosts. */
export type DatacenterPart = TargetPlatform & {
  group: InventoryGroup;
  name: string;
  hosts: ConvertedHost[];
  placed: PlacedMachine[];
};

export const aboutOf = ({ isCluster, name }: DatacenterPart): { cluster?: string } =>
  isCluster ? { cluster: name } : {};

/** Stand-alone hosts are divided, too, so that the LUNs of a part fit on one array. */
const MAX_STANDALONE_HOSTS = 250;

const dividedHosts = (
  hosts: readonly ConvertedHost[],
  { os, isCluster }: TargetPlatform,
): ConvertedHost[][] => {
  const parts = Math.ceil(hosts.length / (isCluster ? VERSIONS[os].nodes : MAX_STANDALONE_HOSTS));
  return [...Map.groupBy(hosts, (_, i) => Math.floor((i * parts) / hosts.length)).values()];
};

/**
 * Turns all hosts on if the cluster would start without quorum. Without dynamic quorum, it needs a majority of the
 * nodes.
 */
const startEnough = (
  hosts: readonly ConvertedHost[],
  { os }: TargetPlatform,
  notes: ConversionNotes,
): void => {
  const on = hosts.filter(({ isOn }) => isOn).length;
  if (on > (can(os, 'dynamicQuorum') ? 0 : hosts.length / 2)) return;
  for (const host of hosts.filter(({ isOn }) => !isOn)) {
    host.isOn = true;
    notes.find('hosts-started', host.name);
  }
};

const report = ({ machine, on, home, lacksCapacity }: PlacedMachine, notes: ConversionNotes): void => {
  const named = `${machine.name} (${formatMB(machine.presentMB)})`;
  if (home?.isOn === false) {
    if (on !== home || machine.state !== 'off')
      notes.find(
        'host-down',
        `${named}: ${on === home || lacksCapacity ? 'turned off' : `from ${home.name} to ${on.name}`}`,
      );
  } else if (lacksCapacity) notes.find('stays-off', home ? `${named} on ${home.name}` : named);
  else if (!on.isOn && machine.state !== 'off') notes.find('host-down', `${named}: turned off`);
  else if (home && on !== home) notes.find('moved', `${named}: from ${home.name} to ${on.name}`);
};

type PartsInput = {
  group: InventoryGroup;
  hosts: ConvertedHost[];
  machines: ConvertedMachine[];
  rules: PlacementRules;
  nameOf: (title: string) => string;
};

export const datacenterPartsOf = (
  { group, hosts, machines, rules, nameOf }: PartsInput,
  notes: ConversionNotes,
): DatacenterPart[] => {
  const divided = dividedHosts(hosts, rules);
  if (rules.isCluster) for (const some of divided) startEnough(some, rules, notes);
  const placed = assignHosts(hosts, machines, rules);
  for (const one of placed) report(one, notes);
  mayMove(
    notes,
    placed.some(
      ({ machine, on, home, lacksCapacity }) =>
        machine.isClustered && home?.isOn && (lacksCapacity || on !== home),
    ),
  );
  if (rules.isCluster && divided.length > 1)
    notes.find(
      'split',
      `${group.title}: ${formatQuantity(hosts.length, 'host')} in ${divided.length} clusters`,
    );
  const byHost = new Map(divided.flatMap((some, i) => some.map((host) => [host, i] as const)));
  const byPart = Map.groupBy(placed, ({ on }) => byHost.get(on));
  return divided.map((some, i) => ({
    group,
    os: rules.os,
    isCluster: rules.isCluster,
    name: nameOf(divided.length > 1 ? `${group.title}-${i + 1}` : group.title),
    hosts: some,
    placed: byPart.get(i) ?? [],
  }));
};
