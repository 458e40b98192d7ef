import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { proseSearchesIn } from './sentences.ts';

/** The searches that remain in each file, and why. Remove an entry with its search. */
const EXCEPTIONS: Record<string, [why: string, ...searches: string[]]> = {
  'app/datacenters/version-name.ts': ['the name is typed by the user', String.raw`/ on 20\d\d( R2)?$/`],
  'app/help-dialog.tsx': [
    'typography: keys are set apart from the words between them',
    '/(, | … | or the | or )/',
  ],
  'app/learn/catalog.ts': [
    '`takes` is free text in the formats of drills and stories',
    '/ minute.*/',
    '/ second.*/',
  ],
  'app/story-files.ts': ['the problems of a file have no kind', "'datacenter file'"],
  'explain/picture/moves.ts': ['stored events have the words in their data', '/^ from /'],
  'explain/service-state.tsx': ['a capital letter, unless a name comes first', '/^(the|no) /'],
  'features/learn/lesson/task.tsx': ['the text is that of a lesson file', "' (Ctrl+K)'"],
  'features/map/chip.tsx': ['a part has one text for all views', '`${name} `'],
  'features/map/node-rows.ts': ['a part has one text for all views', "'. '"],
  'features/new-datacenter/preview.tsx': ['typography: the unit stands once', "' GB'"],
  'features/scripts/in-cluster.ts': ['the syntax of cmd.exe', "'rem '"],
  'features/stage/picture/machines.ts': ['a tile has one text for all views', "' left'"],
  'features/stage/picture/servers.ts': ['a part has one text for all views', '/(?<!^No) .*/'],
  'features/stage/stage.tsx': ['typography: lines break between sentences', String.raw`/(?<=^[^.]*\.) /`],
};

it('given the sources of the window, then only the listed places search a text for words', () => {
  const files = globSync('{app,explain,features,store}/**/*.{ts,tsx}', { cwd: 'src' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/\.test\.|\/testing\//.test(file));
  expect(files.length).toBeGreaterThan(500);
  const found = files.flatMap((file) =>
    proseSearchesIn(file, readFileSync(`src/${file}`, 'utf8')).map((search) => `${file} ${search}`),
  );
  const allowed = Object.entries(EXCEPTIONS).flatMap(([file, [, ...searches]]) =>
    searches.map((search) => `${file} ${search}`),
  );
  expect(found.toSorted()).toEqual(allowed.toSorted());
});

it.each([
  '/^(has no power|is off)$/.test(text);',
  "text.replace(/^ was /, ' were ');",
  "text.split(': ');",
  String.raw`text.split(/(?<=\.) /);`,
  "use.startsWith('Guest cluster');",
  'cause.startsWith(`${name} `);',
  'const PLURAL = /(process|resource)(?= of)/;',
])('given %s, then it is found', (code) => {
  expect(proseSearchesIn('new.ts', code)).toHaveLength(1);
});

it.each([
  "id.startsWith('host:');",
  "ids.split(' ');",
  String.raw`/^\d+ [a-z]+$/.test(typed);`,
  "template.replace('{name}', 'two words');",
])('given %s, which reads no prose, then it is allowed', (code) => {
  expect(proseSearchesIn('new.ts', code)).toEqual([]);
});
