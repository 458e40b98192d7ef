/** Names as people and their programs write them: read as the names that they are. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from './parse.ts';
import { fileWith, type Change } from './testing/small-file.ts';

const scenarioWith = (...changes: Change[]) => {
  const read = parseScenario(fileWith(...changes));
  expect(read).toMatchObject({ ok: true });
  return read.ok ? read.scenario : null;
};

describe('the name of a virtual machine', () => {
  it.each([
    ['a space at its end', 'WEB01 ', 'WEB01'],
    ['a line break at its end, from a table', 'WEB01\r\n', 'WEB01'],
    ['a space before it', ' WEB01', 'WEB01'],
    ['a space that does not break, from a web page', 'WEB\u00A001', 'WEB 01'],
    ['its accent apart, as macOS writes it', 'Mu\u0308nchen', 'M\u00FCnchen'],
    ['letters of Korean apart, as macOS writes them', '\u1109\u1165\u110B\u116E\u11AF', '\uC11C\uC6B8'],
    [
      'vowels that are marks, as in Hindi',
      '\u0926\u093F\u0932\u094D\u0932\u0940',
      '\u0926\u093F\u0932\u094D\u0932\u0940',
    ],
    ['a letter whose capital is two letters', 'Stra\u00DFe', 'Stra\u00DFe'],
  ])('given %s, when the file is read, then it is the name that a person sees', (_, written, name) => {
    expect(scenarioWith(['vms[1].name', written])?.vms[1].name).toBe(name);
  });

  it('given accents apart in one place and not in another, when the file is read, then both are one name', () => {
    const scenario = scenarioWith(
      ['hosts[0].name', 'Mu\u0308nchen'],
      ['clusters[0].nodes[0]', 'M\u00FCnchen'],
      ['vms[0].on', 'M\u00FCnchen '],
    );
    expect(scenario?.vms[0].on).toBe(scenario?.hosts[0].name);
  });

  it('given one name with and one without its sharp s, when the file is read, then they are two names', () => {
    expect(
      scenarioWith(
        ['vms[0].name', 'STRASSE'],
        ['vms[1].name', 'Stra\u00DFe'],
        ['orders', []],
        ['expect', []],
      ),
    ).not.toBeNull();
  });
});

describe('text without a technical rule', () => {
  const TITLES = [
    'Maxol, Dublin: today',
    '"Test" <b>1</b> & 50 % \u2013 what if? #2',
    "'; Remove-Item C:\\* #",
    '=1+1',
    '\u05D3\u05D0\u05D8\u05D4 \u05E1\u05E0\u05D8\u05E8',
    'Rack \u{1F469}\u200D\u{1F52C} \u2764\uFE0F',
    'x'.repeat(100),
  ];

  it.each(TITLES)('given the title %s, when the file is read, then it is that text', (title) => {
    expect(scenarioWith(['name', title])?.name).toBe(title);
  });

  it.each(TITLES)(
    'given the anti-affinity class %s, when the file is read, then it is that text',
    (title) => {
      expect(scenarioWith(['vms[1].antiAffinity', [title]])?.vms[1].antiAffinity).toEqual([title]);
    },
  );

  it.each([
    ['nothing', ''],
    ['spaces alone', ' \u00A0\t'],
    ['two lines', 'Dublin\nBelfast'],
    ['a line separator', 'Dublin\u2028Belfast'],
    ['more than fits', 'x'.repeat(101)],
    ['a sign that turns the text after it around', 'Dublin \u202Eyadot'],
  ])('given %s as a title, when the file is read, then the rule is named', (_, title) => {
    const read = parseScenario(fileWith(['name', title]));
    expect(read.ok ? '' : read.problems[0]?.next).toBe('A name is needed: one line of 1 to 100 characters.');
  });

  it('given the path of a share as an administrator writes it, when the file is read, then it is the witness', () => {
    const path = String.raw`\\FS1\Cluster Witness`;
    const read = scenarioWith(
      ['clusters[0].quorumModel', 'NFSM'],
      ['clusters[0].witness', null],
      ['clusters[0].share', path],
    );
    expect(read?.clusters[0].share).toBe(path);
  });
});

it('given a description that looks like markup, when the file is read, then it stays the text that it is', () => {
  const description = '<img src=x onerror="alert(1)"> &amp; {{name}}';
  expect(scenarioWith(['description', description])?.description).toBe(description);
});
