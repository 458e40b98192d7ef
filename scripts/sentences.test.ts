import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { proseSearchesIn } from './sentences.ts';

/** The searches that remain in each file, and why. Remove an entry with its search. */
const EXCEPTIONS: Record<string, [why: string, ...searches: string[]]> = {
  'console/datacenters/version-name.ts': ['the name is typed by the user', String.raw`/ on 20\d\d( R2)?$/`],
  'app/dialogs/help-dialog.tsx': [
    'typography: keys are set apart from the words between them',
    '/(, | … | or the | or )/',
  ],
  'lib/browser/download.ts': [
    'browsers have no other mark of a module that did not arrive',
    '/dynamically imported module|Importing a module script failed|Unable to preload CSS/',
  ],
  'learn/pages/catalog.ts': [
    '`takes` is free text in the formats of drills and stories',
    String.raw`/^(\d+) (minute|second)/`,
  ],
  'console/api-hooks/form-fields.ts': [
    'the notation of descriptions in the contract',
    '/^Id of /',
    "'; null: '",
  ],
  'console/api-hooks/action-forms.ts': ['the notation of summaries in the contract', "': '"],
  'simulation/domain/clusters/resource-names.ts': ['a type of resource', "'Virtual Machine'"],
  'simulation/domain/exercise/drill.ts': [
    'saved results have no other mark of a night',
    String.raw`/^On call, night (\d{1,10})$/`,
  ],
  'simulation/domain/import/real-names.ts': [
    'older files have no other mark of an assessment',
    String.raw`/^[\d,]+\sconverted\sservers? on [\d,]+ hosts/`,
  ],
  'simulation/domain/refusals/refusal-info.ts': ['a placeholder of a template', "'is {state}'"],
  'simulation/domain/storage/array-capacity.ts': [
    'the model of an array is the only mark of how many work as one',
    String.raw`/^([1-9]\d{0,2}) x (?=PowerVault|EMC|All-flash|Hybrid)/`,
  ],
  'simulation/engine/manage/refusal-clause.ts': ['a template, before it is filled', "'. '"],
  'simulation/engine/manage/validation/draft.ts': [
    'a capital letter, unless a name comes first',
    '/^the new cluster/',
  ],
  'simulation/engine/manage/validation/imported.ts': ['a stored mark with its id', '`${mark} ${id}`'],
  'console/view-models/picture/moves.ts': ['stored events have the words in their data', '/^ from /'],
  'console/components/service-state.tsx': ['a capital letter, unless a name comes first', '/^(the|no) /'],
  'learn/views/lesson/task.tsx': ['the text is that of a lesson file', "' (Ctrl+K)'"],
  'console/features/overview/announced-headline.tsx': [
    'only decides whether a sentence is spoken again',
    String.raw`/(?:[\d.,]+ (?:ms|s|min|h|d|%)(?![a-z]) ?)+/g`,
  ],
  'console/features/overview/samples/next-press.ts': [
    'a stored datacenter has no other mark of its sample',
    String.raw`/( on 20\d\d( R2)?| \((changed|\d+)\))+$/`,
  ],
  'powershell/view-script/in-cluster.ts': ['the syntax of cmd.exe', "'rem '"],
  'simulation/domain/text/powershell.ts': [
    'the syntax of PowerShell',
    String.raw`/^\$\w+ = (Read-Host '|Get-Credential$)/`,
  ],
  'powershell/view-script/script-text.ts': ['the syntax of PowerShell', "'$VMMServer ='"],
  'present/views/stage.tsx': ['typography: lines break between sentences', String.raw`/(?<=^[^.]*\.) /`],
  'plan/import/inventory/convert/machines.ts': [
    'names in an export',
    '/^(Z-VRAH?-|Guest Introspection|Trend Micro Deep Security|NTNX-.*-CVM$|stCtlVM-|OmniStackVC-)/i',
  ],
  'app/service-worker/files.ts': ['the page of another program has no other mark', "'Failover Lab'"],
  'cli/terminal.ts': ['a command line', "'npm run lab --'", "'usage: npm run lab --'"],
  'app/one-file/loader/storage.ts': ['a stored key', String.raw`/^(ui\.|failover-lab consent )/`],
  'simulation/protocol/gesture.ts': ['a stored key', String.raw`/ in (\S+)$/`],
  'simulation/replay/files/neutral/names.ts': [
    'neutral names',
    '/^(Disk |Volume |Configuration |Name: |LUN[ -]|Replication Broker |Cluster Group of |Available Storage of )(.+)()$/',
    String.raw`/^()(.+)( Witness(?:-\d{1,2})?|_disk_\d+| - Test)$/`,
  ],
  'simulation/scenario/references.ts': [
    'a file names groups and resources after their objects',
    '/^(Configuration )?(.+)$/',
    '/^(Disk |Volume )(.+)$/',
    '/^(Cluster Group of |Available Storage of )(.+)$/',
  ],
  'learn/lesson/result.ts': [
    'placeholders of a lesson file',
    String.raw`/\{(host|job) of ([^}]+)\}/g`,
    String.raw`/<new \w+>/g`,
  ],
  'present/story/figures.ts': ['the figures of a story file', "' of '"],
  'present/story/planned-figures.ts': ['the labels of a story file', '/^Cluster /', '/^(One|This) /'],
  'simulation/replay/timeline/shape-check.ts': ['the syntax of a type', '/^readonly /'],
  'simulation/scenario/checks/check-actions.ts': ['names in a file', '/^Configuration /', '/^Disk /'],
  'simulation/scenario/checks/default-luns.ts': [
    'names in a file',
    '/^LUN ./',
    '/^LUN ./',
    String.raw`/. Witness(-\d+)?$/`,
  ],
  'simulation/scenario/schema/fields.ts': [
    'a value in a file',
    '/^(IDE [01]:[01]|SCSI [0-3]:([0-9]|[1-5][0-9]|6[0-3]))$/',
  ],
  'simulation/scenario/file-kind.ts': ['the content of a file', '/^<(!doctype html|html|head|body)/i'],
  'simulation/scenario/move-to-version.ts': [
    'the problems of a file have no kind',
    '` runs ${OS_NAMES[os]}`',
  ],
  'powershell/programs/event-writers.ts': ['stored events list their members in words', '/, | and /'],
};

/** These read what users type and what other programs write. */
const READERS =
  /^(lib\/tables|console\/features\/setup\/(draft|tables)|plan\/import\/inventory\/(forms|convert\/guests)|plan\/assessment\/model|simulation\/domain\/hosts\/processors|powershell\/(language|programs\/(diskpart|host-programs)))/;

it('given the sources, then only the listed places search a text for words', () => {
  const files = globSync('**/*.{ts,tsx}', { cwd: 'src' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/\.test\.|\btesting\//.test(file) && !READERS.test(file));
  expect(files.length).toBeGreaterThan(1_000);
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
