import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sampleSize } from '../../testing/sample-size.ts';
import { jsonMistake } from './json-mistake.ts';
import { plainJson } from './plain-json.ts';

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

it.each(['[true# a, "b\n,1,# c\n]', '[true/* # */,1, // "\r\n]', '# [\n[true, 1#\n]'])(
  'given the comments and trailing commas of %j, then the values stay, each in its place',
  (typed) => {
    const text = plainJson(typed);
    expect([JSON.parse(text), text.indexOf('1')]).toEqual([[true, 1], typed.indexOf('1')]);
  },
);

it('given JSON with any slip, then a line is named exactly if JSON.parse refuses it', async () => {
  const clean = '{\n  "a": ["b\\n", -1.5e3, true],\n  "c": { "d": null }\n}';
  const slip = fc.constantFrom('', ...'{}[]:,"\\/#\n\t 0.-x\u00A0'.split(''));
  const property = fc.property(fc.nat(clean.length), fc.nat(2), slip, (at, deleted, inserted) => {
    const text = clean.slice(0, at) + inserted + clean.slice(at + deleted);
    expect(/^Line \d, column \d+/.test(jsonMistake(text).reason)).toBe(!isJson(text));
  });
  await fc.assert(property, { seed: 2008, numRuns: sampleSize(300, 20_000) });
});

it('given brackets that are opened without end, then the mistake is named', () => {
  expect(jsonMistake('['.repeat(200_000)).reason).toContain('nested too deeply');
});

it('given long runs of spaces, also inside texts, then the mistake keeps its column', async () => {
  const gap = fc.nat(1_000).map((length) => ' '.repeat(length));
  const property = fc.property(gap, gap, gap, gap, (a, b, c, d) => {
    const text = `${a}{"x${b}":${c}"${d}\\q"}`;
    const column = text.indexOf('\\') + 1;
    expect(jsonMistake(text).reason).toMatch(new RegExp(`^Line 1, column ${column} .* single backslash`));
  });
  await fc.assert(property);
});
