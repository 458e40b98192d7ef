/**
 * `npm run screenshots -- strips --workers 1`: a film strip of each story and question with its sentences covered, to test whether the picture alone
 * tells what happens. The names of the files give nothing away; `screenshots/strips-key.json` has the solutions.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { test, type Browser, type Locator } from '@playwright/test';
import { questionFile, QUESTIONS } from '../../src/learn/questions/questions.ts';
import { STORIES } from '../../src/present/story/catalog.ts';
import { openStory } from '../../src/present/story/open.ts';
import { scenarioIn } from '../../src/testing/random-runs/case-file.ts';
import { Lab } from '../console.ts';
import { settled } from '../layout.ts';
import { instantsOnMap } from '../map-film.ts';
import { inRows, PICTURES, writeSheet } from './contact-sheet.ts';
import { momentsBetween } from './moments.ts';

// All strips write to one key.
test.describe.configure({ mode: 'default' });

const KEY = `${PICTURES}/strips-key.json`;
const WORDS = '.stage h1, .stage-foot, .stage-assumed, .map-details, .map-times, [data-words]';
/** Three words or more with a full stop, wherever they stand. */
const SENTENCE = /\S+\s\S+\s\S+[.?]$/;

type Frame = { at: number; png: Buffer; sentence: string };

const frameOf = async (picture: Locator, at: number, sentence: Locator): Promise<Frame> => ({
  at,
  sentence: (await sentence.innerText()).replaceAll(/\s+/g, ' '),
  png: await picture.screenshot({
    mask: [picture.locator(WORDS), picture.getByText(SENTENCE)],
    maskColor: '#d0d0d0',
    animations: 'disabled',
  }),
});

const clockOf = (at: number): string =>
  `${Math.floor(at / 3_600_000)}:${new Date(at).toISOString().slice(14, 21)}`;

const writeStrip = async (
  browser: Browser,
  about: { id: string; title: string; happens: string },
  frames: Frame[],
) => {
  const name = `strip-${createHash('sha256').update(about.title).digest('hex').slice(0, 4)}`;
  const pictures = frames.map(({ at, png }, i) => ({ png, title: `<b>${i + 1}</b> at ${clockOf(at)}` }));
  await writeSheet(browser, inRows(pictures, 2), { name: `strips/${name}`, width: 860 });
  const key = existsSync(KEY) ? (JSON.parse(readFileSync(KEY, 'utf8')) as object) : {};
  const sentences = frames.map(({ at, sentence }) => `${clockOf(at)} ${sentence}`);
  writeFileSync(KEY, JSON.stringify({ ...key, [`${name}.png`]: { ...about, sentences } }, null, 2));
  console.log(`${about.id}: screenshots/strips/${name}.png`);
};

const storyOf = (id: string) => {
  const folder = new URL(`../../public/stories/${id}/`, import.meta.url);
  const files = new Map(
    readdirSync(folder).map((name): [string, unknown] => [
      name,
      JSON.parse(readFileSync(new URL(name, folder), 'utf8')),
    ]),
  );
  const opened = openStory(files.get('story.json'), files.get('datacenter.json'), {}, files);
  if (!opened.ok) throw new Error(`${id}: ${opened.problems[0].reason}`);
  return opened.story;
};

/** The end of each beat, and at least two moments in between. Their number is even, to fill the rows. */
const stillsOf = (id: string): { beat: number; at: number }[] => {
  const { beats, scenario } = storyOf(id);
  const ends = beats.map(({ to }) => to);
  const count = Math.max(8 - beats.length, 2 + (beats.length % 2));
  const moments = momentsBetween(scenario, [beats[0].from, ...ends], count).map((moment) => {
    const beat = ends.findIndex((to) => to >= moment);
    // The stage skips the wait before the first action of a beat, which comes a second after `playsFrom`.
    return { beat, at: Math.min(ends[beat], Math.max(moment, beats[beat].playsFrom + 1_500)) };
  });
  return [...ends.map((at, beat) => ({ beat, at })), ...moments].toSorted(
    (a, b) => a.beat - b.beat || a.at - b.at,
  );
};

for (const { id, title, shows } of STORIES)
  test(`strip of story ${id}`, async ({ page, browser }) => {
    const frames: Frame[] = [];
    for (const { beat, at } of stillsOf(id)) {
      await page.goto(`./#/overview?story=${id}&beat=${beat + 1}&at=${at}`);
      const stage = page.locator(`.stage[data-beat="${beat + 1}"][data-at="${at}"]`);
      await stage.waitFor();
      // A key hides the controls.
      await page.keyboard.press('Shift');
      await settled(page);
      frames.push(await frameOf(stage, at, stage.locator('h1')));
    }
    await writeStrip(browser, { id: `story ${id}`, title, happens: shows }, frames);
  });

for (const question of QUESTIONS)
  test(`strip of question ${question.id}`, async ({ page, browser }) => {
    const { id, title, answer, resultAt } = question;
    const file = questionFile(question);
    // Nearly the width of a frame of the strip, so that the smallest text stays legible.
    await page.setViewportSize({ width: 1_000, height: 700 });
    const lab = await Lab.visit(page, '#/overview');
    const scenario = scenarioIn(file);
    const ends = [...new Set(scenario.orders.map(({ at }) => at - 1)), resultAt];
    const instants = [...ends, ...momentsBetween(scenario, ends, ends.length + 2)];
    const headline = page.getByRole('region', { name: 'What is happening' }).getByRole('heading');
    const frames: Frame[] = [];
    // With another name, the datacenter is shown without its answer.
    for await (const at of instantsOnMap(
      lab,
      { ...file, name: 'Datacenter' },
      instants.toSorted((a, b) => a - b),
    ))
      frames.push(await frameOf(page.locator('.map'), at, headline));
    await writeStrip(browser, { id: `question ${id}`, title, happens: answer }, frames);
  });
