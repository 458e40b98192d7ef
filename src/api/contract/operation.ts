import { z } from './schema.ts';

/** The description of one path and method. Handlers, client and documentation are made from it. */
export type Operation = {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** The path relative to `<base>/api/v1`. `{name}` stands for a path parameter. */
  path: string;
  tag: string;
  summary: string;
  params: z.ZodObject;
  /** The query parameters apart from `branch` and `asOf`, which every path accepts. */
  query: z.ZodType;
  body: z.ZodType | null;
  /** Maximum size of the body in bytes. */
  maxBytes: number;
  answer: { status: 200 | 201 | 202; schema: z.ZodType };
  /** The object whose `ETag` is compared with `If-Match`; null if the header is ignored. */
  ifMatch: string | null;
  /** If the operation changes settings: the operation that reads them at the same path, with the same fields. */
  present: SettingsOperationName | null;
};

export type SettingsOperationName =
  | 'groupSettings'
  | 'resourceSettings'
  | 'memorySettings'
  | 'vmProperties'
  | 'placementSettings'
  | 'hostReserves'
  | 'clusterReserve'
  | 'roleSettings'
  | 'proSettings'
  | 'replicationSettings'
  | 'replicaSettings'
  | 'quorum'
  | 'money'
  | 'heartbeat'
  | 'networkRole'
  | 'powerPlan'
  | 'driveLetter';

const BODY_BYTES = 64 * 1024;

const defaults = {
  params: z.strictObject({}),
  query: z.strictObject({}),
  body: null,
  maxBytes: BODY_BYTES,
  ifMatch: null,
  present: null,
};

/** An operation, with defaults for everything that is left out. */
export const operation = <
  const O extends Partial<Operation> & Pick<Operation, 'method' | 'path' | 'tag' | 'summary' | 'answer'>,
>(
  definition: O,
) => ({ ...defaults, ...definition }) as Omit<typeof defaults, keyof O> & O;
