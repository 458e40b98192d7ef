/** Finds the same objects in a changed datacenter, where they may have other ids. */
import { namingFields } from '../domain/actions.ts';
import { faultFields, isTarget, sameFault, type Fault } from '../domain/faults.ts';
import type { AnyId } from '../domain/ids.ts';
import { KINDS, type Kind } from '../domain/records.ts';
import type { Job } from '../domain/records/management.ts';
import type { RandomSource } from '../engine/kernel/kernel.ts';
import { keyedRandom } from '../engine/kernel/random.ts';
import { numberOf, type World } from '../engine/kernel/world.ts';
import { nameIn } from '../engine/checks/names.ts';
import type { JournalEntry } from '../protocol/commands.ts';

/** An action names an object that the changed datacenter does not have. */
export class MissingObjectError extends Error {}

const missing = (reason: string): never => {
  throw new MissingObjectError(reason);
};

/** Finds an object in a changed world. It captures only names, so it stays valid after the original has advanced. */
type Finder<T> = (changed: World) => T;

const absent = (name: string) => missing(`${name} does not exist in the changed datacenter.`);

type Named = { id: AnyId; name?: string };

const tableOf = (world: World, kind: Kind): Partial<Record<string, Named>> => world[kind];

const kindOf = (world: World, id: string): Kind | undefined =>
  KINDS.find((kind) => Object.hasOwn(world[kind], id));

/** Matches an object by name. It nearly always has the same id too, which avoids the search. */
const namesakeFinder = (original: World, id: string): Finder<AnyId | undefined> => {
  const kind = kindOf(original, id)!;
  const { name } = tableOf(original, kind)[id]!;
  return (changed) => {
    const table = tableOf(changed, kind);
    return (table[id]?.name === name ? table[id] : Object.values(table).find((it) => it!.name === name))?.id;
  };
};

const namedFinder = (original: World, id: string): Finder<AnyId> => {
  const [find, name] = [namesakeFinder(original, id), nameIn(original)(id as AnyId)];
  return (changed) => find(changed) ?? absent(name);
};

/** Finds a group's counterparts in a changed datacenter: several if its virtual machines were separated. */
const groupFinder = (original: World, id: string): Finder<AnyId[]> => {
  const { name, kind, cluster, resources } = original.groups[id];
  const vms = resources
    .flatMap((resource) => original.resources[resource].vm ?? [])
    .map((vm) => namesakeFinder(original, vm));
  const findCluster = namedFinder(original, cluster);
  return (changed) =>
    kind === 'vm'
      ? [...new Set(vms.flatMap((find) => find(changed) ?? []).flatMap((vm) => changed.vms[vm].group ?? []))]
      : changed.clusters[findCluster(changed)].groups.filter((group) => changed.groups[group].name === name);
};

const resourceFinder = (original: World, id: string): Finder<AnyId> => {
  const { name, type, group } = original.resources[id];
  const findCluster = namedFinder(original, original.groups[group].cluster);
  return (changed) => {
    const cluster = findCluster(changed);
    const found = Object.values(changed.resources).find(
      (it) => it.name === name && it.type === type && changed.groups[it.group].cluster === cluster,
    );
    return found?.id ?? absent(name);
  };
};

const subjectOf = (world: World, { vm, host, cluster, lun, subject }: Job): string | null => {
  const id = vm ?? host ?? cluster ?? lun;
  return id === null ? subject : nameIn(world)(id);
};

/** Jobs are numbered as they start, so they are matched by kind and subject. */
const jobFinder = (original: World, id: string): Finder<AnyId> => {
  const [kind, subject] = [original.jobs[id].kind, subjectOf(original, original.jobs[id])];
  return (changed) =>
    Object.values(changed.jobs).find(
      (job) => job.state === 'running' && job.kind === kind && subjectOf(changed, job) === subject,
    )?.id ?? missing('The job is not running in the changed datacenter.');
};

const targetFields = ({ kind }: Fault): string[] =>
  faultFields(kind).flatMap(([name, field]) => (isTarget(field) ? name : []));

