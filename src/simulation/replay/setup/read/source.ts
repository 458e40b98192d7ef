/** What the readers of settings share. */
import type { ClusterId, HostId, NodeId } from '../../../domain/ids.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { same } from '../../../../lib/same.ts';

/**
 * `first` is the world as its file builds it. It supplies the values that faults and time change in place, such as the
 * size of a growing disk.
 */
export type Source = { world: World; first: World };

/** The settings of one object, under the names that a scenario has for them. Undefined stands for the default. */
export type Row<T = unknown> = { [K in keyof T]?: unknown } & { name: string | undefined };

/** Rows by the id of their object, in the order of the file. */
export type Rows = Map<string, Row>;

export const rowsOf = <T extends { id: string }>(
  table: Record<string, T> | readonly T[],
  read: (record: T) => Row,
): Rows => new Map(Object.values(table).map((record) => [record.id, read(record)]));

export const recordIn = <T>(table: Record<string, T>, id: string): T | undefined =>
  Object.hasOwn(table, id) ? table[id] : undefined;

export const nameIn = (
  table: Record<string, { name: string }>,
  id: string | null | undefined,
): string | undefined => (id ? recordIn(table, id)?.name : undefined);

/** Leaves out a value that is the default. */
export const unless = <T>(defaultValue: unknown, value: T): T | undefined =>
  same(value, defaultValue) ? undefined : value;

/** Leaves out evicted nodes, which the copy of a role at the other end of a replication can still name. */
export const nodeNames = ({ nodes }: World, ids: readonly NodeId[] | null | undefined): string[] =>
  (ids ?? []).flatMap((id) => nameIn(nodes, id) ?? []);

export const hostsOfCluster = ({ clusters, nodes }: World, id: ClusterId): HostId[] =>
  clusters[id].nodes.map((node) => nodes[node].host);
