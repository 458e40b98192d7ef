/** Finds the same objects in a changed datacenter, where they may have other ids. */
import { sameFault, type Fault } from '../../domain/faults.ts';
import type { AnyId } from '../../domain/ids.ts';
import type { Job } from '../../domain/records/management.ts';
import type { Chance } from '../../engine/kernel/kernel.ts';
import { keyed } from '../../engine/kernel/random.ts';
import { numberOf, type World } from '../../engine/kernel/world.ts';
import { named } from '../../engine/names.ts';
import type { JournalEntry } from '../../protocol/commands.ts';

/** An action names an object that the changed datacenter does not have. */
export class Missing extends Error {}

const missing = (reason: string): never => {
  throw new Missing(reason);
};

/** It holds names only, so it can be used long after the original has moved on. */
type Finder<T> = (changed: World) => T;

const absent = (name: string) => missing(`${name} does not exist in the changed datacenter.`);

/** The groups of a changed datacenter that do the work of a group: several if its virtual machines were separated. */
const groupFinder = (original: World, id: string): Finder<AnyId[]> => {
  const { name, kind, cluster, resources } = original.groups[id];
  const vms = resources.flatMap((resource) => original.resources[resource].vm ?? []);
  return (changed) =>
    kind === 'vm'
      ? [...new Set(vms.flatMap((vm) => changed.vms[vm].group ?? []))]
      : changed.clusters[cluster].groups.filter((group) => changed.groups[group].name === name);
};

const resourceFinder = (original: World, id: string): Finder<AnyId> => {
  const { name, type, group } = original.resources[id];
  const { cluster } = original.groups[group];
  return ({ resources, groups }) =>
    Object.values(resources).find(
      (it) => it.name === name && it.type === type && groups[it.group].cluster === cluster,
    )?.id ?? absent(name);
};

const subjectOf = ({ vm, host }: Job) => vm ?? host;

/** Jobs are numbered as they start, so the same job is the one that does the same to the same object. */
const jobFinder = (original: World, id: string): Finder<AnyId> => {
  const [kind, subject] = [original.jobs[id].kind, subjectOf(original.jobs[id])];
  return ({ jobs }) =>
    Object.values(jobs).find(
      (job) => job.state === 'running' && job.kind === kind && subjectOf(job) === subject,
    )?.id ?? missing('The job is not running in the changed datacenter.');
};

const lunFinder = (original: World, id: string): Finder<AnyId> => {
  const { name } = original.luns[id];
  return (changed) => named(changed, 'luns', name)?.id ?? absent(name);
};

const faultFinder = (original: World, fault: Fault): Finder<Fault> => {
  if (fault.kind !== 'nicFailure') return fieldsFinder(original, fault);
  const adapters = ({ hosts }: World) =>
    hosts[fault.host].nics.filter((it) => it.network === fault.network).length;
  const wasSingle = adapters(original) === 1;
  // "All adapters" of a host that had only one means that adapter, and not the one that was added.
  return (changed) => (wasSingle && adapters(changed) > 1 ? { ...fault, adapter: '1' } : fault);
};

const activeFaultFinder = (original: World, id: string): Finder<AnyId> => {
  const { fault, since } = original.faults[id];
  const find = faultFinder(original, fault);
  return (changed) => {
    const wanted = find(changed);
    const alike = Object.values(changed.faults).filter((active) => sameFault(active.fault, wanted));
    const found = alike.find((active) => active.since === since) ?? alike.at(0);
    return found?.id ?? missing('The fault is not active in the changed datacenter.');
  };
};

/** By the field that holds the id. Changes add all other named objects at the end of their lists, so those ids stay. */
const FINDERS = { lun: lunFinder, resource: resourceFinder, job: jobFinder, fault: activeFaultFinder };

const fieldsFinder = <T extends object>(original: World, fields: T): Finder<T> => {
  const finders = Object.entries(FINDERS).flatMap(([field, finder]) => {
    const id: unknown = Reflect.get(fields, field);
    return typeof id === 'string' ? [{ field, find: finder(original, id) }] : [];
  });
  return (changed) => ({
    ...fields,
    ...Object.fromEntries(finders.map(({ field, find }) => [field, find(changed)])),
  });
};

const TABLES = { lun: 'luns', resource: 'resources', job: 'jobs', fault: 'faults', group: 'groups' } as const;

const namesUnknown = (original: World, fields: object): boolean =>
  Object.entries(TABLES).some(([field, table]) => {
    const value: unknown = Reflect.get(fields, field);
    if (typeof value === 'string') return !Object.hasOwn(original[table], value);
    return typeof value === 'object' && value !== null && namesUnknown(original, value);
  });

/** Returns what an action means in a changed datacenter. To be called just before the original carries it out. */
export const actionFinder = (original: World, entry: JournalEntry): Finder<JournalEntry[]> => {
  if (namesUnknown(original, entry.args)) return () => absent('The object of the action');
  if (entry.name === 'injectFault') {
    const find = faultFinder(original, entry.args.fault);
    return (changed) => [{ ...entry, args: { fault: find(changed) } }];
  }
  // A forecast was made for the original.
  const { forecast: _, ...args }: Record<string, unknown> = entry.args;
  const withArgs = (others: object) => ({ ...entry, args: others }) as JournalEntry;
  if (typeof args.group !== 'string') {
    const find = fieldsFinder(original, args);
    return (changed) => [withArgs(find(changed))];
  }
  const [find, { name }] = [groupFinder(original, args.group), original.groups[args.group]];
  return (changed) => {
    const groups = find(changed);
    return groups.length > 0 ? groups.map((group) => withArgs({ ...args, group })) : absent(name);
  };
};

/**
 * Returns random draws with which each group and LUN of a changed datacenter draws what it does in the original. Draws
 * depend on ids, so a shifted id would send an untouched virtual machine to another node. Both worlds are at the start.
 */
export const sameChance = (original: World, changed: World): Chance => {
  const keys = new Map<string, string>();
  const luns = new Map(Object.values(original.luns).map(({ name, id }) => [name, id]));
  for (const { id, name } of Object.values(changed.luns)) keys.set(id, luns.get(name) ?? name);
  for (const { id, name } of Object.values(changed.groups)) keys.set(id, name);
  for (const id of Object.keys(original.groups))
    for (const group of groupFinder(original, id)(changed)) keys.set(group, id);
  const added = Object.keys(changed.groups).length - Object.keys(original.groups).length;
  // Available Storage is created during the run, after all other groups.
  const later = (id: string) => (id.startsWith('group:') ? `group:${numberOf(id) - added}` : id);
  return (seed, concern, id, ordinal) => keyed(seed, concern, keys.get(id) ?? later(id), ordinal);
};
