/** Changes that are planted in a released document: each that breaks a promise is reported by its place, and no other. */
import { expect, it } from 'vitest';
import { apiBreaks } from './api-breaks.ts';
import { readCopy } from './released.ts';
import type { SchemaDocument } from './schema-alternatives.ts';
import { schemaBreaks } from './schema-breaks.ts';

type Place = readonly (string | number)[];
/** A value of the document that is replaced by another, or removed by `undefined`. */
type Planted = [change: string, at: Place, to: unknown];

const CHECKPOINT = '/virtual-machines/{vm}/create-checkpoint';
const DISK = '/virtual-machines/{vm}/convert-disk';
const MOVE = '/groups/{group}/move';
const EVICT = '/hosts/{host}/evict';
const MEMORY = '/virtual-machines/{vm}/memory';
const DEPARTURES = '/hosts/{host}/departures';
const PATHS = [CHECKPOINT, DISK, MOVE, EVICT, MEMORY, DEPARTURES];

const released = readCopy('7ff4477', 'openapi');
/** Only the paths that are changed here: comparing all of them each time takes ten times as long. */
const api = {
  ...released,
  paths: Object.fromEntries(
    [...PATHS, '/power', '/faults', '/events', '/performance', '/transport'].map((path) => [
      path,
      released.paths[path],
    ]),
  ),
};
const file = readCopy('7ff4477', 'scenario.schema');

const valueAt = (document: object, place: Place): unknown =>
  place.reduce<unknown>((value, step) => {
    expect(value).toHaveProperty([step]);
    return (value as Record<string, unknown>)[step];
  }, document);

const planted = <T extends object>(document: T, at: Place, to: unknown): T => {
  const copy = structuredClone(document);
  const parent = valueAt(copy, at.slice(0, -1)) as Record<string, unknown>;
  if (to === undefined) delete parent[at.at(-1)!];
  else parent[at.at(-1)!] = to;
  return copy;
};

const body = (path: string): Place =>
  ['paths', path, 'post', 'requestBody', 'content'].concat('application/json', 'schema');
const parameter = (path: string, name: string): Place => {
  const [method] = Object.keys(api.paths[path]);
  const index = api.paths[path][method].parameters!.findIndex((one) => one.name === name);
  return ['paths', path, method, 'parameters', index];
};
const answer = (name: string): Place => ['components', 'schemas', name];

const speed: Place = [...answer('TransportOrder'), 'oneOf', 2, 'properties', 'speed'];
const text = { type: 'string' };
const newFault = { type: 'object', properties: { kind: { const: 'flood' } }, required: ['kind'] };
const [, ...laterFaults] = valueAt(api, [...body('/faults'), 'oneOf']) as object[];
const power = api.paths['/power'].get;

