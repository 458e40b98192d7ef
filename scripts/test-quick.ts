/**
 * `npm run test:quick`: types, format, all traces, and the lint and the unit tests for what is not committed yet.
 * `npm run test:quick -- main` takes all that differs from a branch or commit.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { choiceFor } from './steps/changed.ts';
import { ENGINE_TYPES, FORMAT, lint, TYPES, vitest } from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';
import { root } from './toolchain.mjs';

const [since = 'HEAD'] = process.argv.slice(2);

const filesOfGit = (...args: string[]): string[] => {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (status === 0) return stdout.split('\0').filter((file) => file !== '' && existsSync(join(root, file)));
  console.error(
    `Git cannot compare this folder with "${since}". Name a branch or a commit, or run "npm test".`,
  );
  return process.exit(2);
};

const { linted, imported, tested } = choiceFor([
  ...filesOfGit('diff', '--name-only', '-z', since, '--'),
  ...filesOfGit('ls-files', '--others', '--exclude-standard', '-z'),
]);

const traces = { name: 'traces', budget: 25, args: ['scripts/golden.ts'] };
const ofFolders = {
  name: 'tests of changed folders',
  budget: 60,
  args: vitest('run', '--mode=sample', ...tested),
};
const ofImporters = {
  name: 'tests that import a change',
  budget: 60,
  args: vitest('related', '--run', '--mode=sample', '--passWithNoTests', ...imported),
};

await takeSteps({
  together: [
    [TYPES, ENGINE_TYPES],
    [FORMAT, ...(linted.length > 0 ? [lint(linted)] : []), traces],
  ],
  afterward: [...(tested.length > 0 ? [ofFolders] : []), ...(imported.length > 0 ? [ofImporters] : [])],
});
