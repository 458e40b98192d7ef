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

describe('the layers', () => {
  it('given the sources, when their imports are read, then every arrow is one of the table', () => {
    expect(violations(root).map(({ file, line, because }) => `${file}:${line} ${because}`)).toEqual([]);
  });
});

describe('the guard of the layers', () => {
  const found = violations(fixtures);

  it.each(cases)('given $file, when it is read, then what it breaks is found', ({ file, breaks }) => {
    const reasons = found.filter((violation) => violation.file === file).map(({ because }) => because);
    expect(reasons).toEqual(breaks ? [breaks] : []);
  });
});
