import { expect, it } from 'vitest';
import { LEADING_STORIES, STORIES } from '../story/catalog.ts';
import { played } from '../story/testing/files.ts';
import { sketchesOf, sketchOf } from './sketches.ts';

it.each(STORIES)('given $title, then the catalog has the picture that the story gives', ({ id, sketch }) => {
  expect(sketchesOf(played(id))).toEqual(sketch);
});

it('given the first stories of the menu, then no two have the same picture', () => {
  const pictures = STORIES.filter(({ id }) => LEADING_STORIES.includes(id)).map(({ sketch }) => sketch);
  expect(new Set(pictures.map((one) => JSON.stringify(one))).size).toBe(LEADING_STORIES.length);
});

it.each([
  [1, undefined],
  [6, 2],
  [11, 3],
  [12, 4],
])('given twelve hosts, when %i lose power, then all are drawn dead only if all are', (count, lost) => {
  const hosts = Array.from({ length: 12 }, () => ({}));
  const faults = Array.from({ length: count }, (_, host) => ({ kind: 'nodePowerLoss' as const, host }));
  expect(sketchOf({ hosts, hasPool: false, faults })).toEqual({ hosts: 4, part: 'host', lost });
});

it('given a fault without a drawing, then the picture still has a mark', () => {
  expect(sketchOf({ hosts: [{}], hasPool: false, faults: [{ kind: 'dnsDown' }] }).part).toBe('other');
});
