/** The operations without their schemas: plain data that is enough to build a request, and can be sent to a worker. */
import type { Operation } from '../contract/operation.ts';
import { OPERATIONS, type OperationName } from '../contract/operations.ts';

export type Route = Pick<Operation, 'method' | 'path'> & { hasBody: boolean };

export type Routes = Readonly<Record<OperationName, Route>>;

export const ROUTES = Object.fromEntries(
  Object.entries<Operation>(OPERATIONS).map(([name, { method, path, body }]) => [
    name,
    { method, path, hasBody: Boolean(body) },
  ]),
) as Routes;
