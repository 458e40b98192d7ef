/** Files typed by hand read like the clean file, wherever people give one. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runLab, smallCase } from '../../../cli/testing/outside.ts';
import { askFiles } from '../../replay/files/client.ts';
import { openStory } from '../../../present/story/open.ts';
import { fileOf } from '../../../present/story/testing/files.ts';
import { readFileText } from '../file-text.ts';
import { readJsonText } from '../json-file.ts';
import { normalizeDatacenter, parseScenario } from '../parse.ts';
import { fileWith, type Change } from '../testing/small-file.ts';

/** Fields whose text is a choice or a time, in the samples and scenarios. */
const CHOICES =
  /^(format|install|edition|vendor|fabric|mpio|purpose|raid|kind|quorumModel|guest|app|state|do|fault|fact|when|at|until|profile|letter|detail|pace)$/;

const misspelled = (field: string, value: unknown): unknown => {
  if (typeof value === 'number' || typeof value === 'boolean') return ` ${value}`.toUpperCase();
  if (typeof value !== 'string' || !CHOICES.test(field)) return value;
  return ` ${value === value.toUpperCase() ? value.toLowerCase() : value.toUpperCase()} `;
};

/** Every number in quotes, every choice in another case, comments, and a comma after every last entry. */
const typed = (file: unknown): string =>
  `# An "odd quote, [ and {\n${JSON.stringify(file, misspelled, 2)} /* the\nend */`.replaceAll(
    /(?<=[^[{\s])(?=\n\s*[\]}])/g,
    ', // the last one,',
  );

const jsonOf = (text: string): unknown => {
  const read = readJsonText(text);
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.file;
};

const read = (...changes: Change[]) => parseScenario(normalizeDatacenter(fileWith(...changes)));

describe('a datacenter file typed by hand', () => {
  it('given each sample and scenario, then the clean file is left alone and the typed one equals it', () => {
    const files = globSync(['public/datacenters/*.json', 'scenarios/*/case.json']);
    expect(files.length).toBeGreaterThan(100);
    for (const name of files) {
      const clean = jsonOf(readFileSync(name, 'utf8'));
      expect([name, normalizeDatacenter(clean) === clean]).toEqual([name, true]);
      expect(normalizeDatacenter(jsonOf(typed(clean)))).toEqual(clean);
    }
  });

  it('given a number for a text, then it is that text', () => {
    expect(read(['seed', 7], ['clusters[0].os', 2008])).toMatchObject({
      scenario: { seed: '7', clusters: [{ os: '2008' }] },
    });
  });

  it('given the signs of comments and last commas inside a text, then they stay', () => {
    const description = 'http://a/* b */ # "c", ]';
    expect(jsonOf(`{"description": ${JSON.stringify(description)},}`)).toEqual({ description });
  });

  it.each(['16,384', '16.384', '16 GB', '', '0x4000'])(
    'given "%s" for a number, then it is refused',
    (ramMB) => {
      expect(read(['hosts[0].ramMB', ramMB])).toMatchObject({
        problems: [{ field: 'hosts[0].ramMB', reason: `The value is "${ramMB}".` }],
      });
    },
  );

  it('when it is opened or dropped, then it reads like the clean file, but the API refuses its values', async () => {
    const text = typed(smallCase());
    expect(await askFiles('read', [new Blob([text])])).toEqual({
      ...parseScenario(smallCase()),
      ok: true,
      past: null,
    });
    expect(await askFiles('check', [jsonOf(text)])).toMatchObject({ ok: false });
  });

  it('when it is run from the command line, then the trace is that of the clean file', () => {
    const run = (file: unknown) => runLab(['run', 'a.json'], { 'a.json': file });
    expect(run(typed(smallCase()))).toEqual({ ...run(smallCase()), code: 0 });
  });

  it('when the editor finds a mistake in it, then that is the only one, with its line and field', () => {
    const text = typed(smallCase()).replace('" 640"', '"much"');
    const line = text.split('\n').findIndex((one) => one.includes('much')) + 1;
    expect(readFileText(text)).toMatchObject({ problems: [{ field: 'vms[0].usedMB', line }] });
  });
});

it('given both files of a story typed by hand, then it plays like the clean ones', () => {
  const [story, datacenter] = [fileOf('quick-migration', 'story'), fileOf('quick-migration', 'datacenter')];
  const clean = openStory(story, datacenter);
  expect(clean.ok).toBe(true);
  expect(openStory(jsonOf(typed(story)), jsonOf(typed(datacenter)))).toEqual(clean);
});
