/**
 * Turns an inventory and the user's choices into a datacenter file. No inventory is refused: anything that a datacenter
 * cannot have is changed or left out, and reported.
 */
import { CORE_GROUP_NAMES, FreeNames } from '../../../../simulation/domain/text/free-names.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import type { Inventory } from '../inventory.ts';
import type { ImportChoices, ImportReview, GroupSize } from '../review.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { blockersAmong } from './blockers.ts';
import { importedFileOf } from './file.ts';
import { inventoryGroupsOf, knownOs, groupPlatformOf, withPlatform, type InventoryGroup } from './groups.ts';
import { convertHosts, shortNames, withCores } from './hosts.ts';
import { withMachineLoads } from './machine-loads.ts';
import { findStandIns, convertMachine, type ConversionContext } from './machines.ts';
import { validNameOf, ConversionNotes } from './notes.ts';
import { withPeaks, withStateWords, withThreads, withVmwareFacts } from './open-readings.ts';
import { aboutOf, datacenterPartsOf, type DatacenterPart } from './parts.ts';
import { isRunning } from './placement.ts';
import { mayMove, importSettingsOf, withoutPhysical } from './settings.ts';
import { lacksMachines, withUnlisted } from './unlisted.ts';
import { withLoad } from './load.ts';

/** Assigns free names, reports those that differ from `wanted`, and returns a lookup function. */
const named = <T>(
  things: readonly T[],
  wanted: readonly string[],
  free: FreeNames,
  notes: ConversionNotes,
) => {
  const names = free.takeAll(wanted);
  names.forEach((name, i) => name === wanted[i] || notes.find('renamed', `${wanted[i]}: now ${name}`));
  const byThing = new Map(things.map((thing, i) => [thing, names[i]]));
  return (thing: T): string => byThing.get(thing)!;
};

const allParts = (groups: readonly InventoryGroup[], context: ConversionContext): DatacenterPart[] => {
  const { notes, settings } = context;
  const [hosts, machines] = [groups.flatMap((it) => it.hosts), groups.flatMap((it) => it.machines)];
  const [freeNames, clusterNames] = [new FreeNames('Host'), new FreeNames('Cluster')];
  const nameOf = named(hosts, shortNames(hosts), freeNames, notes);
  const wanted = machines.map(({ name }) => name);
  const vmName = named(machines, wanted, new FreeNames('VM', CORE_GROUP_NAMES), notes);
  const clusterName = (title: string) => named([title], [title], clusterNames, notes)(title);
  const ownsHosts = hosts.length > 0 || groups.some((it) => groupPlatformOf(it) === 'vmware');
  findStandIns(machines, notes);
  return groups.flatMap((group) => {
    const platform = { os: knownOs(group) ?? settings.os, isCluster: group.isCluster };
    const isVmware = groupPlatformOf(group) === 'vmware';
    const blockersOf = blockersAmong(group.hosts, context);
    const rules = { ...platform, placement: settings.placement, mayMove: mayMove(notes, false) };
    const input = {
      group,
      rules,
      machines: withLoad(
        group,
        group.machines.map((it) => ({
          ...convertMachine(it, vmName(it), { ...platform, isVmware }, context),
          blockers: blockersOf(it),
        })),
        context,
      ),
    };
    const own = convertHosts({
      ...input,
      notes,
      nameOf,
      freeNames,
      isOneOfSeveral: groups.length > 1,
      ownsHosts,
    });
    return datacenterPartsOf({ ...input, hosts: own, nameOf: clusterName }, notes);
  });
};

/**
 * Drops hosts and machines beyond a datacenter's limits, stopped machines first. Each part has an array, so the limit
 * on arrays also applies to parts.
 */
const withinLimits = (parts: readonly DatacenterPart[], notes: ConversionNotes): DatacenterPart[] => {
  const left: Record<'parts' | 'hosts' | 'vms', number> = {
    parts: Math.min(LIMITS.clusters, LIMITS.arrays),
    hosts: LIMITS.hosts,
    vms: LIMITS.vms,
  };
  return parts.flatMap((part) => {
    const fits = left.parts > 0 && part.hosts.length <= left.hosts;
    const ranked = part.placed.toSorted((a, b) => +isRunning(b) - +isRunning(a));
    const beyond = new Set(ranked.slice(fits ? left.vms : 0));
    for (const { name } of fits ? [] : part.hosts) notes.find('too-many', name);
    for (const { machine } of beyond) notes.find('too-many', machine.name);
    if (!fits) return [];
    if ([...beyond].some(isRunning)) notes.assume('missing-machines', aboutOf(part));
    left.parts -= 1;
    left.hosts -= part.hosts.length;
    left.vms -= part.placed.length - beyond.size;
    return { ...part, placed: part.placed.filter((one) => !beyond.has(one)) };
  });
};

const sizeOf = (parts: readonly DatacenterPart[]): GroupSize => {
  const [hosts, placed] = [parts.flatMap((it) => it.hosts), parts.flatMap((it) => it.placed)];
  const running = placed.filter(isRunning);
  return {
    hosts: hosts.length,
    machines: placed.length,
    running: running.length,
    hostMB: sumOf(hosts, ({ ramMB, isOn }) => (isOn ? ramMB : 0)),
    runningMB: sumOf(running, ({ machine }) => machine.presentMB),
  };
};

const findUnusedVolumes = (
  { volumes }: Inventory,
  parts: readonly DatacenterPart[],
  notes: ConversionNotes,
): void => {
  const used = new Set(
    parts.flatMap(({ placed }) => placed.flatMap(({ machine }) => machine.source.volumes)),
  );
  for (const { name } of volumes) if (!used.has(name)) notes.find('unused-volume', name);
};

/** `file` is null if there is no host and no machine, or all are left out. */
export const convert = (
  inventory: Inventory,
  choices: ImportChoices,
): { review: ImportReview; file: object | null } => {
  const notes = new ConversionNotes(choices);
  const all = inventoryGroupsOf(inventory, notes);
  const chosen = all.filter(({ key }) => !choices.leftOut.includes(key));
  const volumes = new Map(inventory.volumes.map((volume) => [volume.name, volume]));
  const listed = withPeaks(withStateWords(withoutPhysical(withPlatform(chosen, notes), notes), notes), notes);
  const groups = withUnlisted(listed, volumes, notes).map((it) => {
    const sized = withThreads(withCores(it, listed.length > 1, notes), notes);
    return withMachineLoads(withVmwareFacts(sized, listed.length > 1, notes), notes);
  });
  const context = { notes, volumes, settings: importSettingsOf(groups, volumes, notes) };
  const parts = withinLimits(allParts(groups, context), notes);
  const file = parts.length > 0 ? importedFileOf(parts, inventory, context) : null;
  findUnusedVolumes(inventory, parts, notes);
  const byGroup = Map.groupBy(parts, ({ group }) => group.key);
  const rows = all.map((group) => ({
    key: group.key,
    title: group.title,
    size: chosen.includes(group) ? sizeOf(byGroup.get(group.key) ?? []) : null,
  }));
  const isCompleted = listed.some(lacksMachines) && !groups.some(lacksMachines);
  const findings = [
    ...inventory.findings.filter(({ code }) => code !== 'missing-machines' || !isCompleted),
    ...notes.findings,
  ];
  return {
    file: file && choices.title?.trim() ? { ...file, name: validNameOf(choices.title) } : file,
    review: {
      groups: rows,
      size: sizeOf(parts),
      questions: file ? notes.questions : [],
      read: notes.read,
      findings,
    },
  };
};
