import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fileOf } from '../present/story/testing/files.ts';
import { runLab } from './testing/outside.ts';

const page = readFileSync(new URL('../../docs/story-files.md', import.meta.url), 'utf8');
const block = (language: string): string => page.split(`\`\`\`${language}\n`)[1].split('\n```')[0];
const play = (story: string, ...options: string[]) =>
  runLab(['story', 'mine/story.json', ...options], {
    'mine/story.json': story,
    [join('mine', 'datacenter.json')]: fileOf('a-dead-node', 'datacenter'),
  });

describe('given the story in the manual', () => {
  const story = block('json');

  it('when it is played, then it prints what the manual shows', () => {
    expect(play(story)).toMatchObject({ code: 0, out: block('text').split('\n') });
  });

  it('when the cluster waits 5 s longer for heartbeats, then the beat ends later and its sentence follows', () => {
    const { out } = play(story, '--format', 'ndjson', '--set', 'clusters[0].heartbeat={"threshold":10}');
    expect(JSON.parse(out[1])).toMatchObject({ to: 105_900, result: 'Everything is back after 1 min 42 s.' });
  });

  it.each([
    ['<=2m', '<=1m', 1, 'mine/story.json: beats[1].expect[0]: all: longest is 1m36.9s, expected <=1m.'],
    ['HVNODE02', 'HVNODE09', 2, 'mine/story.json: beats[1].orders[0].host: There is no host'],
    ['"beats"', '"datacenter": "other.json", "beats"', 2, 'other.json cannot be read'],
  ])('when %s becomes %s, then it ends with %i', (from, to, exitCode, says) => {
    const { code, err } = play(story.replace(from, to));
    expect([code, err[0]]).toEqual([exitCode, expect.stringContaining(says)]);
  });
});
