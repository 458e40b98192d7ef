import { describe, expect, it } from 'vitest';
import type { PlayedStory } from '../../simulation/domain/replay/story.ts';
import { HOUR_RANGE } from '../../simulation/domain/replay/insurance.ts';
import { STORIES } from '../story/catalog.ts';
import { played as playedAnew } from '../story/testing/files.ts';
import { createSeekableRun } from '../story/seekable-run.ts';
import { amountGroups } from './amount-groups.ts';
import { leadingInStory } from './leading-figures.ts';
import { isClosing, Talk } from './talk.ts';
import { eachNth } from '../../testing/sample-size.ts';
import { stagePanelsOf } from './picture/panels.ts';

const TICK_MS = 250;

const stories = new Map<string, PlayedStory>();
const played = (id: string): PlayedStory => stories.get(id) ?? stories.set(id, playedAnew(id)).get(id)!;

const pictureOf = (talk: Talk): string => {
  const {
    seekableRun: { store },
    scene,
    figures,
  } = talk.position.getState();
  const view = { camera: scene.camera, selected: null, isLive: false, newsSince: 0 };
  const shown = [
    stagePanelsOf({ state: store.getState(), outage: null }, view).map(({ rows, notes, journeys }) => [
      rows,
      notes,
      journeys,
    ]),
    [...figures, ...leadingInStory(talk.position.getState())].map(({ value }) => value),
  ];
  return JSON.stringify(shown);
};

/** Plays the beat to its end, and returns the speed of each tick and the picture of each nth. */
const watch = (talk: Talk, nth: number) => {
  const [speeds, pictures]: [number[], string[]] = [[], []];
  while (talk.position.getState().isPlaying) {
    talk.tick(TICK_MS);
    if (speeds.length % nth === 0) pictures.push(pictureOf(talk));
    speeds.push(talk.position.getState().speed);
  }
  return { speeds, pictures };
};

/** Returns where `count` equal pictures follow each other, or -1. */
const stillIn = (pictures: string[], count: number): number =>
  pictures.findIndex(
    (picture, i) => pictures.slice(i, i + count).filter((it) => it === picture).length === count,
  );

const STILL_TICKS = 6_000 / TICK_MS;

/**
 * Plays the beat, and returns its length and the tick from which a picture stands for 6 s, or -1. Such a picture is
 * also in three of every eighth tick, so all ticks are drawn only after those were equal.
 */
const paceOf = (talk: Talk) => {
  const { speeds, pictures } = watch(talk, STILL_TICKS / 3);
  const ms = speeds.length * TICK_MS;
  if (stillIn(pictures, 3) < 0) return { ms, still: -1 };
  talk.play(talk.position.getState().beat);
  const again = watch(talk, 1);
  expect(again.speeds).toEqual(speeds);
  return { ms, still: stillIn(again.pictures, STILL_TICKS + 1) };
};

describe('a talk', () => {
  it.each(eachNth(5, STORIES))(
    'given $title, then each sentence stands for 3 s and no picture for 6 s, each beat ends with its figures, and Back shows it again',
    ({ id }) => {
      const talk = new Talk(played(id), createSeekableRun);
      const ends = talk.story.beats.map(({ title, figures, from, to }) => {
        const { ms, still } = paceOf(talk);
        const isHurried = to > from && ms < 3_000;
        expect({ title, isHurried, still }).toEqual({ title, isHurried: false, still: -1 });
        expect(talk.position.getState().figures.slice(0, figures.length)).toMatchObject(figures);
        const end = pictureOf(talk);
        talk.next();
        return end;
      });
      // On a closing board, both keys move its slider first.
      while (talk.next()) expect(isClosing(talk.position.getState().scene)).toBe(true);
      for (const end of ends.toReversed()) {
        expect(pictureOf(talk)).toBe(end);
        if (isClosing(talk.position.getState().scene)) talk.setHour(HOUR_RANGE.min);
        talk.back();
      }
    },
  );

  it('given Film speed, when a node dies, then each part of the wait plays for 5 s, and the last 3 s in real time', () => {
    const story = played('a-dead-node');
    const talk = new Talk(
      { ...story, beats: [{ ...story.beats[1], to: story.beats[3].to, pace: 'film' }] },
      createSeekableRun,
    );
    const { speeds } = watch(talk, Infinity);
    const runs = speeds.flatMap((speed, i) => (speed === speeds[i - 1] ? [] : i));
    const seconds = runs.map((from, i) =>
      Math.round((((runs[i + 1] ?? speeds.length) - from) * TICK_MS) / 1000),
    );
    expect(seconds).toEqual([5, 5, 5, 3]);
    expect(speeds.at(-1)).toBe(1);
  });

  it('given a beat that is half played, when a question and free play interrupt it, then Next returns to that instant', () => {
    const talk = new Talk(played('a-dead-node'), createSeekableRun);
    talk.play(1);
    talk.tick(2_000);
    const before = pictureOf(talk);
    talk.ask(talk.story.beats[3].whatIfs[0]);
    talk.playFreely({ do: 'injectFault', host: 'HVNODE01' });
    const { hosts } = talk.position.getState().seekableRun.store.getState().tables;
    expect([...hosts.values()].map(({ power }) => power.kind)).toEqual(['off', 'off', 'off', 'on']);
    talk.next();
    expect(pictureOf(talk)).toBe(before);
    expect(talk.position.getState()).toMatchObject({ beat: 1, isPlaying: false });
  });
});

