/** `node scripts/keep-release.ts NAME` keeps in `released/NAME` the files that the present version writes. */
import { readdirSync, readFileSync } from 'node:fs';
import { classFiles } from '../e2e/class.ts';
import { AGENDA_FORMAT } from '../src/domain/learn/agenda.ts';
import { attemptScenarioOf } from '../src/domain/learn/drill.ts';
import { progressText } from '../src/domain/learn/progress.ts';
import { solutionAttemptOf } from '../src/learn/drill/judge.ts';
import { bundledDrill } from '../src/learn/drill/testing/drills.ts';
import { writeResult } from '../src/learn/trainer/result-file.ts';
import { sharedContents } from '../src/app/sharing/testing/samples.ts';
import { caseNames } from './golden-cases.ts';
import { writeCopy } from './compatibility/released.ts';

const [release] = process.argv.slice(2);
if (release === undefined) throw new Error('Name the release: node scripts/keep-release.ts NAME');

const root = new URL('../', import.meta.url);
const textOf = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const namesIn = (folder: string): string[] => readdirSync(new URL(folder, root));
const storyOf = (id: string) => ({
  story: textOf(`public/stories/${id}/story.json`),
  datacenter: textOf(`public/stories/${id}/datacenter.json`),
});
const byKey = <T>(keys: readonly string[], valueOf: (key: string) => T): Record<string, T> =>
  Object.fromEntries(keys.map((key) => [key, valueOf(key)]));

writeCopy(release, 'stories', byKey(namesIn('public/stories'), storyOf));
writeCopy(
  release,
  'drills',
  byKey(namesIn('public/drills'), (file) => textOf(`public/drills/${file}`)),
);

const drill = bundledDrill('sql-is-unreachable');
const result = writeResult({
  learner: 'A learner',
  savedAt: new Date().toISOString(),
  drill: { identity: drill.identity, title: drill.title },
  score: 100,
  attempt: solutionAttemptOf(drill, 3),
  scenario: attemptScenarioOf(drill, 3),
});
writeCopy(release, 'learner-files', {
  result: JSON.stringify(result),
  progress: progressText({
    lessons: ['why-quorum'],
    drills: { 'empty-a-host': 90 },
    watched: ['story-a-dead-node'],
  }),
});

const ownDrill = { ...(JSON.parse(textOf('public/drills/empty-a-host.json')) as object), title: 'Our drill' };
writeCopy(release, 'class-files', {
  agenda: JSON.stringify({
    format: AGENDA_FORMAT,
    title: 'An afternoon',
    items: ['why-quorum', 'sql-is-unreachable', ownDrill],
  }),
  handIn: Object.values(classFiles())[0],
});

writeCopy(release, 'shared-contents', await sharedContents(release));

const datacenters = [
  ...namesIn('public/datacenters').map((file) => `public/datacenters/${file}`),
  ...caseNames().map((name) => `scenarios/${name}/case.json`),
];
writeCopy(release, 'datacenters', byKey(datacenters, textOf));
