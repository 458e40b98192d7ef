/** Makes requests from `openapi.json` alone, as a generated client would, and checks requests and answers against it. */
import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { Dice } from '../../src/simulation/engine/testing/dice.ts';

type Schema = {
  $ref?: string;
  type?: string | string[];
  const?: unknown;
  enum?: unknown[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  properties?: Record<string, Schema>;
  required?: string[];
  items?: Schema;
  minItems?: number;
  minimum?: number;
  maximum?: number;
  pattern?: string;
};
type Content = Record<string, { schema: Schema }>;
type Parameter = { in: string; name: string; required?: boolean; schema: Schema };

export type Route = {
  method: string;
  path: string;
  operationId: string;
  parameters: Parameter[];
  requestBody?: { required?: boolean; content: Content };
  responses: Record<string, { content: Content }>;
};

const { paths, components } = JSON.parse(
  readFileSync(new URL('../../public/openapi.json', import.meta.url), 'utf8').replaceAll(
    '"#/components/',
    '"api#/components/',
  ),
) as { paths: Record<string, Record<string, Route>>; components: { schemas: Record<string, Schema> } };

export const ROUTES: Route[] = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, route]) => ({ ...route, path, method: method.toUpperCase() })),
);

const ajv = new Ajv2020({ strict: false, validateFormats: false, inlineRefs: false }).addSchema(
  { components },
  'api',
);

/** Returns why a value does not match a schema of the document, or null if it does. */
const mismatchOf = (schema: Schema, value: unknown): string | null =>
  ajv.validate(schema, value) ? null : `${ajv.errorsText()} ${JSON.stringify(ajv.errors?.[0].params)}`;

/** Candidate texts for fields with a pattern, including names from the sample datacenters. */
const TEXTS = String.raw`Data|VM-SQL01|Web server|DNS|vmguest.iso|Ünïcode|<b>|| |main|€|\\FS1\Witness|SCSI 0:1
00-15-5D-00-00-01|10.0.0.9|vm:1|vm:1,vm:2|host:1|cluster:1|vm:1>host:2|id:vm:1|name:VM|vm:vm:1|state:Up
startVm vm:1-3|quickMigrate vm:1 host:1-2|injectFault {"kind":"nodePowerLoss","host":"host:1"}`
  .split(/[|\n]/)
  .concat('vms|running', 'memory|host:1');

const ID = /^\^(\w+):\(0/;

const textFor = (schema: Schema, dice: Dice): string => {
  const kind = ID.exec(schema.pattern ?? '')?.[1];
  if (kind) return `${kind}:${dice.pick([1, 1, 1, 2, 2, 3, 4, 99])}`;
  const fitting = TEXTS.filter((text) => mismatchOf(schema, text) === null);
  return dice.pick(fitting.length > 0 && dice.roll() < 0.9 ? fitting : TEXTS);
};

/** Stays within a day of simulated time, because a request that advances the clock waits for it. */
const LARGEST = 86_400_000;

const numberFor = ({ minimum = 0, maximum = LARGEST }: Schema, dice: Dice): number => {
  const [least, most] = [Math.max(minimum, -1), Math.min(maximum, LARGEST)];
  return dice.pick([least, most, Math.min(least + dice.below(5_000), most), Math.min(least + 1, most)]);
};

const objectFor = ({ properties = {}, required = [] }: Schema, dice: Dice): object => {
  const share = Math.min(0.5, 2 / Object.keys(properties).length);
  const given = Object.entries(properties).filter(([name]) => required.includes(name) || dice.roll() < share);
  return Object.fromEntries(given.map(([name, schema]) => [name, valueFor(schema, dice)]));
};

const WRONG = [null, -1, 0.5, 'text', true, [], {}];

/** Returns a random value that usually matches the schema. */
const valueFor = (schema: Schema, dice: Dice): unknown => {
  if (schema.$ref) return valueFor(components.schemas[schema.$ref.split('/').at(-1)!], dice);
  if (dice.roll() < 0.02) return dice.pick(WRONG);
  if ('const' in schema) return schema.const;
  if (schema.enum) return dice.pick(schema.enum);
  const variants = schema.anyOf ?? schema.oneOf;
  if (variants) return valueFor(dice.pick(variants), dice);
  const type = dice.pick([schema.type].flat());
  if (type === 'object') return objectFor(schema, dice);
  if (type === 'array')
    return Array.from({ length: (schema.minItems ?? 0) + dice.below(2) }, () =>
      valueFor(schema.items ?? {}, dice),
    );
  if (type === 'string') return textFor(schema, dice);
  if (type === 'integer' || type === 'number') return numberFor(schema, dice);
  return type === 'boolean' ? dice.roll() < 0.5 : null;
};

/** Decides whether to send a parameter. `branch` and `asOf` are rare, because they would get most actions refused. */
const isSent = ({ in: place, name, required }: Parameter, dice: Dice): boolean =>
  required === true ||
  (place === 'query' && dice.roll() < (name === 'branch' || name === 'asOf' ? 0.02 : 0.3));

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

export const requestFor = (route: Route, dice: Dice) => {
  const query = new URLSearchParams();
  let { path } = route;
  for (const parameter of route.parameters.filter((one) => isSent(one, dice))) {
    const value = valueFor(parameter.schema, dice);
    if (parameter.in === 'path')
      path = path.replace(`{${parameter.name}}`, encodeURIComponent(textOf(value) || '-'));
    else for (const one of [value].flat()) query.append(parameter.name, textOf(one));
  }
  const schema = route.requestBody?.content['application/json'].schema;
  const body = schema && dice.roll() < 0.95 ? valueFor(schema, dice) : undefined;
  const isBodyValid = body === undefined ? !route.requestBody?.required : mismatchOf(schema!, body) === null;
  return { request: `${route.method} ${path}?${query}`, body, isBodyValid };
};

/** Returns why a response does not match the document, or null if it does. */
export const mismatchOfAnswer = async ({ responses }: Route, response: Response): Promise<string | null> => {
  const described = responses[response.status] ?? responses[`${String(response.status)[0]}XX`];
  const type = response.headers.get('Content-Type')!;
  const schema = described?.content[type]?.schema;
  return schema ? mismatchOf(schema, await response.json()) : `no answer ${response.status} as ${type}`;
};
