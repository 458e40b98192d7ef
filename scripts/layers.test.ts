import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { violations } from './layers.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const fixtures = join(root, 'scripts', 'fixtures', 'layers');

/** Every fixture says in its first line what is wrong with it: `// breaks: …`, or `// fine`. */
const cases = readdirSync(fixtures, { withFileTypes: true, recursive: true })
  .filter((entry) => entry.isFile())
  .map((entry) =>
    join(entry.parentPath, entry.name)
      .slice(fixtures.length + 1)
      .replaceAll('\\', '/'),
  )
  .map((file) => {
    const [first] = readFileSync(join(fixtures, file), 'utf8').split('\n');
    return { file, breaks: first.match(/^\/\/ breaks: (.+)$/)?.[1] };
  });

/** Files whose imports still run the wrong way between folders. The list only shrinks. */
const EXCEPTIONS = [
  'src/api/client/job-action.ts',
  'src/console/components/design-sketch/design-sketch.tsx',
  'src/console/components/paper/page.tsx',
  'src/console/components/picture/card-view.tsx',
  'src/console/datacenters/bundled.ts',
  'src/console/datacenters/datacenter-files.ts',
  'src/console/datacenters/incoming.ts',
  'src/console/datacenters/lazy-files.ts',
  'src/console/datacenters/my-datacenters.ts',
  'src/console/datacenters/open-dialog.tsx',
  'src/console/datacenters/saved-list.tsx',
  'src/console/datacenters/unfinished-exercise.ts',
  'src/console/features/commands/actions-dialog.tsx',
  'src/console/features/commands/search/help.ts',
  'src/console/features/glossary/glossary-dialog.tsx',
  'src/console/features/hosts/actions/use-cluster-section.ts',
  'src/console/features/hosts/actions/use-host-actions.ts',
  'src/console/features/map/answer-tag.tsx',
  'src/console/features/map/map-card.tsx',
  'src/console/features/report/change/section.tsx',
  'src/console/features/storage/use-storage-actions.ts',
  'src/console/features/virtual-machines/actions/use-vm-actions.ts',
  'src/console/sharing/write.ts',
  'src/learn/pages/learn.tsx',
  'src/learn/pages/next-step.ts',
  'src/learn/pages/side.tsx',
  'src/learn/pages/trainer/use-trainer-actions.ts',
  'src/learn/questions/answer.tsx',
  'src/lib/parsing/text-position.ts',

  'src/present/present.tsx',
  'src/simulation/domain/scenario.ts',
  'src/simulation/domain/vmware/counterparts.ts',
  'src/simulation/engine/random-faults.ts',
  'src/simulation/protocol/what-if.ts',
  'src/simulation/scenario/parse.ts',
  'src/simulation/worker/client/environment.ts',
  'src/simulation/worker/session/begin.ts',
  'src/simulation/worker/session/datacenter.ts',
  'src/simulation/worker/session/session.ts',
  'src/simulation/worker/time-travel/queries.ts',
];

describe('the layers', () => {
  it('given the sources, when their imports are read, then every arrow is one of the table', () => {
    expect(
      violations(root)
        .filter(({ file }) => !EXCEPTIONS.includes(file))
        .map(({ file, line, because }) => `${file}:${line} ${because}`),
    ).toEqual([]);
  });
});

describe('the guard of the layers', () => {
  const found = violations(fixtures);

  it.each(cases)('given $file, when it is read, then what it breaks is found', ({ file, breaks }) => {
    const reasons = found.filter((violation) => violation.file === file).map(({ because }) => because);
    expect(reasons).toEqual(breaks ? [breaks] : []);
  });
});
