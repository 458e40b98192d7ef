import { expect, it } from 'vitest';
import { datacentersOf, fileOf, played } from './story/testing/files.ts';
import { createSeekableRun } from './story/seekable-run.ts';
import { loadStory } from './story-files.ts';

const datacenter = new File(['{ "format": "failover-lab/1" }'], 'datacenter.json');

it.each([
  ['', 'The file is empty.'],
  ['GIF89a', 'The file is a picture.'],
  ['a,b\n1,2', 'The file is a table (CSV).'],
])('given "%s" in place of a story, then a story is asked for', async (content, reason) => {
  await expect(loadStory([new File([content], 'mine'), datacenter])).rejects.toThrow(
    `mine: ${reason} Select a story, a JSON file whose "format" is "failover-lab-story/1", together with its datacenter.`,
  );
});

const ID = 'a-dead-node';

const loaded = (story: object) => {
  const files = [...datacentersOf(ID).set('story.json', story)];
  return loadStory(files.map(([name, content]) => new File([JSON.stringify(content)], name)));
};

it('given a story, then its first beat comes ahead, and the whole with its marks is as if played in one go', async () => {
  const expected = played(ID);
  const [{ scenario: _, ...first }, ...later] = expected.beats;
  const opened = await loaded(fileOf(ID, 'story'));
  expect(opened.opening.beats).toMatchObject([first]);
  expect(opened.upcoming).toEqual(later.map(({ title }) => title));
  const whole = await opened.whole;
  expect(whole).toEqual(expected);
  expect(opened.createSeekableRun(whole.scenario, whole.money).marks).toEqual(
    createSeekableRun(expected.scenario, expected.money).marks,
  );
});

it('given false claims in the first and the last beat, then opening fails, and counts both', async () => {
  const { beats, ...story } = fileOf(ID, 'story') as { beats: object[] };
  const untrue = (beat: object) => ({ ...beat, expect: [{ all: true, hostsOn: 0 }] });
  const wrong = beats.with(0, untrue(beats[0])).with(-1, untrue(beats.at(-1)!));
  await expect(loaded({ ...story, beats: wrong })).rejects.toThrow(/^beats\[0\].*\(1 more problem\)$/);
});
