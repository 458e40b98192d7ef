import { describe, expect, it } from 'vitest';
import { argumentsAtPrompt, atPrompt, inPowerShell } from './quoting.ts';

describe('a name in PowerShell', () => {
  it.each([
    ['SQL01', `'SQL01'`],
    ['Exchange 2007 (Berlin) & more', `'Exchange 2007 (Berlin) & more'`],
    [`Bob's $new "one" \``, `'Bob''s $new "one" \`'`],
    ['Bob\u2019s', `'Bob\u2019\u2019s'`],
  ])('%s is written %s', (name, written) => {
    expect(inPowerShell(name)).toBe(written);
  });
});

describe('a name at the command prompt', () => {
  it.each([
    ['SQL01', 'SQL01'],
    [String.raw`\\HVNODE01`, String.raw`\\HVNODE01`],
    ['File server', '"File server"'],
    ['R&D', '"R&D"'],
    [`Bob's`, `"Bob's"`],
    ['the "old" one', '"the ""old"" one"'],
    ['50% off', '"50"^%" off"'],
    ['a$b$', '"a"^$"b$"'],
  ])('%s is written %s', (name, written) => {
    expect(atPrompt(name)).toBe(written);
    expect(argumentsAtPrompt(`/a:${written} ${written}`)).toEqual([`/a:${name}`, name]);
  });
});
