/** The datacenter file of the clusters and stand-alone hosts of an import, with what is assumed of each. */
import type { AssumptionTopic } from '../../../domain/assumptions.ts';
import { FreeNames } from '../../../domain/text/free-names.ts';
import { STORAGE } from '../../../domain/new-datacenter/values.ts';
import { witnessKind } from '../../../domain/clusters/quorum.ts';
import { newestOf, VERSIONS } from '../../../domain/versions.ts';
import { LIMITS } from '../../../scenario/limits.ts';
import type { Inventory, InventoryMachine } from '../inventory.ts';
import { clusterOf, hostIn, quorumModelOf } from './cluster.ts';
import { knownOs } from './groups.ts';
import type { Context } from './machines.ts';
import { Networks } from './networks.ts';
import type { Part } from './parts.ts';
import { isRunning } from './placement.ts';
import { isDirectory } from './settings.ts';
import { Storage } from './storage.ts';
import { vmIn } from './vms.ts';

const WITNESS_MB = 1_024;

const topicsOf = ({ group, hosts, placed }: Part): AssumptionTopic[] => {
  const lacks = (field: keyof InventoryMachine) =>
    placed.some(({ machine }) => machine.given[field] === null);
  const isShrunk = placed.some(({ machine: { given, presentMB } }) => presentMB < (given.memoryMB ?? 0));
  const topics: [AssumptionTopic, boolean][] = [
    ['hosts', hosts.some(({ given }) => given === null)],
    ['host-size', hosts.some(({ given }) => (given?.memoryMB ?? null) === null)],
    ['placement', placed.some(({ on, home }) => on !== home)],
    ['power-state', lacks('power')],
    ['memory', placed.some((one) => isRunning(one) && one.machine.given.memoryMB === null)],
    ['witness', !group.cluster?.witness],
    ['version', knownOs(group) === undefined],
    ['clustered', lacks('clustered')],
    ['did-not-fit', isShrunk || placed.some(({ lacksRoom }) => lacksRoom)],
  ];
  return topics.flatMap(([topic, applies]) => (applies ? topic : []));
};

const remarkOn = (part: Part, { notes }: Context): void => {
  for (const { name, given, isPaused } of part.hosts) {
    if (given?.platform === 'vmware') notes.find('from-vmware', name);
    if (isPaused) notes.find('paused', name);
  }
  if (!part.isCluster) return;
  if (part.hosts.length === 1) notes.find('single-node', part.name);
  if (part.placed.length === 0) notes.find('no-machines', part.name);
  if (part.group.cluster?.haEnabled === false && part.placed.some(({ machine }) => machine.isClustered))
    notes.find('ha-off', part.name);
  for (const topic of topicsOf(part)) notes.assume(topic, part.name);
};

/** With the name of a node, the witness would lie on that node. */
const fileServerFor = ({ hosts }: Part): string =>
  new FreeNames(
    'FS',
    hosts.map(({ name }) => name),
  ).take('FS1');

type Shared = { context: Context; networks: Networks; lunNames: FreeNames };

/** `number` tells the array and the witness of a part from those of the others; it is empty if there is one part. */
const piecesOf = (part: Part, number: string, { context, networks, lunNames }: Shared) => {
  remarkOn(part, context);
  const storage = new Storage(part, context, lunNames);
  // The Map shows machines in the order of the file.
  const runningFirst = part.placed.toSorted((a, b) => +isRunning(b) - +isRunning(a));
  const vms = runningFirst.map((placed) => ({ ...vmIn(placed, part, context), ...storage.store(placed) }));
  const quorumModel = part.isCluster ? quorumModelOf(part, context) : 'NM';
  const witness = witnessKind(quorumModel) === 'disk' ? lunNames.take(`Witness${number}`) : null;
  const share = witnessKind(quorumModel) === 'share' ? `\\\\${fileServerFor(part)}\\Witness${number}` : null;
  const luns = [...(witness ? [{ name: witness, sizeMB: WITNESS_MB }] : []), ...storage.luns()];
  const { array } = STORAGE[context.settings.array];
  const controllers = context.settings.paths === 'two' ? 2 : 1;
  const nics = networks.portsOf(part);
  return {
    vms,
    hosts: part.hosts.map((host) => ({ ...hostIn(host, part, context), nics })),
    arrays:
      luns.length === 0
        ? []
        : [{ ...array, name: `ARRAY${number || 1}`, raid: 'RAID-10', controllers, luns }],
    clusters: part.isCluster
      ? [{ ...clusterOf(part, context), quorumModel, ...(witness && { witness }), ...(share && { share }) }]
      : [],
  };
};

const serversOf = (parts: readonly Part[], { settings }: Context) => {
  const names = parts
    .flatMap(({ placed }) => placed)
    .filter((one) => settings.directory === 'inside' && isRunning(one) && isDirectory(one.machine.given))
    .map(({ machine }) => machine.name);
  return names.length > 0 && { servers: names.slice(0, LIMITS.servers).map((name) => ({ name, vm: name })) };
};

export const fileOf = (parts: readonly Part[], inventory: Inventory, context: Context) => {
  const { notes } = context;
  const shared = {
    context,
    networks: new Networks(inventory.networks, context),
    lunNames: new FreeNames('Volume'),
  };
  const pieces = parts.map((part, i) => piecesOf(part, parts.length > 1 ? String(i + 1) : '', shared));
  for (const topic of ['hardware', 'boot-times', 'directory'] as const) notes.assume(topic);
  if (inventory.findings.some(({ code }) => code === 'missing-machines')) notes.assume('missing-machines');
  const clusters = parts.filter(({ isCluster }) => isCluster);
  return {
    format: 'failover-lab/1',
    name: clusters.length === 1 && clusters[0].group.cluster ? clusters[0].name : 'Imported datacenter',
    description:
      'Imported from an inventory. What the inventory does not tell is assumed, and times are estimates.',
    startsAt: VERSIONS[newestOf(parts)].startsAt,
    assumptions: notes.assumptions,
    networks: shared.networks.all,
    hosts: pieces.flatMap(({ hosts }) => hosts),
    arrays: pieces.flatMap(({ arrays }) => arrays),
    clusters: pieces.flatMap((piece) => piece.clusters),
    ...serversOf(parts, context),
    vms: pieces.flatMap(({ vms }) => vms),
  };
};
