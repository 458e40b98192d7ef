/** Lessons, drills, hints, stories, the manual and the texts of the console name only controls that exist. */
import { globSync, readFileSync } from 'node:fs';
import { cleanup } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openConsole } from '../console/features/faults/testing/console.tsx';
import { ViewLayout } from '../console/ui/layout/view-layout.tsx';
import type { Action } from '../console/ui/menus/action.ts';
import { PaneEntriesContext } from '../console/ui/layout/column.ts';
import { tabsOf } from '../console/routing/routing.ts';
import { useMenus } from './window/use-menus.ts';

afterEach(cleanup);

const read = (...patterns: string[]) =>
  globSync(patterns)
    .filter((file) => !/\.test\.|testing\//.test(file))
    .map((file) => ({ file, text: readFileSync(file, 'utf8') }));

const withoutComments = (text: string) => text.replaceAll(/\/\*\*[^]*?\*\/|^\s*\/\/.*|^import [^;]*;/gm, '');
const SOURCE = read('src/**/*.{ts,tsx}').map(({ file, text }) => ({ file, text: withoutComments(text) }));
const isLesson = ({ file }: { file: string }) => file.startsWith('src/learn/model/lessons/');
const MANUAL = read('README.md', 'docs/**/*.md');
const CONTENT = read('public/{drills,stories,datacenters,lessons}/**/*.json');

/** Names in italics that are no controls: those of other products, titles, terms and examples. */
const OTHER_NAMES = new Set([
  'GitHub Actions',
  'Publish',
  'Creation Failed',
  'Leave powered on',
  'Intelligent Placement',
  'Plan for Hyper-V scalability in Windows Server',
  'Characterizing Cloud Computing Hardware Reliability',
  'Understanding cluster and pool quorum',
  'Shown by',
  'Our model',
  'A host fails',
  'A host loses its virtual network',
  'A host or the array is slow',
  'Prod Total',
  'Take down Site A',
]);

/** The entries of each menu, and the tabs of Plan. Faults and Actions were menus. */
const entriesByMenu = (): Record<string, string[]> => {
  const lab = openConsole({ nodes: 2, vmsPerNode: 1 });
  const entries: Record<string, string[]> = {
    Plan: tabsOf('cost')!.map(({ title }) => title),
    Faults: [],
    Actions: [],
  };
  const panes: Action[] = [];
  function Menus() {
    for (const { label, actions } of useMenus({ onOpen: () => {}, onSave: () => {}, panes }))
      Reflect.set(
        entries,
        label,
        actions.map((action) => action.label.replace('…', '')),
      );
    return null;
  }
  lab.render(
    <PaneEntriesContext value={(given) => panes.push(...given)}>
      <ViewLayout title="" main={null} sections={[]} />
    </PaneEntriesContext>,
  );
  lab.render(<Menus />);
  return entries;
};

it('given a path such as "File, Open" or a "File menu" in any text, then that menu and its entry exist', () => {
  const entries = entriesByMenu();
  const menus = Object.keys(entries).join('|');
  const path = new RegExp(
    `(?<![\\w{] ?[{,] |\\w)(${menus})(?:(?:,|, then| >) (?!View and Help)([A-Z][\\w ]*)| menu\\b)`,
    'g',
  );
  const named = [...MANUAL, ...CONTENT, ...SOURCE].flatMap(({ file, text }) =>
    Array.from(text.replaceAll('*', '').matchAll(path), ([whole, menu, rest]) => ({
      file,
      whole,
      menu,
      rest,
    })),
  );
  // "File, New datacenter" begins with an entry, but so does "File, Open and choose".
  const exists = ({ menu, rest }: (typeof named)[number]) =>
    entries[menu].some(
      (entry) => !rest || new RegExp(`^${entry}\\b(?! datacenter| with neutral)`).test(rest),
    );
  expect(named.length).toBeGreaterThan(40);
  expect(named.filter((one) => !exists(one)).map(({ file, whole }) => `${file}: ${whole}`)).toEqual([]);
});

it('given a name in italics in a lesson, a drill, a story or the manual, then the console has these words', () => {
  // The synonyms of the search are never shown.
  const shown = [...SOURCE.filter((one) => !isLesson(one) && !one.file.includes('synonyms')), ...CONTENT]
    .map(({ text }) => text.replaceAll(/\*[^*\n]+\*/g, '').replaceAll(/\s+/g, ' '))
    .join('\n');
  const missing = [...MANUAL, ...CONTENT, ...SOURCE.filter(isLesson)].flatMap(({ file, text }) =>
    Array.from(text.replaceAll(/```[^]*?```|`[^`\n]*`/g, '').matchAll(/(?<![*\w])\*([A-Z][^*\n]*)\*(?!\*)/g))
      .flatMap(([, name]) => name.split(/, |: | > |\$\{\w+\}|\b[A-Z][A-Z\d-]{3,}\b|[\d,]*\d/))
      .map((words) => words.replace(/[…?.]$/, '').trim())
      .filter((words) => !shown.includes(words) && !OTHER_NAMES.has(words))
      .map((words) => `${file}: ${words}`),
  );
  expect([...new Set(missing)]).toEqual([]);
});
