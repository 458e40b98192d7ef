import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createEngine } from '../../engine/engine.ts';
import { parseScenarioText } from '../../scenario/parse.ts';
import { save } from '../timeline/saved.ts';
import { askFiles } from './client.ts';
import { writeBytes } from './file-bytes.ts';
import { isLink } from './link-start.ts';
import { contentOfLink, linkText, MAX_LINK_LENGTH } from './link-text.ts';
import { readFile } from './saved-file.ts';
import { savedFile } from './to-saved-file.ts';

const read = parseScenarioText(
  readFileSync(new URL('../../../../public/datacenters/reference.json', import.meta.url), 'utf8'),
);
if (!read.ok) throw new Error('it is a datacenter file');
const { scenario } = read;

const lived = () => {
  const engine = createEngine(scenario);
  engine.runUntil(60_000);
  const record = { version: 12, build: 'a', run: 1, scenario, exact: true };
  return save({ record, entries: [], engine }, null);
};

describe('a datacenter in a link', () => {
  it('given a time to replay from, then it is accepted only inside the history', async () => {
    const hash = await linkText(await writeBytes(savedFile(scenario, lived())));
    const readFrom = (time: string) => askFiles('readLink', [`${hash}&replay=${time}`]);
    expect(await readFrom('9000')).toMatchObject({ ok: true, replayFrom: 9_000 });
    for (const time of ['60001', '-1', '1.5', '', 'soon'])
      expect(await readFrom(time)).toMatchObject({ ok: false, problems: [{ field: 'replay' }] });
  });

  it('given the first datacenter, when it is put into a link and read, then it is the same', async () => {
    const past = lived();
    const hash = await linkText(await writeBytes(savedFile(scenario, past)));
    expect(hash).toMatch(/^#datacenter=[\w-]+$/);
    expect(hash!.length).toBeLessThan(MAX_LINK_LENGTH);
    expect(isLink(hash!)).toBe(true);
    const content = await contentOfLink(hash!);
    expect(content.ok && (await readFile(content.file))).toEqual({ ok: true, scenario, past });
  });

  const wrapped = (gap: string) => (hash: string) => hash.replaceAll(/.{72}/g, `$&${gap}`);
  it.each<[string, (hash: string) => string]>([
    ...[
      '.',
      ')',
      ').',
      ',',
      '%22',
      '%3E',
      '%E2%80%9D',
      '_',
      '__',
      '==',
      '%20see%20you',
      '&utm_source=mail',
      '?fbclid=1',
    ].map((end): [string, (hash: string) => string] => [`is followed by ${end}`, (hash) => hash + end]),
    ['was wrapped', wrapped('%20')],
    ['was wrapped and quoted', wrapped('\r\n> ')],
    ['was escaped as HTML', (hash) => hash.replace('&', '&amp;')],
  ])('given a link that %s, when it is read, then it is the same', async (_, change) => {
    const past = lived();
    const hash = (await linkText(await writeBytes(savedFile(scenario, past))))!;
    expect(await askFiles('readLink', [change(hash)])).toEqual({ ok: true, scenario, past });
    const replay = change(`${hash}&replay=9000`);
    expect(await askFiles('readLink', [replay])).toEqual({
      ok: true,
      scenario,
      past,
      replayFrom: 9_000,
    });
  });

  it('given one that is too large, when it is put into a link, then there is none', async () => {
    const noise = Array.from({ length: 9_000 }, (_, i) => Math.sin(i)).join();
    expect(await linkText(await writeBytes({ noise }))).toBeNull();
  });

  it.each([
    ['cut off', (hash: string) => hash.slice(0, -40)],
    ['changed', (hash: string) => hash.replace(/.{20}$/, 'A'.repeat(20))],
    ['no letters', () => '#datacenter=%%%'],
    ['empty', () => '#datacenter='],
  ])('given a link that is %s, when it is read, then it is called damaged', async (_, change) => {
    const hash = (await linkText(await writeBytes(savedFile(scenario, lived()))))!;
    expect(await contentOfLink(change(hash))).toMatchObject({
      ok: false,
      problems: [{ reason: 'The link is damaged or incomplete.' }],
    });
  });
});
