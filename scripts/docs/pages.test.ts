/** The pages of the documentation: links, paths and commands that they name exist, and their example runs as they say. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { runCase } from '../../src/simulation/replay/conditions/run-case.ts';
import { parseScenarioText } from '../../src/simulation/scenario/parse.ts';
import { CORE, PARTS } from '../layer-table.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const WITH_README = [...CORE, ...PARTS];

const pages = [
  'README.md',
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'released/README.md',
  ...WITH_README.map((folder) => `src/${folder}/README.md`),
  'src/testing/README.md',
  'src/console/view-models/layout/README.md',
  'bench/README.md',
  'e2e/README.md',
  'src/principles.md',
  'src/recipes.md',
  'src/simulation/domain/glossary.md',
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => join('docs', name)),
];

/** The anchors of a page, as Git hosts make them of its headings. */
const anchorsOf = (path: string): string[] =>
  [...read(path).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, '')
      .replaceAll(' ', '-'),
  );

const leadsSomewhere = (page: string, link: string): boolean => {
  const [path, anchor] = link.split('#');
  const target = path === '' ? page : join(dirname(page), path!);
  return existsSync(join(root, target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
};

/** Folders that commands write. A fresh clone lacks them. */
const GENERATED = read('.gitignore').match(/^[\w-]+(?=\/$)/gm)!;

const filesUnder = (folder: string): string[] =>
  readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && !GENERATED.includes(name))
    .flatMap((entry) =>
      entry.isDirectory() ? filesUnder(`${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );

const FILES = filesUnder('').map((file) => `${file}/`);
const TOP_FOLDERS = new Set(FILES.map((file) => file.split('/')[1]));

/** A page may leave out the first folders of a path, and write `*` for a part of a name. */
const exists = (path: string): boolean => {
  const pattern = new RegExp(`/${path.replace(/\/$/, '').replaceAll('.', '\\.').replaceAll('*', '[^/]*')}/`);
  return FILES.some((file) => pattern.test(file));
};

/** Code that is one path or the name of a source file, and in other code the words that begin with a folder of the project. */
const pathsIn = (text: string): string[] => {
  const code = [...text.matchAll(/```.*?```|`([^`]+)`/gs)];
  const alone = code.flatMap(([, span]) =>
    /^[\w*][\w*.-]*(\/[\w*./-]*|\.(tsx?|mjs|css|md))$/.test(span ?? '') ? span! : [],
  );
  const within = code
    .flatMap(([all]) => all.match(/(?<![\w./-])[\w-]+\/[\w*./-]*[\w*/]/g) ?? [])
    .filter((path) => TOP_FOLDERS.has(path.split('/')[0]));
  // The names of file formats look like paths.
  return [...new Set([...alone, ...within])].filter(
    (path) => !/^failover-lab[\w-]*\//.test(path) && ![...GENERATED].includes(path.split('/')[0]),
  );
};

const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };

describe.each(pages)('%s', (page) => {
  const text = read(page);

  it('has no link that leads nowhere', () => {
    const links = [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!);
    const inside = links.filter((link) => !/^https?:/.test(link));
    expect(inside.filter((link) => !leadsSomewhere(page, link))).toEqual([]);
  });

  it('names no file or folder that the project lacks', () => {
    expect(pathsIn(text).filter((path) => !exists(path))).toEqual([]);
  });

  it('names no command that the project lacks', () => {
    const named = [...text.matchAll(/npm run (?:-s )?([\w:-]+)/g)].map(([, name]) => name!);
    expect(named.filter((name) => !Object.hasOwn(scripts, name))).toEqual([]);
  });
});

describe.each(WITH_README)('the README of src/%s', (folder) => {
  const text = read(`src/${folder}/README.md`);

  it('has at most 300 words', () => {
    expect(text.split(/\s+/).filter((word) => /\w/.test(word)).length).toBeLessThanOrEqual(300);
  });

  it('names each subfolder, and the architecture links to it', () => {
    const subfolders = readdirSync(join(root, 'src', folder), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name !== 'testing')
      .map(({ name }) => name);
    expect(subfolders.filter((name) => !text.includes(`\`${name}/\``))).toEqual([]);
    expect(read('ARCHITECTURE.md')).toContain(`](src/${folder}/README.md)`);
  });
});

it('given the pages of the manual, then the index of their folder or of the manual links to each', () => {
  const indexes = ['docs/README.md', 'docs/rules/README.md', 'docs/decisions/README.md'];
  const linked = indexes.flatMap((index) =>
    [...read(index).matchAll(/\]\(([^)#]+)/g)].map(([, path]) => join(dirname(index), path!)),
  );
  const manual = pages.filter((page) => page.startsWith('docs') && page !== join(indexes[0]!));
  expect(manual.filter((page) => !linked.includes(page))).toEqual([]);
});

it('given a page with paths that were moved, then those are found, and other code is left alone', () => {
  const text = [
    '`engine/wiring/core.ts`, `scenario/checks/check-*.ts`, `src/simulation/replay/`, `lab/testing/switches/` and `gone.ts`',
    '`GET /branches/{id}`, `failover-lab/1`, `dist/index.html`, `Host.cuts`',
    '```\nnpm run lab -- run scenarios/gone/case.json mine/story.json\n```',
  ].join('\n');
  expect(pathsIn(text).filter((path) => !exists(path))).toEqual([
    'lab/testing/switches/',
    'gone.ts',
    'scenarios/gone/case.json',
  ]);
});

describe('the example of a datacenter file', () => {
  it('is accepted, and meets its expectations', () => {
    const [, example] = /```json\n(.*?)```/s.exec(read('docs/datacenter-files.md'))!;
    const parsed = parseScenarioText(example!);
    expect(parsed).toMatchObject({ ok: true });
    expect(parsed.ok && runCase(parsed.scenario).wrong).toEqual([]);
  });
});
