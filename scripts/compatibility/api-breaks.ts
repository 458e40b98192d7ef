/** Finds what a later OpenAPI document breaks for programs that were written against a released one. */
import type { Schema } from './schema-alternatives.ts';
import { schemaBreaks } from './schema-breaks.ts';

type Content = Record<string, { schema: Schema }>;
type Route = {
  parameters?: { in: string; name: string; required?: boolean; schema: Schema }[];
  requestBody?: { content: Content };
  responses: Record<string, { content: Content }>;
};

/** The parts of an OpenAPI document that are compared. */
export type ApiDocument = { servers: { url: string }[]; paths: Record<string, Record<string, Route>> };

const NO_FIELDS: Schema = { type: 'object', additionalProperties: false };

/** Each body under its name; a body other than plain JSON has its media type in the name. */
const bodies = (name: string, content: Content): [string, Schema][] =>
  Object.entries(content).map(([type, { schema }]) => [
    type === 'application/json' ? name : `${name} as ${type}`,
    schema,
  ]);

/** Parameters of one kind as the fields of an object, so that they are compared as those of a body are. */
const parameterFields = ({ parameters = [] }: Route, kind: string): Schema => {
  const own = parameters.filter((parameter) => parameter.in === kind);
  return {
    ...NO_FIELDS,
    properties: Object.fromEntries(own.map(({ name, schema }) => [name, schema])),
    required: own.filter(({ required }) => required).map(({ name }) => name),
  };
};

const requestOf = (route: Route): Record<string, Schema> => ({
  ...Object.fromEntries(['path', 'query', 'header'].map((kind) => [kind, parameterFields(route, kind)])),
  ...Object.fromEntries(bodies('body', route.requestBody?.content ?? {})),
});

const answersOf = ({ responses }: Route): Record<string, Schema> =>
  Object.fromEntries(
    Object.entries(responses).flatMap(([status, { content }]) => bodies(`answer ${status}`, content)),
  );

const object = (properties: Record<string, Schema>): Schema => ({ type: 'object', properties });

/** These parameters always refused what their patterns exclude, although released documents have no pattern for them. */
const CORRECTED = /^\.query\.(filter|offer)\[\]: pattern had no limit/;

/** One line for each broken promise: the route, the field and what has changed. */
export const apiBreaks = (released: ApiDocument, today: ApiDocument): string[] => {
  const compareRequests = schemaBreaks(released, today, 'request');
  const compareAnswers = schemaBreaks(released, today, 'answer');

  const routeBreaks = (route: Route, now: Route | undefined): string[] => {
    if (now === undefined) return [': was removed'];
    // No body is read as an empty one.
    const before = { ...(now.requestBody && { body: NO_FIELDS }), ...requestOf(route) };
    return [
      ...compareRequests(object(before), object(requestOf(now))),
      ...compareAnswers(object(answersOf(route)), object(answersOf(now))),
    ]
      .filter(({ place, reason }) => !CORRECTED.test(`${place}: ${reason}`))
      .map(({ place, reason }) => `, ${place.slice(1)}: ${reason}`);
  };

  const servers = new Set(today.servers.map(({ url }) => url));
  return [
    ...released.servers.filter(({ url }) => !servers.has(url)).map(({ url }) => `server ${url}: was removed`),
    ...Object.entries(released.paths).flatMap(([path, methods]) =>
      Object.entries(methods).flatMap(([method, route]) =>
        routeBreaks(route, today.paths[path]?.[method]).map(
          (found) => `${method.toUpperCase()} ${path}${found}`,
        ),
      ),
    ),
  ];
};
