/**
 * `npm run test:quick`: types, format, and the lint and the nearest unit tests of what is not committed yet.
 * `npm run test:quick -- main` takes all that differs from a branch or commit.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { choiceFor } from './steps/changed.ts';
import { FORMAT, lint, TYPES, unitTests } from './steps/steps.ts';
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

const { linted, tested } = choiceFor(
  [
    ...filesOfGit('diff', '--name-only', '-z', since, '--'),
    ...filesOfGit('ls-files', '--others', '--exclude-standard', '-z'),
  ],
  filesOfGit('ls-files', '--cached', '--others', '--exclude-standard', '-z', '*.test.ts', '*.test.tsx'),
);

await takeSteps({
  together: [
    [TYPES],
    [
      FORMAT,
      ...(linted.length > 0 ? [lint(linted)] : []),
      ...(tested.length > 0 ? [unitTests('tests beside the changes', 30, tested)] : []),
    ],
  ],
  afterward: [],
});