it.each<[...Planted, broken: string]>([
  ['a path is gone', ['paths', '/power'], undefined, 'GET /power: was removed'],
  ['a method is gone', ['paths', '/faults', 'post'], undefined, 'POST /faults: was removed'],
  [
    'another status means success',
    ['paths', '/power', 'get', 'responses'],
    { '201': power.responses['200'], '4XX': power.responses['4XX'], '5XX': power.responses['5XX'] },
    'GET /power, answer 200: was removed',
  ],
  ['the API has moved', ['servers', 0, 'url'], './api/v2', 'server ./api/v1: was removed'],
  [
    'a value is gone',
    [...body(DISK), 'properties', 'type', 'enum'],
    ['fixed'],
    `POST ${DISK}, body.type: "dynamic" is no longer accepted`,
  ],
  [
    'a field has another type',
    [...body(CHECKPOINT), 'properties', 'checkpoint', 'type'],
    'integer',
    `POST ${CHECKPOINT}, body.checkpoint: string is no longer accepted`,
  ],
  [
    'a text must be shorter',
    [...body(CHECKPOINT), 'properties', 'checkpoint', 'maxLength'],
    99,
    `POST ${CHECKPOINT}, body.checkpoint: maxLength was 100, is now 99`,
  ],
  [
    'a part of a schema limits the text',
    [...body(CHECKPOINT), 'properties', 'checkpoint'],
    { type: 'string', allOf: [{ minLength: 1 }, { maxLength: 99 }] },
    `POST ${CHECKPOINT}, body.checkpoint: maxLength was 100, is now 99`,
  ],
  [
    'a number of a list is gone',
    [...speed, 'anyOf', 2],
    undefined,
    'PUT /transport, body(kind: speed).speed: 20 is no longer accepted',
  ],
  [
    'an empty text is refused',
    [...body(CHECKPOINT), 'properties', 'description', 'minLength'],
    1,
    `POST ${CHECKPOINT}, body.description: minLength had no limit, is now 1`,
  ],
  [
    'a pattern changes',
    [...parameter('/events', 'host'), 'schema', 'pattern'],
    '^host:[1-9]$',
    'GET /events, query.host: pattern was "^host:(0|[1-9][0-9]{0,8})$", is now "^host:[1-9]$"',
  ],
  [
    'a pattern excludes a listed value',
    [...parameter('/events', 'level'), 'schema'],
    { type: 'string', pattern: '^(info|warning|error)$' },
    'GET /events, query.level: "critical" is no longer accepted',
  ],
  [
    'any text gives way to a list',
    [...body(CHECKPOINT), 'properties', 'checkpoint'],
    { enum: ['Before SP1', 'After SP1'] },
    `POST ${CHECKPOINT}, body.checkpoint: now accepts listed values only`,
  ],
  [
    'a list must be shorter',
    [...parameter('/performance', 'key'), 'schema', 'maxItems'],
    10,
    'GET /performance, query.key: maxItems was 64, is now 10',
  ],
  [
    'a number must be smaller',
    [...parameter('/events', 'limit'), 'schema', 'maximum'],
    500,
    'GET /events, query.limit: maximum was 1000, is now 500',
  ],
  [
    'every value is refused',
    [...body(DISK), 'properties', 'disk'],
    { not: {} },
    `POST ${DISK}, body.disk: not had no limit, is now {}`,
  ],
  [
    'null is refused',
    [...body(MOVE), 'properties', 'to', 'anyOf', 1],
    undefined,
    `POST ${MOVE}, body.to: null is no longer accepted`,
  ],
  [
    'a variant is gone',
    [...body('/faults'), 'oneOf'],
    laterFaults,
    'POST /faults, body: object(kind: nodePowerLoss) is no longer accepted',
  ],
  [
    'a field of one variant is gone',
    [...body('/faults'), 'oneOf', 1, 'properties', 'host'],
    undefined,
    'POST /faults, body(kind: blueScreen).host: was removed',
  ],
  ['a parameter is gone', parameter('/events', 'vm'), undefined, 'GET /events, query.vm: was removed'],
  [
    'a header is gone',
    parameter(DISK, 'Idempotency-Key'),
    undefined,
    `POST ${DISK}, header.Idempotency-Key: was removed`,
  ],
  [
    'an optional parameter is required',
    [...parameter('/events', 'level'), 'required'],
    true,
    'GET /events, query.level: was optional, is now required',
  ],
  [
    'an optional field is required',
    [...body(CHECKPOINT), 'required'],
    ['checkpoint', 'description'],
    `POST ${CHECKPOINT}, body.description: was optional, is now required`,
  ],
  [
    'a new field is required',
    body(EVICT),
    { type: 'object', properties: { reason: text }, required: ['reason'] },
    `POST ${EVICT}, body.reason: is new and required`,
  ],
  [
    'a request without a body needs one',
    ['paths', '/faults', 'delete', 'requestBody'],
    { content: { 'application/json': { schema: { type: 'object', required: ['reason'] } } } },
    'DELETE /faults, body.reason: is new and required',
  ],
  [
    'a field of an answer is gone',
    [...answer('HostDraw'), 'properties', 'watts'],
    undefined,
    'GET /power, answer 200.items[].watts: was removed',
  ],
  [
    'a field of an answer has another type',
    [...answer('HostDraw'), 'properties', 'watts', 'type'],
    'string',
    'GET /power, answer 200.items[].watts: can now be string',
  ],
  [
    'a field of an answer can be null',
    [...answer('HostDraw'), 'properties', 'busy', 'type'],
    ['number', 'null'],
    'GET /power, answer 200.items[].busy: can now be null',
  ],
  [
    'a field of an answer can be missing',
    [...answer('HostDraw'), 'required'],
    ['host', 'busy', 'parked'],
    'GET /power, answer 200.items[].watts: was always present, is now optional',
  ],
  [
    'a value of an answer has another name',
    [...answer('Memory'), 'properties', 'status', 'anyOf', 0, 'enum'],
    ['Healthy', 'Low', 'Warning'],
    `GET ${MEMORY}, answer 200.status: "OK" is no longer returned`,
  ],
])('given a released API, when %s, then the route and the field are reported', (_, at, to, broken) => {
  expect(apiBreaks(api, planted(api, at, to))).toEqual([broken]);
});

