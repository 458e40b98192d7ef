/**
 * Keeps the names that an import invented out of scripts. The writers get tables in which each such name carries a mark,
 * so a script is withheld by whichever way the name has reached its lines.
 */
import type { NamesInFiles } from '../../simulation/domain/import/names-in-files.ts';
import type { Tables } from '../../console/store/datacenter-store.ts';
import type { NoScript, ScriptContext, ScriptPart } from './script.ts';

/** A description of the object, between two characters of the private use area, which no name can contain. */
const MARKS = /\uE000([^\uE001]*)\uE001/g;

export const withoutMarks = (text: string): string => text.replaceAll(MARKS, '');

const markFor = (what: string): string => `\uE000${withoutMarks(what)}\uE001`;

/** Returns the mark for a line that selects something that no import names, such as a disk. Empty outside of imports. */
export const invented = ({ namesInFiles }: ScriptContext, what: string): string =>
  namesInFiles ? markFor(what) : '';

const marked = <Id, T extends { name: string }>(
  table: ReadonlyMap<Id, T>,
  noun: string,
  inFiles: readonly string[] = [],
): Map<Id, T> => {
  const known = new Set(inFiles);
  const withMark = (it: T): T => ({ ...it, name: it.name + markFor(`the ${noun} ${it.name}`) });
  return new Map(Array.from(table, ([id, it]) => [id, known.has(it.name) ? it : withMark(it)]));
};

/** Leaves out each name that its virtual machine no longer has, because another one can have taken it. */
export const stillHeld = (
  names: NamesInFiles,
  firstVmNames: readonly string[],
  { vms }: Tables,
): NamesInFiles => {
  const held = new Set(firstVmNames.filter((name, index) => vms.get(`vm:${index + 1}`)?.name === name));
  const isHeld = (name: string) => held.has(name);
  return { ...names, vms: names.vms.filter(isHeld), groups: names.groups.filter(isHeld) };
};

export const withMarkedNames = (tables: Tables, names: NamesInFiles): Tables => ({
  ...tables,
  clusters: marked(tables.clusters, 'cluster', names.clusters),
  hosts: marked(tables.hosts, 'host', names.hosts),
  nodes: marked(tables.nodes, 'host', names.hosts),
  vms: marked(tables.vms, 'virtual machine', names.vms),
  groups: marked(tables.groups, 'role', names.groups),
  networks: marked(tables.networks, 'network', names.networks),
  resources: marked(tables.resources, 'resource'),
  luns: marked(tables.luns, 'volume'),
  arrays: marked(tables.arrays, 'storage'),
  sites: marked(tables.sites, 'site'),
  hostGroups: marked(tables.hostGroups, 'host group'),
  guestClusters: marked(tables.guestClusters, 'guest cluster'),
  library: marked(tables.library, 'library item'),
});

/** Returns why there is no script if the parts use an invented name, and otherwise null. */
export const noScriptForInvented = (parts: readonly ScriptPart[], names: NamesInFiles): NoScript | null => {
  const text = parts.flatMap(({ on, lines }) => [on, ...lines]).join('\n');
  const what = text.matchAll(MARKS).next().value?.[1];
  if (what === undefined) return null;
  return {
    none: Object.values(names).some((list) => list.length > 0)
      ? `There is no script, because the imported files do not say what a real server calls ${what}.`
      : 'There is no script, because this datacenter does not record which of its names are real. For scripts, import the files of your cluster.',
  };
};
