/** Turns what the worker answered into the body of a response, or throws its problem. */
import type { Refusal } from '../../src/simulation/domain/refusals.ts';
import { refused, type Problem } from '../http/problem.ts';

type Kind = 'cluster' | 'group' | 'host' | 'job' | 'lun' | 'network' | 'resource' | 'vm';

/** The problem for an id that names no object. `field` is where the request has that id. */
export const unknownObject = (kind: Kind, id: string, field: string = kind): Problem =>
  refused({ ok: false, because: `unknown-${kind}`, field, facts: { id } });

/** For queries that answer null if their object does not exist. */
export const orUnknown = <T>(value: T | null, kind: Kind, id: string): T => {
  if (value === null) throw unknownObject(kind, id);
  return value;
};

export const orRefused = <T extends object>(value: T | Refusal): T => {
  if ('because' in value && 'ok' in value) throw refused(value);
  return value;
};

/** A forecast reports that its action would be refused, except for an object that does not exist. */
export const ofKnown = <T extends { refusal?: Refusal | null }>(forecast: T, unknown: string): T => {
  if (forecast.refusal?.because.startsWith(unknown)) throw refused(forecast.refusal);
  return forecast;
};

/** A list that is never divided into pages. */
export const wholeList = <T>(items: T[]) => ({ items, total: items.length, next: null });
