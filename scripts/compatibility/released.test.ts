/** Each of today's formats has a sample, and the samples of datacenter files and stories open. */
import { expect, it } from 'vitest';
import {
  AGENDA_FORMATS,
  PROGRESS_FORMAT,
  HAND_IN_FORMAT,
  RESULT_FORMAT,
} from '../../src/simulation/domain/exercise/formats.ts';
import { DRILL_FORMATS } from '../../src/learn/model/earlier-formats.ts';
import { WORLD_VERSION } from '../../src/simulation/engine/kernel/world.ts';
import { readStory, withDatacenter } from '../../src/present/story/read.ts';
import { STORY_FORMAT } from '../../src/simulation/scenario/file-kind.ts';
import { parseScenarioText } from '../../src/simulation/scenario/parse.ts';
import { folderOfFormat, samplesIn, sampleText } from '../../src/testing/released.ts';

const FORMATS = [
  ...DRILL_FORMATS,
  RESULT_FORMAT,
  HAND_IN_FORMAT,
  ...AGENDA_FORMATS,
  PROGRESS_FORMAT,
  STORY_FORMAT,
];

it.each(FORMATS)('given the format %s, then its folder has a sample of it', (format) => {
  const samples = samplesIn(folderOfFormat(format)).map((path): unknown => JSON.parse(sampleText(path)));
  expect(samples).toContainEqual(expect.objectContaining({ format }));
});

it("given today's WORLD_VERSION, then its folder has a sample that it saved", () => {
  const [path] = samplesIn(`world-${WORLD_VERSION}`);
  expect(JSON.parse(sampleText(path))).toMatchObject({ saved: { version: WORLD_VERSION } });
});

it.each(samplesIn('datacenter-*'))('given %s, when it is opened, then it is accepted', (path) => {
  expect(parseScenarioText(sampleText(path))).toMatchObject({ ok: true });
});

it.each(samplesIn('story-*').filter((path) => path.endsWith('/story.json.gz')))(
  'given %s, when it is opened with its datacenter, then it is accepted',
  (path) => {
    const datacenter: unknown = JSON.parse(sampleText(path.replace('/story.json', '/datacenter.json')));
    const read = readStory(JSON.parse(sampleText(path)));
    expect(read.ok ? withDatacenter(read.story, datacenter) : read).toMatchObject({ ok: true });
  },
);
