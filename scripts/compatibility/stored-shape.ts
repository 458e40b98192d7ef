/**
 * The shape of all that is stored, read from the types of the source: each field that a stored datacenter can have, with
 * its type as it is written there. Types that others refer to are followed, so a change far away is seen as well.
 * The arguments of actions come from their tables of fields instead.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'vite';
import { ACTION_NAMES, argumentsOf } from '../../src/simulation/domain/actions.ts';
import type { ActionField, ActionFields } from '../../src/simulation/domain/actions/field.ts';
import { JOB_KINDS } from '../../src/simulation/domain/actions/job-labels.ts';
import { SIM_EVENTS } from '../../src/simulation/domain/events.ts';
import { RENAMED } from '../../src/simulation/engine/stored/upgrades.ts';
import { lazyRules } from '../../src/simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../src/simulation/engine/wiring/wiring.ts';
// These two add their rules to the lazy ones.
import '../../src/simulation/engine/pool-rules.ts';
import '../../src/simulation/engine/replica-rules.ts';

/** `Vm.disks` and the like, to a type. */
export type Shape = Record<string, string>;

type Node = { type: string; start: number; end: number; [part: string]: unknown };
type Source = {
  code: string;
  types: Map<string, Node>;
  imports: Map<string, { from: string; name: string }>;
};
export type ReadFile = (path: string) => string;

const root = fileURLToPath(new URL('../..', import.meta.url));
const fromDisk: ReadFile = (path) => readFileSync(join(root, path), 'utf8');

/** Where the types of stored things begin. */
const ROOTS: readonly (readonly [file: string, type: string])[] = [
  ['src/simulation/engine/stored/form.ts', 'StoredWorld'],
  ['src/simulation/worker/persistence/journal.ts', 'Stored'],
  ['src/simulation/protocol/saved.ts', 'Saved'],
];

/** The types there are calculated, so their text says nothing. */
const CATALOGUE = 'src/simulation/domain/actions';

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && 'type' in value && typeof value.type === 'string';

const partsOf = (node: Node): Node[] => Object.values(node).flat().filter(isNode);

/** Without comments, and in one line however it was formatted. */
const textOf = (code: string, { start, end }: Node): string =>
  code
    .slice(start, end)
    .replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/^\| |(?<=[<(]) ?\| /g, '')
    .trim();

const readSource = (path: string, readFile: ReadFile): Source => {
  const code = readFile(path);
  const { program, module } = parseSync(path, code);
  const types = new Map<string, Node>();
  for (const statement of program.body) {
    const declared = 'declaration' in statement ? statement.declaration : statement;
    if (declared && declared.type === 'TSTypeAliasDeclaration')
      types.set(declared.id.name, declared.typeAnnotation as unknown as Node);
  }
  const imports = new Map(
    module.staticImports.flatMap(({ moduleRequest, entries }) =>
      entries.map(({ localName, importName }) => [
        localName.value,
        { from: posix.join(dirname(path), moduleRequest.value), name: importName.name ?? localName.value },
      ]),
    ),
  );
  return { code, types, imports };
};

const KINDS = /^'[\w-]+'( \| '[\w-]+')*$/;

/** Which variant of a union an object is, by the first of its fields whose values are words. */
const variantOf = (code: string, object: Node): string => {
  if (object.type !== 'TSTypeLiteral') {
    const variants = partsOf(object).map((part) => variantOf(code, part));
    return variants.find((variant) => variant !== '') ?? '';
  }
  const words = (object.members as Node[])
    .map(({ typeAnnotation }) => (typeAnnotation as Node | undefined)?.typeAnnotation)
    .map((type) => (isNode(type) ? textOf(code, type) : ''))
    .find((text) => KINDS.test(text));
  return words === undefined ? '' : `(${words.replaceAll("'", '')})`;
};

