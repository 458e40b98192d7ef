/** The tables of `docs/rules`: each rule has one number, and the source and the tables name only what exists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { OS_KEYS } from '../../src/simulation/domain/versions/cluster-os.ts';
import { FAULT_CATALOGUE } from '../../src/simulation/domain/faults.ts';
import { ALL_RULES, ALWAYS, RULES } from '../../src/testing/planted-bugs/documented-rules.ts';
import { caseNames } from '../golden-cases.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const known = new Set(ALL_RULES.map(({ number }) => number));

const NUMBER = /\b(?:[RFILG]|BP)-\d{2,3}\b/g;

const sources = ['bench', 'e2e', 'mocks', 'scripts', 'src'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name))
    .map((name) => join(folder, name)),
);

const numbered = (letter: string, most: number): string[] =>
  Array.from({ length: most }, (_, i) => `${letter}-${String(i + 1).padStart(2, '0')}`);

describe('the rules', () => {
  it('have one number each', () => {
    const numbers = ALL_RULES.map(({ number }) => number);
    expect(numbers.filter((number, i) => numbers.indexOf(number) !== i)).toEqual([]);
  });

  it('have each number that the source, a scenario or another rule names', () => {
    const files = [...sources, ...caseNames().map((name) => `scenarios/${name}/case.json`)];
    const missing = files.flatMap((file) =>
      [...read(file).matchAll(NUMBER)]
        .filter(([number]) => !known.has(number))
        .map(([it]) => `${file}: ${it}`),
    );
    const inRules = ALL_RULES.flatMap(({ text }) => text.match(NUMBER) ?? []).filter((it) => !known.has(it));
    expect([...missing, ...inRules]).toEqual([]);
  });

  it('have the rule of each fault', () => {
    const all = Object.entries(FAULT_CATALOGUE);
    expect(
      all.filter(([, { rule }]) => rule !== undefined && !known.has(rule)).map(([name]) => name),
    ).toEqual([]);
  });

  it('name a scenario or a file that shows them', () => {
    const scenarios = new Set(caseNames());
    const shows = (it: string) => (/[/.]/.test(it) ? existsSync(join(root, it)) : scenarios.has(it));
    const wrong = RULES.filter(({ shownBy }) => shownBy.length === 0 || !shownBy.every(shows));
    expect(wrong.map(({ number }) => number)).toEqual([]);
  });

  it('name every scenario', () => {
    const named = new Set(RULES.flatMap(({ shownBy }) => shownBy));
    expect(caseNames().filter((name) => !named.has(name))).toEqual([]);
  });
});

describe('the versions of a rule', () => {
  const SOURCES = [...read('docs/rules/sources.md').matchAll(/^\| \*\*(.+?)\*\* \|/gm)].map(
    ([, name]) => name!,
  );
  const VERSION = `(?:${OS_KEYS.map((os) => os.replace('R2', ' R2')).join('|')})`;
  const RANGE = new RegExp(`^(?:all|(?:from |to |${VERSION} to )?${VERSION})$`);

  const isStated = (versions: string): boolean => {
    const [range = '', basis] = versions.split(': ');
    if (!RANGE.test(range)) return false;
    if (basis === undefined) return /^(?:to )?2008(?: R2)?$/.test(range);
    const names = basis.replace(/, in part$/, '').split(', ');
    return basis === 'unconfirmed' || basis === 'model' || names.every((name) => SOURCES.includes(name));
  };

  it('are stated in every row, with a listed source or as unconfirmed', () => {
    const wrong = RULES.filter(({ versions }) => !isStated(versions));
    expect(wrong.map(({ number, versions }) => `${number}: "${versions}"`)).toEqual([]);
  });

  it.each(['', 'all', 'from 2008 R2', 'from 2013: model', 'all: Hearsay', 'all: in part', 'unconfirmed'])(
    'are not stated by "%s"',
    (versions) => expect(isStated(versions)).toBe(false),
  );

  it('name sources that are listed once each, in alphabetical order', () => {
    expect(SOURCES).toEqual([...new Set(SOURCES)].toSorted((a, b) => a.localeCompare(b, 'en')));
  });
});

describe('what always holds', () => {
  it('has every rule once, in order', () => {
    expect(ALWAYS.map(({ number }) => number)).toEqual([
      ...numbered('I', 43),
      ...numbered('L', 10),
      ...numbered('G', 2),
    ]);
  });

  it.each(ALWAYS.map(({ number, shownBy }) => [number, shownBy] as const))(
    '%s is checked where its row says',
    (number, files) => {
      const engine = files.filter((file) => !/^(src|e2e)\//.test(file));
      const others = files.filter((file) => !engine.includes(file));
      expect(engine).not.toEqual([]);
      expect(engine.filter((file) => !read(`src/simulation/engine/${file}`).includes(number))).toEqual([]);
      expect(others.filter((file) => !existsSync(join(root, file)))).toEqual([]);
    },
  );
});
