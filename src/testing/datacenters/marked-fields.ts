/** Lists every text and number of a setup by its schema, and makes a valid file that has a marked value in one of them. */
import { globSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { EVIDENCE_TOPICS } from '../../simulation/domain/import/evidence.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { datacenterFile } from '../../simulation/scenario/schema/file-schema.ts';

type Node = z.core.JSONSchema.JSONSchema;
type Plain = Record<string, unknown>;

/** `path` has no indexes, and `#` for the keys of a table. `nodes` has the schema of the value at each of its steps. */
export type SetupField = { path: string; nodes: Node[]; type: 'text' | 'number'; pattern?: string };

/** Timed actions and expectations are history, which `neutral-names.test.ts` marks. */
const NO_SETUP = new Set(['$schema', 'orders', 'randomFaults', 'expect']);

const fieldsBelow = (node: Node, steps: string[], nodes: Node[]): SetupField[] => {
  if (NO_SETUP.has(steps[0]) || node.enum || 'const' in node) return [];
  const forms = node.anyOf ?? node.oneOf;
  if (forms) return forms.flatMap((form) => fieldsBelow(form, steps, nodes.with(-1, form)));
  if (node.items) return fieldsBelow(node.items as Node, steps, nodes);
  if (node.propertyNames) return fieldsBelow(node.propertyNames as Node, [...steps, '#'], [...nodes, node]);
  if (node.properties)
    return Object.entries(node.properties as Record<string, Node>).flatMap(([key, inner]) =>
      fieldsBelow(inner, [...steps, key], [...nodes, inner]),
    );
  if ([node.type].flat().every((it) => it === 'boolean' || it === 'null')) return [];
  const type = node.type === 'string' ? 'text' : 'number';
  return [{ path: steps.join('.'), nodes, type, pattern: node.pattern }];
};

export const fieldsOf = (schema: z.ZodType): SetupField[] => {
  const all = fieldsBelow(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }), [], []);
  return [...new Map(all.map((field) => [field.path, field])).values()];
};

export const SETUP_FIELDS = fieldsOf(datacenterFile);

const isPlain = (value: unknown): value is Plain => typeof value === 'object' && value !== null;

export const valuesAt = (data: unknown, [step, ...rest]: readonly string[]): unknown[] => {
  if (Array.isArray(data)) return data.flatMap((one) => valuesAt(one, step ? [step, ...rest] : []));
  if (step === undefined) return data === undefined || data === null ? [] : [data];
  if (!isPlain(data)) return [];
  return step === '#' ? Object.keys(data) : valuesAt(data[step], rest);
};

/** The least that a schema accepts, with `text` in every text. */
const leastOf = (node: Node, text: unknown): unknown => {
  if ('const' in node || node.enum) return node.const ?? node.enum![0];
  const [form] = node.anyOf ?? node.oneOf ?? [];
  if (form) return leastOf(form, text);
  if (node.items) return [leastOf(node.items as Node, text)];
  if (node.type === 'object')
    return Object.fromEntries(
      (node.required ?? []).map((key) => [key, leastOf(node.properties![key] as Node, text)]),
    );
  if (node.type === 'boolean') return true;
  return node.type === 'string' ? String(text) : Math.max(1, node.minimum ?? 1);
};

/** Puts a value into the first object at each step, and creates the objects that are missing. */
const withValue = (file: Plain, { path, nodes }: SetupField, value: unknown): Plain => {
  const [copy, steps] = [structuredClone(file), path.split('.')];
  let owner = copy;
  for (const [i, step] of steps.slice(0, -1).entries()) {
    const isList = Array.isArray(owner[step]) || nodes[i].type === 'array';
    if (valuesAt(owner, [step]).length === 0) owner[step] = leastOf(nodes[i], value);
    if (isList) owner[step] = [owner[step]].flat();
    owner = valuesAt(owner, [step])[0] as Plain;
  }
  const [step, node] = [steps.at(-1)!, nodes.at(-1)!];
  if (step === '#') owner[String(value)] = 1;
  else owner[step] = node.type === 'array' ? [value] : value;
  return copy;
};

const read = (file: string) => JSON.parse(readFileSync(file, 'utf8')) as Plain;

/** Has the fields that no case has, and that are only valid together with others. */
const withRareFields = ({ vms, ...file }: Plain): Plain => {
  const [first, ...others] = vms as Plain[];
  const about = { cluster: 'C', hosts: ['H'], vms: ['V'], volume: 'L' };
  const fixes = [
    { kind: 'mend', evidence: { topic: EVIDENCE_TOPICS[0], ...about, host: 'H', network: 'N', array: 'A' } },
    { kind: 'answer', assumption: { topic: 'witness', ...about }, isYes: true },
    { kind: 'memory', cluster: 'C', gigabytes: 8 },
  ];
  return {
    ...file,
    vms: [{ ...first, dvd: { iso: 'Tools' }, adapters: [{ mac: '02-00-00-00-00-01' }] }, ...others],
    library: [{ kind: 'iso', name: 'Tools', description: 'Drivers' }],
    hostGroups: [{ name: 'Outer' }, { name: 'Inner', parent: 'Outer' }],
    applied: [{ fixes }],
    backupStores: [{ name: 'Shelf' }],
    options: [{ name: 'Offer', setup: { ...file, vms } }],
    proposal: { ownLines: [{ item: 'Care', quantity: 1, option: 'Offer' }] },
    tests: [{ date: '2024-05-06', what: 'Drill', store: 'Shelf', service: 'Picking' }],
  };
};

const withEquipment = (file: Plain): Plain => ({
  ...file,
  equipment: [{ name: 'Gate', site: valuesAt(file, ['sites', 'name'])[0] }],
});

const FILES = globSync(['scenarios/*/case.json', 'public/datacenters/*.json'])
  .toSorted()
  .map(read)
  .concat(
    withRareFields(read('public/datacenters/two-node.json')),
    withEquipment(read('public/datacenters/two-sites.json')),
  )
  .map((file) => Object.fromEntries(Object.entries(file).filter(([key]) => !NO_SETUP.has(key))))
  .filter((file) => parseScenario(file).ok)
  .toSorted((a, b) => JSON.stringify(a).length - JSON.stringify(b).length);

const renamed = (file: Plain, before: unknown, after: unknown): Plain =>
  JSON.parse(JSON.stringify(file).replaceAll(JSON.stringify(before), JSON.stringify(after))) as Plain;

const NAME_PATHS = SETUP_FIELDS.map(({ path }) => path.split('.')).filter((it) => it.at(-1) === 'name');

/** A field can hold a text of its own, or name another object. Then that object is marked, too. */
function* attempts(field: SetupField, mark: string | number): Generator<Plain> {
  const steps = field.path.split('.');
  for (const file of field.type === 'text' ? FILES : [])
    for (const value of new Set(valuesAt(file, steps))) yield renamed(file, value, mark);
  const withOwner = FILES.filter((file) => valuesAt(file, steps.slice(0, -1)).length > 0);
  for (const file of withOwner.length > 0 ? withOwner : FILES.slice(0, 50)) {
    yield withValue(file, field, mark);
    for (const name of new Set(NAME_PATHS.flatMap((it) => valuesAt(file, it))))
      yield withValue(renamed(file, name, mark), field, mark);
  }
}

/** Returns the smallest case or sample that is valid with the mark in this field. */
export const fileWithMark = (field: SetupField, mark: string | number): Plain => {
  const file = attempts(field, mark).find((it) => parseScenario(it).ok);
  if (!file) throw new Error(`No case accepts a mark in ${field.path}. Add it to withRareFields.`);
  return file;
};