export const shapeOf = (
  roots: readonly (readonly [file: string, type: string])[],
  readFile: ReadFile,
): Shape => {
  const shape: Shape = {};
  const sources = new Map<string, Source>();
  /** Names of types by their file: two files may call different types the same. */
  const seen = new Map<string, string>();
  const sourceOf = (file: string): Source => {
    const source = sources.get(file) ?? readSource(file, readFile);
    sources.set(file, source);
    return source;
  };

  const follow = (file: string, name: string): void => {
    const { types, imports } = sourceOf(file);
    const imported = imports.get(name);
    if (imported?.from.startsWith(CATALOGUE)) return;
    if (imported) return follow(imported.from, imported.name);
    const type = types.get(name);
    const place = `${name} of ${posix.basename(file)}`;
    if (type === undefined || seen.get(name) === file || seen.has(place)) return;
    const label = seen.has(name) ? place : name;
    seen.set(label, file);
    describe(file, label, type);
  };

  const followAll = (file: string, node: Node): void => {
    const name = (node.typeName as { name?: string } | undefined)?.name;
    if (node.type === 'TSTypeReference' && name !== undefined) follow(file, name);
    for (const part of partsOf(node)) followAll(file, part);
  };

  const describeObject = (file: string, path: string, members: readonly Node[]): void => {
    const { code } = sourceOf(file);
    for (const member of members) {
      const key = isNode(member.key) ? textOf(code, member.key) : textOf(code, member);
      const type = (member.typeAnnotation as Node | undefined)?.typeAnnotation as Node | undefined;
      if (type !== undefined) describe(file, `${path}.${key}${member.optional === true ? '?' : ''}`, type);
    }
  };

  /** Objects are told field by field, also where they are one of several things or in a list. */
  const describe = (file: string, path: string, type: Node): void => {
    const { code } = sourceOf(file);
    if (type.type === 'TSParenthesizedType') return describe(file, path, type.typeAnnotation as Node);
    if (type.type === 'TSArrayType') {
      const element = type.elementType as Node;
      if (textOf(code, element).includes('{')) return describe(file, `${path}[]`, element);
    }
    if (type.type === 'TSTypeLiteral') return describeObject(file, path, type.members as Node[]);
    if (type.type === 'TSUnionType' || type.type === 'TSIntersectionType') {
      const all = type.types as Node[];
      const [objects, others] = [
        all.filter((one) => textOf(code, one).includes('{')),
        all.filter((one) => !textOf(code, one).includes('{')),
      ];
      const isUnion = type.type === 'TSUnionType';
      for (const one of objects) describe(file, isUnion ? path + variantOf(code, one) : path, one);
      if (others.length > 0) shape[path] = others.map((one) => textOf(code, one)).join(' | ');
      for (const one of others) followAll(file, one);
      return;
    }
    shape[path] = textOf(code, type);
    followAll(file, type);
  };

  for (const [file, name] of roots) follow(file, name);
  return shape;
};

const wordsOf = (values: readonly unknown[]): string =>
  values.map((value) => (typeof value === 'string' ? `'${value}'` : String(value))).join(' | ');

const typeOf = (field: ActionField): string => {
  if (field.is === 'id') return `${field.of} id`;
  if (field.is === 'list') return `list of ${typeOf(field.of)}`;
  return field.is === 'choice' ? wordsOf(field.among.map(String).toSorted()) : field.is;
};

const linesOf = (path: string, fields: ActionFields): [string, string][] =>
  Object.entries(fields).flatMap(([name, field]) => {
    const own = `${path}.${name}${field.optional ? '?' : ''}`;
    const inner = field.is === 'list' ? field.of : field;
    return [
      [own, typeOf(field) + (field.nullable || field.orNull ? ' | null' : '')] as [string, string],
      ...(inner.is === 'group' ? linesOf(own, inner.fields) : []),
    ];
  });

export const storedShape = (): Shape => ({
  ...shapeOf(ROOTS, fromDisk),
  JobKind: wordsOf(JOB_KINDS),
  ActionName: wordsOf(ACTION_NAMES.toSorted()),
  ...Object.fromEntries(ACTION_NAMES.flatMap((name) => linesOf(`Actions.${name}`, argumentsOf(name)))),
});

/** What is stored by name, and has to be found under it in every later version. */
const names = {
  rules: Object.keys({ ...wiring.rules, ...lazyRules }).toSorted(),
  facts: Object.keys(SIM_EVENTS).toSorted(),
};
type Names = typeof names;

/** What is kept beside the source, to compare with. */
export type Kept = { version: number; names: Names; shape: Shape };
export const KEPT = 'src/simulation/engine/stored/shape.json';
export const keptShape = (): Kept => JSON.parse(fromDisk(KEPT)) as Kept;

/** Names that some version had stay on the list for good. */
export const namesSince = (kept: Names): Names => ({
  rules: [...new Set([...kept.rules, ...names.rules])].toSorted(),
  facts: [...new Set([...kept.facts, ...names.facts])].toSorted(),
});

/** Names that nothing has today, and that aren't renamed either. */
export const lostNames = (kept: Names): string[] =>
  (['rules', 'facts'] as const).flatMap((kind) =>
    kept[kind].filter((name) => !names[kind].includes(RENAMED[kind].get(name) ?? name)),
  );

/** One line for each field that is not as it was. */
export const changes = (before: Shape, now: Shape): string[] =>
  [...new Set([...Object.keys(before), ...Object.keys(now)])].toSorted().flatMap((field) => {
    if (before[field] === now[field]) return [];
    if (before[field] === undefined) return [`${field} was added (${now[field]})`];
    if (now[field] === undefined) return [`${field} was removed`];
    return [`${field} was ${before[field]}, is ${now[field]}`];
  });
