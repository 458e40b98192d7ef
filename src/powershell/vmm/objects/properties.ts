/** Helpers for building property tables. */
import { OS_NAMES, type ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { HostGroupId, HostId, JobId } from '../../../simulation/domain/ids.ts';
import { can, versionWith, type Capability } from '../../../simulation/domain/versions/versions.ts';
import type { Connection } from '../../connection/connection.ts';
import type { RecordRef } from '../../connection/records.ts';
import type { Property, TypeDefinition } from '../../language/object-type.ts';
import { DateTime, type Awaitable, type Value } from '../../language/values.ts';
import type { VmRef } from '../inventory.ts';

export const MODULE = 'VirtualMachineManager';

export type Properties<Data> = TypeDefinition<Data, Connection>['properties'];

/** A disk, identified by its slot on a controller. */
/** `depth` selects a parent of the file that the drive writes to: 1 is its parent, and so on. */
export type Drive = { vm: VmRef; place: string; depth?: number };
/** A network adapter. A dynamic MAC address changes when the virtual machine starts, so the position is stored too. */
export type Adapter = { vm: VmRef; mac: string; position: number };
export type Snapshot = { vm: VmRef; number: number; name: string };

/**
 * Creates the objects that properties refer to. It is passed in because the types refer to each other in cycles, which
 * imports must not.
 */
export type ObjectLinks = {
  vm(machine: VmRef): Value;
  host(c: Connection, id: HostId): Promise<Value>;
  cluster(ref: RecordRef<'clusters'>): Value;
  hostGroup(c: Connection, id: HostGroupId | null): Promise<Value>;
  job(c: Connection, id: JobId | null): Promise<Value>;
  drive(drive: Drive): Value;
  adapter(adapter: Adapter): Value;
  snapshot(snapshot: Snapshot): Value;
};

/** Defines properties whose getters all start from the result of the same `read`. */
export const from = <Data, Read>(
  read: (c: Connection, data: Data) => Promise<Read>,
  getters: Record<string, (read: Read, c: Connection, data: Data) => Awaitable<Value>>,
): Record<string, Property<Data, Connection>> =>
  Object.fromEntries(
    Object.entries(getters).map(([name, get]) => [
      name,
      { get: async (data: Data, c: Connection) => get(await read(c, data), c, data) },
    ]),
  );

/** Returns the properties of one module, followed by those of the other whose names are not taken. */
export function both<Data>(own: Properties<Data>, other: Properties<Data>): Properties<Data> {
  const taken = new Set(Object.keys(own).map((name) => name.toLowerCase()));
  return {
    ...own,
    ...Object.fromEntries(Object.entries(other).filter(([name]) => !taken.has(name.toLowerCase()))),
  };
}

/** Returns a message that names the version that a property needs, or null if the object has that version. */
export const lacking = (
  property: string,
  capability: Capability,
  { name, os }: { name: string; os: ClusterOs },
) =>
  can(os, capability)
    ? null
    : `${property} needs ${OS_NAMES[versionWith(capability)]} or later, and ${name} has ${OS_NAMES[os]}.`;

/** Makes properties absent from an object whenever `why` returns a reason. */
export const absentIf = <Data>(
  why: (property: string, data: Data) => string | null,
  properties: Record<string, Property<Data, Connection>>,
): Properties<Data> =>
  Object.fromEntries(
    Object.entries(properties).map(([name, property]) => [
      name,
      { ...property, absent: (data: Data) => why(name, data) },
    ]),
  );

export const simulatedDateAt = async (c: Connection, at: number | null): Promise<DateTime | null> =>
  at === null ? null : new DateTime(await c.date(at));

/** Returns the `reference` and `text` of a type whose objects represent a record and compare equal to its name. */
export const standsFor = (kind: string) => ({
  reference: { kind, id: ({ id }: { id: string }) => id },
  text: ({ name }: { name: string }) => name,
});
