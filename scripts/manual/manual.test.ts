/** The built manual: no link in it or to it is dead, and its search finds what people look for. */
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { VIEWS } from '../../src/console/ui/layout/views.ts';
import { actionForms } from '../../src/console/api-hooks/action-forms.ts';
import { find, queryWordsOf, type Passage } from '../../src/app/manual/find.ts';
import { MANUAL_PAGES, manualPageOf } from '../../src/console/ui/manual-pages.ts';
import { addressOf } from './addresses.ts';
import { filesOf, readManual, titlesOf, type Files } from './manual.ts';
import { readPage } from './page.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const manual = readManual(root);
const built = filesOf(manual);

const SITE = 'https://host.test/deep/lab/';
/** The console, and what Vite builds for the manual. The journey loads these. */
const BUILT_ELSEWHERE = ['index.html', 'manual/manual.js', 'manual/manual.css'];

/** Follows a link as a browser would, on a host that has the build in a folder. */
const isDead = (files: Files, from: string, link: string): boolean => {
  if (link.startsWith('https:')) return false;
  const { href, hash } = new URL(link, SITE + from);
  if (!href.startsWith(SITE)) return true;
  const path = href
    .replace(/[?#].*/, '')
    .replace(/\/$/, '/index.html')
    .slice(SITE.length);
  if (!files.has(path)) return !BUILT_ELSEWHERE.includes(path) && !existsSync(join(root, 'public', path));
  return hash !== '' && !String(files.get(path)).includes(` id="${decodeURIComponent(hash.slice(1))}"`);
};

const pagesIn = (files: Files) => [...files].filter(([path]) => path.endsWith('.html')) as [string, string][];

const deadLinks = (files: Files): string[] =>
  pagesIn(files).flatMap(([path, html]) =>
    [...html.matchAll(/ (?:href|src)="([^"]*)"/g)]
      .filter(([, link]) => isDead(files, path, link))
      .map(([, link]) => `${path}: ${link}`),
  );

const builtFrom = (sources: Record<string, string>): Files => {
  const folder = mkdtempSync(join(tmpdir(), 'failover-lab-manual-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const all = { 'index.html': readFileSync(join(root, 'index.html'), 'utf8'), ...sources };
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return filesOf(readManual(folder));
};

describe('the pages', () => {
  it('have no dead link or anchor', () => {
    expect(deadLinks(built)).toEqual([]);
  });

  it('include every page of docs, each with its place in the navigation', () => {
    const pages = globSync('docs/**/*.md', { cwd: root }).map((path) =>
      addressOf(path.replaceAll('\\', '/')),
    );
    const unlisted = pages.filter((page) => !String(built.get(page)).includes('aria-current="page"'));
    expect(unlisted).toEqual(['manual/index.html']);
  });

  it('have the policy of the console, and nothing that it forbids', () => {
    const forbidden = /<style|<script>|<[^<>]* (style|on\w+)=/;
    const faulty = pagesIn(built).filter(
      ([, html]) => forbidden.test(html) || !html.includes("script-src 'self'"),
    );
    expect(faulty.map(([path]) => path)).toEqual([]);
  });

  it('given links to a source file, a missing page, a missing heading and a folder, then only the first is alive', () => {
    const files = builtFrom({
      'docs/README.md': '# Manual\n\n[a](../src/a.ts) [b](gone.md) [c](#gone) [d](../src)',
      'src/a.ts': 'export {};',
    });
    expect(String(files.get('manual/project/src/a.ts.txt'))).toBe('export {};');
    expect(deadLinks(files)).toEqual([
      'manual/index.html: gone.html',
      'manual/index.html: #gone',
      'manual/index.html: project/src.txt',
    ]);
  });

  it("given headings with signs, code and a repetition, then their anchors are GitHub's", () => {
    const text =
      '# Time, Undo & drills\n## What "the same" means?\n## `Get-VM` in *R2*\n## Limits\n## Limits';
    expect(readPage('docs/a.md', text).sections.map(({ anchor }) => anchor)).toEqual([
      'time-undo--drills',
      'what-the-same-means',
      'get-vm-in-r2',
      'limits',
      'limits-1',
    ]);
  });

  it.each([
    ['manual/overview.html', 'pictures/overview.png'],
    ['manual/project/index.html', '../failover.gif'],
  ])('given %s, then %s has its size and links to itself', (page, picture) => {
    expect(built.get(page)).toMatch(
      new RegExp(`href="${picture}"><img src="${picture}" alt="[^"]+" width="1280" height="720">`),
    );
  });

  it('given text that looks like HTML, then it is shown as text', () => {
    expect(readPage('docs/a.md', '# A\n\nType <name> here').html).toContain('Type &#60;name&#62; here');
  });
});

describe('the links of the console', () => {
  const titles = Object.values(MANUAL_PAGES).flat();
  const sources = globSync('src/**/*.{ts,tsx}', { cwd: root })
    .filter(
      (path) =>
        !/\.test\.|manual-pages|\b(simulation|testing|model|worker|story)\b|^src.(learn.(drill|lesson|practice|trainer)|powershell.(?!view))/.test(
          path,
        ),
    )
    .map((path) => readFileSync(join(root, path), 'utf8'))
    .join('\n');

  it('lead to pages and headings that exist', () => {
    const written = [...sources.matchAll(/['"]manual\/([^'"]*)['"]/g)].map(([, page]) => page);
    const links = [
      ...Object.keys(MANUAL_PAGES),
      ...VIEWS.map((view) => view.manual),
      ...titlesOf(manual).map(({ page }) => page),
      ...written,
    ];
    expect(links.filter((link) => isDead(built, 'manual/', link))).toEqual([]);
  });

  it('are there for every view', () => {
    expect(VIEWS.map(({ title }) => title).filter((title) => !manualPageOf(title))).toEqual([]);
  });

  it('name each title once, and none that the console lacks', () => {
    const forms = new Set(actionForms().map(({ title }) => title));
    const isUsed = (title: string) =>
      forms.has(title) || [`"${title}"`, `'${title}'`, `\`${title}: `].some((text) => sources.includes(text));
    expect(titles.filter((title, at) => !isUsed(title) || titles.indexOf(title) !== at)).toEqual([]);
  });
});

describe('the search', () => {
  const passages = JSON.parse(String(built.get('manual/search.json'))) as Passage[];
  const found = (query: string) => find(passages, queryWordsOf(query));

  it.each([
    ['force quorum', 'rules/quorum-and-witness.html', 'force-quorum'],
    ['What is the recovery plan?', 'console.html', 'the-recovery-plan'],
    ['EXIT CODE', 'command-line.html', 'exit-codes'],
    ['years ahead', 'years-ahead.html', undefined],
  ])('given "%s", then the section with that heading is first', (query, page, anchor) => {
    const [{ passage, isInText }] = found(query);
    expect([passage.page, passage.anchor, isInText]).toEqual([page, anchor, false]);
  });

  it.each([
    ['ransomware', 'disasters.html'],
    ['fire', 'disasters.html'],
    ['layers', 'overview.html'],
    ['changelog', 'project/CHANGELOG.html'],
  ])('given "%s", then a page about the project is first only if that is its title', (query, page) => {
    expect(found(query)[0].passage.page).toBe(page);
  });

  it('given words of a row in a table, then that row is the excerpt', () => {
    const [{ passage, excerpt, isInText }] = found('F-05 0x9E');
    expect([passage.page, isInText]).toEqual(['rules/nodes.html', true]);
    expect(excerpt).toMatch(/^F-05 · Heartbeats/);
  });

  it('given a word that no page has, or the signs of a pattern, then nothing is found', () => {
    expect([...found('quorum xylophone'), ...found('a(b[c*d\\e')]).toEqual([]);
  });
});