const faultFinder = (original: World, fault: Fault): Finder<Fault> => {
  const find = fieldsFinder(original, fault, targetFields(fault));
  const adapters = ({ hosts }: World, it: Fault) =>
    it.kind === 'nicFailure'
      ? hosts[it.host]?.nics.filter(({ network }) => network === it.network).length
      : 0;
  const wasSingle = adapters(original, fault) === 1;
  return (changed) => {
    const found = find(changed);
    // "All adapters" of a host that had only one means that adapter, and not the one that was added.
    return found.kind === 'nicFailure' && wasSingle && adapters(changed, found) > 1
      ? { ...found, adapter: '1' }
      : found;
  };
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

/** For the kinds whose objects have no name, or none that is unique. */
const FINDERS: Partial<Record<Kind, (original: World, id: string) => Finder<AnyId>>> = {
  resources: resourceFinder,
  jobs: jobFinder,
  faults: activeFaultFinder,
};

const valueFinder = (original: World, value: unknown): Finder<unknown> => {
  if (Array.isArray(value)) {
    const finders = value.map((one) => valueFinder(original, one));
    return (changed) => finders.map((find) => find(changed));
  }
  if (typeof value !== 'string') return () => value;
  const kind = kindOf(original, value);
  return kind ? (FINDERS[kind] ?? namedFinder)(original, value) : () => absent('The object of the action');
};

/** `naming`: the fields that hold an id or a list of ids. */
const fieldsFinder = <T extends object>(original: World, fields: T, naming: readonly string[]): Finder<T> => {
  const finders = naming
    .filter((field) => field in fields)
    .map((field) => ({ field, find: valueFinder(original, Reflect.get(fields, field)) }));
  return (changed) => ({
    ...fields,
    ...Object.fromEntries(finders.map(({ field, find }) => [field, find(changed)])),
  });
};

/**
 * Returns a finder for an action's equivalent in a changed datacenter. Call it just before the original runs the
 * action.
 */
export const actionFinder = (original: World, entry: JournalEntry): Finder<JournalEntry[]> => {
  if (entry.name === 'injectFault') {
    const find = faultFinder(original, entry.args.fault);
    return (changed) => [{ ...entry, args: { fault: find(changed) } }];
  }
  // A forecast was made for the original.
  const { forecast: _, group, ...others }: Record<string, unknown> = entry.args;
  const naming = namingFields(entry.name).map(([field]) => field);
  const findOthers = fieldsFinder(original, others, naming);
  const withArgs = (args: object) => ({ ...entry, args }) as JournalEntry;
  if (typeof group !== 'string') return (changed) => [withArgs(findOthers(changed))];
  if (!Object.hasOwn(original.groups, group)) return () => absent('The object of the action');
  const [findGroups, { name }] = [groupFinder(original, group), original.groups[group]];
  return (changed) => {
    const groups = findGroups(changed);
    return groups.length > 0
      ? groups.map((id) => withArgs({ group: id, ...findOthers(changed) }))
      : absent(name);
  };
};

/**
 * Returns a random source that gives each object of a changed datacenter the same draws as in the original. Draws
 * depend on ids, so a shifted id would send an untouched virtual machine to another node. Both worlds must be at their
 * start.
 */
export const matchingRandomSource = (original: World, changed: World): RandomSource => {
  const keys = new Map<string, string>();
  for (const kind of ['luns', 'vms', 'hosts', 'nodes'] as const) {
    const ids = new Map(Object.values<Named>(original[kind]).map(({ name, id }) => [name, id]));
    for (const { id, name } of Object.values<Named>(changed[kind]))
      keys.set(id, ids.get(name) ?? (kind === 'luns' ? name! : id));
  }
  for (const { id, name } of Object.values(changed.groups)) keys.set(id, name);
  for (const { id, kind, cluster } of Object.values(original.groups))
    // A new import can leave out a whole cluster.
    if (kind === 'vm' || namesakeFinder(original, cluster)(changed))
      for (const group of groupFinder(original, id)(changed)) keys.set(group, id);
  // An object that is created during the run gets its number after those that the change has added.
  const added = new Map(
    ['group', 'lun', 'vm', 'host', 'node'].map((it) => [
      it,
      (changed.nextId[it] ?? 0) - (original.nextId[it] ?? 0),
    ]),
  );
  const later = (id: string): string => {
    const [prefix] = id.split(':');
    return added.get(prefix) ? `${prefix}:${numberOf(id) - added.get(prefix)!}` : id;
  };
  return (seed, stream, id, ordinal) => keyedRandom(seed, stream, keys.get(id) ?? later(id), ordinal);
};
