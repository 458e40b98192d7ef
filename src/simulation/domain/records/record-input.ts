/**
 * The input for a new record, in which only the `Required` fields must be set. The defaults of the others are in one
 * function per record type, which is used to build a datacenter, by actions that create something, and for stored
 * records that lack a newer field. Each function lists every field, because spreading one literal into another costs V8
 * twice as much.
 */
export type RecordInput<T, Required extends keyof T> = Pick<T, Required> & { [K in keyof T]?: T[K] | null };
