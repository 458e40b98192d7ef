/**
 * Finds the objects that VMM and Hyper-V cmdlets name. An object in the shell holds only a reference, and its
 * properties are read on demand, because the real objects of both modules stay up to date with their servers.
 */
import { hostOs, type ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type { HostReading, VmReading } from '../../simulation/domain/terms/console-status.ts';
import { ROOT_GROUP, hostGroupPath } from '../../simulation/domain/hosts/host-groups.ts';
import type { HostGroupId, HostId, VmId } from '../../simulation/domain/ids.ts';
import { nameAtPrompt } from '../cluster/names.ts';
import type { Connection } from '../connection/connection.ts';
import { gone, notForOtherCopy } from '../connection/errors.ts';
import type { RecordKind, RecordRef, ApiRecord } from '../connection/records.ts';
import { ShellError } from '../language/errors.ts';
import { PsObject } from '../language/object-type.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';

/** The value of a parameter of the type `objectOrName`. */
export type ObjectOrName = PsObject | string;

/**
 * `os` is the Windows version of the host, which decides the object's properties. `isOfScCmdlet` marks the output of
 * Get-SCVirtualMachine, for which ComputerName differs.
 */
export type VmRef = RecordRef<'vms'> & { os: ClusterOs; isOfScCmdlet?: true };
export type HostRef = RecordRef<'hosts'> & { os: ClusterOs; isNode: boolean };
/** `ref` is null for All Hosts, which has no record. */
export type HostGroupRef = { ref: RecordRef<'hostGroups'> | null; path: string };

export const vmmObjectNotFound = (what: string, name: string): ShellError =>
  new ShellError(`There is no ${what} with the name '${name}'.`, {
    category: 'ObjectNotFound',
    id: 'not-found',
    target: name,
  });

export const invalidVmmArgument = (message: string): ShellError =>
  new ShellError(message, { category: 'InvalidArgument', id: 'InvalidParameter' });

export const isSameName = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Returns the items that match one of the names, which may have wildcards, or all items if there are no names. */
export function matchingNames<T extends { name: string }>(
  all: readonly T[],
  names: string | readonly string[] | undefined,
): T[] {
  if (names === undefined) return [...all];
  const tests = [names].flat().map((pattern) =>
    // A name may itself contain brackets.
    hasWildcard(pattern) && !all.some(({ name }) => isSameName(name, pattern))
      ? wildcard(pattern)
      : (name: string) => isSameName(name, pattern),
  );
  return all.filter(({ name }) => tests.some((test) => test(name)));
}

const isRef = <K extends RecordKind>(data: unknown, kind: K): data is RecordRef<K> =>
  typeof data === 'object' && data !== null && 'mark' in data && 'kind' in data && data.kind === kind;

/** Returns the record behind an object of any module, or the one with a name. `what` names the kind in error messages. */
export async function resolveRecord<K extends RecordKind>(
  c: Connection,
  kind: K,
  what: string,
  input: ObjectOrName,
): Promise<ApiRecord<K>> {
  if (input instanceof PsObject && isRef(input.data, kind)) return c.record(input.data);
  const wanted = input instanceof PsObject ? (input.reference?.id ?? '') : input;
  const found = (await c.list(kind)).find((one) =>
    input instanceof PsObject ? one.id === wanted : isSameName(nameAtPrompt(c, one), wanted),
  );
  if (found) return found;
  throw input instanceof PsObject
    ? gone(input.type.definition.text?.(input.data) ?? what)
    : vmmObjectNotFound(what, wanted);
}

// ------------------------------------------------------------------------------------------------------- hosts

/** Returns the first part of a fully qualified name, because simulated hosts have no domain. */
export const unqualifiedName = (name: string): string => name.replace(/(?<=.)\..*/, '');

export async function resolveHost(c: Connection, input: ObjectOrName): Promise<ApiRecord<'hosts'>> {
  if (typeof input === 'string') {
    const exact = (await c.list('hosts')).find(({ name }) => isSameName(name, input));
    return exact ?? resolveRecord(c, 'hosts', 'host', unqualifiedName(input));
  }
  if (input.reference?.kind !== 'nodes') return resolveRecord(c, 'hosts', 'host', input);
  return hostById(c, (await resolveRecord(c, 'nodes', 'node', input)).host);
}

export const hostById = async (c: Connection, id: HostId): Promise<ApiRecord<'hosts'>> =>
  (await c.table('hosts')).get(id)!;

/** Returns the version that is installed on a host. That of `hostRefOf` is the functional level of its cluster. */
export const installedOs = async (c: Connection, host: ApiRecord<'hosts'>): Promise<ClusterOs> =>
  hostOs(host, host.cluster && (await c.table('clusters')).get(host.cluster));

const versions = (c: Connection): Promise<Map<HostId, ClusterOs>> =>
  c.keep('versions of hosts', async () => {
    const [hosts, clusters] = await Promise.all([c.list('hosts'), c.table('clusters')]);
    const levelOf = ({ otherOs, os, cluster }: ApiRecord<'hosts'>) =>
      hostOs({ otherOs, os: cluster ? clusters.get(cluster)?.os : os }, null);
    return new Map(hosts.map((host) => [host.id, levelOf(host)]));
  });

export const hostRefOf = async (c: Connection, host: ApiRecord<'hosts'>): Promise<HostRef> => ({
  ...c.ref('hosts', host),
  os: (await versions(c)).get(host.id)!,
  isNode: host.cluster !== null,
});

export async function hostReading(c: Connection, server: RecordRef<'hosts'>): Promise<HostReading> {
  const { id } = await c.record(server);
  const all = await c.keep('readings of hosts', async () => byId((await c.read('hostStatuses')).items));
  return all.get(id) ?? Promise.reject(gone(server.name));
}

export const folderOf = async (c: Connection, id: HostGroupId | null): Promise<HostGroupRef> => {
  const groups = await c.table('hostGroups');
  return { ref: id && c.ref('hostGroups', groups.get(id)!), path: hostGroupPath(groups, id) };
};

/** Returns the id of a host group given as an object, a name or a path, or null for All Hosts. */
export async function hostGroupOf(c: Connection, input: ObjectOrName): Promise<HostGroupId | null> {
  if (typeof input !== 'string') {
    const { ref } = input.data as HostGroupRef;
    return ref && (await c.record(ref)).id;
  }
  const name = input.split('\\').at(-1)!;
  return isSameName(name, ROOT_GROUP) ? null : (await resolveRecord(c, 'hostGroups', 'host group', name)).id;
}

// -------------------------------------------------------------------------------------------- virtual machines

const byId = <T extends { id: string }>(all: readonly T[]) =>
  new Map(all.map((one): [T['id'], T] => [one.id, one]));

/**
 * Returns the status of all virtual machines in one small response, so that a filter over thousands need not read their
 * full records.
 */
export const readings = async (c: Connection): Promise<readonly VmReading[]> =>
  (await c.read('vmStatuses')).items;

const readingsById = (c: Connection) => c.keep('readings by id', async () => byId(await readings(c)));

export async function readingOf(c: Connection, machine: RecordRef<'vms'>): Promise<VmReading> {
  if (machine.isOtherCopy) throw notForOtherCopy(machine.name);
  const reading = (await readingsById(c)).get(machine.id);
  const now = reading && c.ref('vms', reading);
  if (!reading || (now!.jumps !== machine.jumps && now!.mark !== machine.mark)) throw gone(machine.name);
  return reading;
}

export async function machineRefsOf(c: Connection, some: readonly VmReading[]): Promise<VmRef[]> {
  const os = await versions(c);
  return some.map((reading) => ({ ...c.ref('vms', reading), os: os.get(reading.host)! }));
}

/** Returns null if it no longer exists. */
export async function machineById(c: Connection, id: VmId): Promise<VmRef | null> {
  const reading = (await readingsById(c)).get(id);
  return reading ? (await machineRefsOf(c, [reading]))[0] : null;
}

/** Returns the virtual machine that an object stands for, or all with a name. */
export async function readingsFor(c: Connection, input: ObjectOrName): Promise<VmReading[]> {
  if (typeof input !== 'string') return [await readingOf(c, input.data as VmRef)];
  const found = matchingNames(await readings(c), input);
  if (found.length === 0) throw vmmObjectNotFound('virtual machine', input);
  return found;
}

export async function oneReading(c: Connection, input: ObjectOrName): Promise<VmReading> {
  const [first, ...others] = await readingsFor(c, input);
  if (others.length > 0)
    throw invalidVmmArgument(`${others.length + 1} virtual machines match the name. Name one of them.`);
  return first;
}

export const vmRecord = (c: Connection, reading: VmReading): Promise<ApiRecord<'vms'>> =>
  c.record(c.ref('vms', reading));