it.each<Planted>([
  ['nothing changes', ['servers', 0, 'url'], './api/v1'],
  ['a route is new', ['paths', '/racks'], { get: power }],
  ['a request field is new', [...body(DISK), 'properties', 'reason'], text],
  ['a required field becomes optional', [...body(DISK), 'required'], ['disk']],
  ['a request accepts one value more', [...body(DISK), 'properties', 'type', 'enum', 2], 'differencing'],
  ['a request accepts any text', [...body(DISK), 'properties', 'type'], { type: 'string', maxLength: 7 }],
  ['a list of values is written another way', speed, { enum: [1, 5, 20, 100, 'max'] }],
  ['a type stands beside the values', [...speed, 'type'], ['number', 'string']],
  ['a text may be longer', [...body(DISK), 'properties', 'disk', 'maxLength'], 200],
  [
    'a pattern gets an alternative',
    [...parameter('/events', 'host'), 'schema', 'pattern'],
    '^host:(0|[1-9][0-9]{0,8})$|^node:[1-9]$',
  ],
  ['a variant is new', [...body('/faults'), 'oneOf', laterFaults.length + 1], newFault],
  ['an answer has a new field', [...answer('HostDraw'), 'properties', 'volts'], text],
  ['an answer has a new value', [...answer('Departure'), 'properties', 'how', 'enum', 3], 'turnOff'],
  [
    'an answer has a new number',
    [...answer('Transport'), 'properties', 'speed', 'anyOf', 5],
    { type: 'number', const: 0.5 },
  ],
  ['an answer is never null', [...answer('Memory'), 'properties', 'demandMB', 'type'], 'number'],
  ['a description changes', [...answer('Memory'), 'properties', 'demandMB', 'description'], 'Memory Demand'],
])('given a released API, when %s, then nothing is reported', (_, at, to) => {
  expect(apiBreaks(api, planted(api, at, to))).toEqual([]);
});

const vm: Place = ['properties', 'vms', 'items', 'properties'];
const orders: Place = ['properties', 'orders', 'items', 'oneOf'];
const [migrate, ...otherOrders] = valueAt(file, orders) as { properties: object }[];
const only = (...names: string[]) => ({
  ...migrate,
  properties: { ...migrate.properties, do: { enum: names } },
});
const fileBreaks = (changed: SchemaDocument) => schemaBreaks(file, changed, 'request')(file, changed);

it.each<[...Planted, place: string, reason: string]>([
  ['needs more memory', [...vm, 'ramMB', 'minimum'], 64, '.vms[].ramMB', 'minimum was 32, is now 64'],
  ['lacks a field', [...vm, 'app'], undefined, '.vms[].app', 'was removed'],
  [
    'lacks an order',
    orders,
    [only('quickMigrate'), ...otherOrders],
    '.orders[]',
    'object(do: liveMigrate) is no longer accepted',
  ],
])('given the released file format, when it %s, then the field is reported', (_, at, to, place, reason) => {
  expect(fileBreaks(planted(file, at, to))).toEqual([{ place, reason }]);
});

it.each<Planted>([
  ['two orders are described apart', orders, [only('liveMigrate'), ...otherOrders, only('quickMigrate')]],
  ['a schema moves to the definitions', ['properties', 'vms'], { $ref: '#/$defs/vms' }],
])('given the released file format, when %s, then nothing is reported', (_, at, to) => {
  const definitions = { vms: { allOf: [valueAt(file, ['properties', 'vms']) as SchemaDocument] } };
  expect(fileBreaks({ ...planted(file, at, to), $defs: definitions })).toEqual([]);
});

it('given a schema that contains itself, when its inner part changes, then that is reported once', () => {
  const tree = (maxItems: number): SchemaDocument => ({
    type: 'object',
    properties: { parts: { type: 'array', maxItems, items: { $ref: '#' } } },
  });
  const [before, now] = [tree(9), tree(8)];
  expect(schemaBreaks(before, now, 'request')(before, now)).toEqual([
    { place: '.parts', reason: 'maxItems was 9, is now 8' },
  ]);
});
