import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const ABOUT_SERVER = /(the|its) (web )?server (for this console )?is running|connection to the web server/i;

it('given the sources of the page, then all advice about its server has another text for the one file', () => {
  const files = globSync(
    'src/{app,console,plan,present,learn,powershell/views,simulation/what-if}/**/*.{ts,tsx}',
  );
  const unguarded = files
    .filter((file) => !file.includes('.test.'))
    .filter((file) => ABOUT_SERVER.test(readFileSync(file, 'utf8').replaceAll(/adviceOr\(\s*'[^']*'/g, '')));
  expect(files.length).toBeGreaterThan(100);
  expect(unguarded).toEqual([]);
});
