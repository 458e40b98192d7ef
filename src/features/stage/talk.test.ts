import { describe, expect, it } from 'vitest';
import { currentOutage } from '../../explain/outage.ts';
import { STORIES } from '../../runs/story/catalog.ts';
import { played } from '../../runs/story/testing/files.ts';
import { reelOf } from '../../runs/story/reel.ts';
import { panelsOf } from './picture/panels.ts';
import { Talk } from './talk.ts';

const TICK_MS = 250;

const pictureOf = (talk: Talk): string => {
  const {
    reel: { store },
    scene,
    figures,
  } = talk.position.getState();
  const panels = panelsOf(store.getState(), currentOutage(store), scene.camera, null);
  return JSON.stringify([panels.map(({ servers }) => servers), figures.map(({ value }) => value)]);
};

/** Plays the beat to its end, and returns the picture and speed of each tick. */
const watch = (talk: Talk) => {
  const ticks: { picture: string; speed: number }[] = [];
  while (talk.position.getState().isPlaying) {
    talk.tick(TICK_MS);
    ticks.push({ picture: pictureOf(talk), speed: talk.position.getState().speed });
  }
  return ticks;
};

describe('a talk', () => {
  it.each(STORIES)(
    'given $title, then no picture stands for 6 s, each beat ends with its figures, and Back shows it again',
    ({ id }) => {
      const talk = new Talk(played(id), reelOf);
      const ends = talk.story.beats.map(({ title, figures }) => {
        const ticks = watch(talk);
        const still = ticks.findIndex(
          ({ picture }, i) =>
            ticks.slice(i, i + 1 + 6_000 / TICK_MS).filter((tick) => tick.picture === picture).length >
            6_000 / TICK_MS,
        );
        expect({ title, still }).toEqual({ title, still: -1 });
        expect(talk.position.getState().figures.slice(0, figures.length)).toMatchObject(figures);
        const end = pictureOf(talk);
        talk.next();
        return end;
      });
      expect(talk.next()).toBe(false);
      for (const end of ends.toReversed()) {
        expect(pictureOf(talk)).toBe(end);
        talk.back();
      }
    },
  );

  it('given Film speed, when a node dies, then the decision plays in real time and the whole takes about 25 s', () => {
    const story = played('a-dead-node');
    const talk = new Talk(
      { ...story, beats: [{ ...story.beats[1], to: story.beats[3].to, pace: 'film' }] },
      reelOf,
    );
    const speeds = watch(talk).map(({ speed }) => speed);
    expect(speeds.findIndex((speed) => speed > 1) * TICK_MS).toBeGreaterThanOrEqual(10_000);
    expect(speeds).toContain(20);
    expect(Math.abs(speeds.length * TICK_MS - 25_000)).toBeLessThanOrEqual(5_000);
  });

  it('given a beat that is half played, when a question and free play interrupt it, then Next returns to that instant', () => {
    const talk = new Talk(played('a-dead-node'), reelOf);
    talk.play(1);
    talk.tick(2_000);
    const before = pictureOf(talk);
    talk.ask(talk.story.beats[3].whatIfs[0]);
    talk.playFreely({ do: 'injectFault', host: 'HVNODE01' });
    const { hosts } = talk.position.getState().reel.store.getState().tables;
    expect([...hosts.values()].map(({ power }) => power.kind)).toEqual(['off', 'off', 'off', 'on']);
    talk.next();
    expect(pictureOf(talk)).toBe(before);
    expect(talk.position.getState()).toMatchObject({ beat: 1, isPlaying: false });
  });
});