describe('the figures on the stage', () => {
  const TEN = 'ten-workloads-on-one-server';
  const shown = (talk: Talk) =>
    talk.position.getState().figures.map(({ label, value }) => `${value} ${label}`);
  const endOf = (id: string, beat: number) => {
    const talk = new Talk(played(id), createSeekableRun);
    talk.showAt(beat - 1);
    return talk;
  };

  it('given the same ten machines on two sides, then each has one field, named as on the stage', () => {
    const perHour = Object.fromEntries(played(TEN).scenario.vms.map(({ name }) => [name, 4_800]));
    const groups = amountGroups({ ...played(TEN), money: { currency: '$', perHour, repairMs: 1 } });
    expect(groups.map(({ vms }) => vms)).toEqual(groups.map(({ vms: [name] }) => [name, `HA-${name}`]));
    expect(new Set(groups.map(({ label }) => label)).size).toBe(10);
    expect(groups[1]).toMatchObject({ label: 'SQL Server', perHour: 4_800 });
  });

  it('given that the cluster stops, then the figures are those of this event up to the repair', () => {
    const talk = endOf(TEN, 4);
    talk.ask(talk.story.beats[3].whatIfs[0]);
    talk.next();
    // Nine hours from 09:00 are about the working day of Averages, $23,400.
    expect(shown(talk)).toEqual([
      expect.stringMatching(/^\$2,\d{3} Cost per hour/),
      expect.stringMatching(/^\$2[34],\d{3} Until the repair/),
    ]);
  });

  it('given an earlier outage, then a later beat does not show its time, and counts the available machines', () => {
    expect(shown(endOf('a-whole-cluster-in-an-afternoon', 3))).toEqual(['16 of 16 available']);
    expect(shown(endOf('half-of-the-servers', 3))[1]).toBe('120 of 120 available');
    expect(endOf('half-of-the-servers', 4).position.getState().figures[0].amount).toBeLessThan(30_000);
  });

  it.each([
    [TEN, 4],
    ['server-core-or-full', 2],
    ['one-lun-or-many', 2],
  ])('given %s, when the race of beat %d ends, then the slower side is still down', (id, beat) =>
    expect(shown(endOf(id, beat))).toEqual([
      expect.stringMatching(/^still down/),
      expect.stringMatching(/^\d/),
    ]),
  );

  it('given a race that a second beat continues, then the winner keeps its time', () =>
    expect(shown(endOf('server-core-or-full', 3))[1]).toBe(shown(endOf('server-core-or-full', 2))[1]));

  it('given one machine in focus, then all machines in the picture are counted', () =>
    expect(shown(endOf('quick-migration', 2))[1]).toBe('15 of 16 available'));

  it('given a repair of nine hours, then the amount runs up over several seconds', () => {
    const talk = endOf(TEN, 4);
    talk.next();
    const amounts = Array.from({ length: 3_000 / TICK_MS }, () => {
      talk.tick(TICK_MS);
      return talk.position.getState().figures[1].amount;
    });
    expect(new Set(amounts).size).toBe(amounts.length);
    expect(amounts.at(-1)).toSatisfy((amount: number) => amount > 3_000 && amount < 20_000);
  });
});

describe('given the closing board of the talk', () => {
  const story = played('ten-minutes-for-a-board');
  const closing = () => {
    const talk = new Talk(story, createSeekableRun);
    talk.showAt(story.beats.length - 1);
    return { talk, now: () => talk.position.getState() };
  };

  it('when Next and Back are pressed, then the hour moves in round steps, and through the assumed one', () => {
    const { talk, now } = closing();
    const hours = [
      () => talk.next(),
      () => talk.next(),
      ...Array.from({ length: 3 }, () => () => talk.back()),
    ].map((press) => {
      press();
      return now().hour;
    });
    expect(hours).toEqual([5_000, 10_000, 5_000, now().scene.insurance!.workingHour, 2_000]);
  });

  it('when the clicker passes either end of the slider, then it leaves the board, and has chosen nothing', () => {
    const { talk, now } = closing();
    talk.setHour(100_000);
    expect([talk.next(), now().hour]).toEqual([false, undefined]);
    talk.setHour(100);
    talk.back();
    expect(now()).toMatchObject({ beat: story.beats.length - 2, hour: undefined });
  });

  it('when the room asks about the average, then the answer has the chosen hour, which stays', () => {
    const { talk, now } = closing();
    talk.setHour(100_000);
    talk.ask(story.beats.at(-1)!.whatIfs[0]);
    expect(now().scene.result).toMatch(/^On average, yes/);
    talk.next();
    expect(now()).toMatchObject({ aside: null, hour: 100_000 });
  });
});
