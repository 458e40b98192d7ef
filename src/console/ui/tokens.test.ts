import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

const src = join(import.meta.dirname, '../..');
const files = globSync('**/*.{css,ts,tsx}', { cwd: src })
  .filter((name) => !name.includes('.test.'))
  .map((name) => ({ name, text: readFileSync(join(src, name), 'utf8') }));

const found = (pattern: RegExp, among = files): string[] =>
  among.flatMap(({ text }) => [...text.matchAll(pattern)].map((match) => match[1]));

describe('the styles', () => {
  it('use only variables that are set somewhere', () => {
    // Base UI sets those that begin with "available".
    const known = new Set([...found(/(--[\w-]+)['":]/g), '--available-width', '--available-height']);
    expect(found(/var\((--[\w-]+)\)/g).filter((name) => !known.has(name))).toEqual([]);
  });

  it('take every color from the theme', () => {
    const sheets = files.filter(({ name }) => name.endsWith('.css') && !name.includes('theme'));
    expect(found(/(#[\da-f]{3,8}\b|rgba?\(|hsl\()/g, sheets)).toEqual([]);
  });
});
