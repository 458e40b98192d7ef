/** Extracts every message of the datacenter file parser from its source code, to reveal those that no test triggers. */
import { readdirSync, readFileSync } from 'node:fs';
import { parseSync } from 'vite';

type Node = { type: string; [field: string]: unknown };

const FOLDER = new URL('../', import.meta.url);

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** Returns the patterns that an expression can produce: both branches of a conditional, and a wildcard for each value. */
const versions = (node: Node): string[] => {
  if (node.type === 'Literal') return [escaped(String(node.value))];
  if (node.type === 'ConditionalExpression')
    return [...versions(node.consequent as Node), ...versions(node.alternate as Node)];
  if (node.type !== 'TemplateLiteral') return ['.*'];
  const values = node.expressions as Node[];
  return (node.quasis as { value: { cooked: string } }[]).reduce<string[]>(
    (before, { value }, i) => {
      const next = values[i] === undefined ? [''] : versions(values[i]);
      return before.flatMap((text) => next.map((more) => text + escaped(value.cooked) + more));
    },
    [''],
  );
};

/** Whether a pattern is a reason or a next step. A schema's requirement counts, because it becomes the next step. */
const isSentence = (text: string): boolean =>
  /^([A-Z\d]|\.\*).*\\\.$/.test(text) || /( needed| allowed)$|^it must be /.test(text);

const isText = ({ type, value }: Node): boolean =>
  type === 'TemplateLiteral' || (type === 'Literal' && typeof value === 'string');

const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null;

const textsIn = (node: Node): string[] =>
  isText(node) ? versions(node) : Object.values(node).filter(isNode).flatMap(textsIn);

/** The messages as patterns, each with its source file. */
export const SENTENCES: readonly [file: string, pattern: string][] = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
  // This module parses no file; its messages are about an open datacenter.
  .filter((file) => file !== 'move-to-version.ts')
  .flatMap((file) =>
    textsIn(parseSync(file, readFileSync(new URL(file, FOLDER), 'utf8')).program as unknown as Node)
      .filter(isSentence)
      .map((pattern): [string, string] => [file, pattern]),
  );
