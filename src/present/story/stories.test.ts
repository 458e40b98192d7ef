import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { basisOf } from '../../simulation/domain/business-figures/figures.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { STORIES } from './catalog.ts';
import { openStory, type OpenStoryResult } from './open.ts';
import { storyFile, type WrittenScene } from './schema.ts';
import { advanceScene } from './advance.ts';
import { branchOf, newTake, type Take } from './take.ts';
import { fileOf, FOLDER, played, playedAsReleased } from './testing/files.ts';

const ignore = () => {};

const endOf = (take: Take, scene: WrittenScene) => {
  advanceScene(take, scene, ignore, ignore);
  return stateHash(take.engine.world);
};

const replayed = (scenario: Scenario, to: number) => {
  const engine = createEngine(scenario);
  for (const order of scenario.orders.filter(({ at }) => at <= to)) {
    engine.runUntil(order.at);
    runTimedAction(engine, order);
  }
  engine.runUntil(to);
  return stateHash(engine.world);
};

it('the catalog lists every story', () => {
  expect(STORIES.map(({ id }) => id).toSorted()).toEqual(readdirSync(FOLDER).toSorted());
});

describe.each(STORIES)('given the story $title', ({ id, title, takes, audience, shows }) => {
  const { beats } = storyFile.parse(fileOf(id, 'story'));

  it('when it is played, then every beat and every branch that plays has claims, and all are true', () => {
    const branches = beats.flatMap(({ whatIfs }) => whatIfs).filter(({ until }) => until.length > 0);
    expect([...beats, ...branches].filter((scene) => scene.expect.length === 0)).toEqual([]);
    const story = played(id);
    expect(story).toMatchObject({ title, takes, audience, shows });
    expect(story.beats.map(({ from, to }) => to > from)).toEqual(beats.map(({ until }) => until.length > 0));
    expect(parseScenario(toFile(story.scenario))).toEqual({ ok: true, scenario: story.scenario });
  });

  it('when its scenario runs to the time of a beat or branch, then the state is the one at which that ended', () => {
    const story = played(id);
    let take = newTake(story.scenario, story.money);
    story.beats.forEach(({ to, whatIfs, scenario: own }, i) => {
      if (beats[i].datacenter) take = newTake(own, story.money);
      expect(replayed(own, to)).toEqual(endOf(take, beats[i]));
      for (const [key, { scenario, scene }] of whatIfs.entries())
        expect(replayed(scenario, scene.to)).toEqual(endOf(branchOf(take), beats[i].whatIfs[key]));
    });
  }, 60_000);
});

const OWN = { 'VM-SQL01': 4_800, 'VM-WEB02': 2_400, 'VM-DC02': 1_200, 'VM-LGY01': 900 };
const ENTERED = {
  figures: { currency: '€', serverStopsMinutes: 2_880, quote: 1 },
  amounts: [],
  basis: basisOf(),
};

it('given a story file with its own amounts, then they are all that counts, whatever the presenter has entered', () => {
  const file = { ...fileOf('a-dead-node', 'story'), money: { perHour: OWN } };
  const opened = openStory(file, fileOf('a-dead-node', 'datacenter'), { entered: ENTERED });
  expect(opened).toMatchObject({ takes: 'amounts' });
  const { beats } = (opened as OpenStoryResult).story;
  expect(beats[1]).toMatchObject({ from: 0, playsFrom: 3_000, to: 11_000 });
  expect(beats[3].result).toBe('Everyone works again after 2 min 37 s.');
  expect(beats[4].screen).toBe('The cluster cut the cost from $37,200 to $237.');
  expect(beats[4].figures[1].amount).toBe(
    Math.round((4_800 * 96.9 + 2_400 * 93.9 + 1_200 * 74.1 + 900 * 83.1) / 3_600),
  );
});

it("given a presenter's own amounts, then the repair takes that long and the texts follow", () => {
  const amounts = { currency: '€', perHour: { 'HA-SQL01': 3_600 }, repairMs: 48 * HOUR };
  const { beats, scenario } = playedAsReleased('ten-workloads-on-one-server', { amounts });
  expect(scenario.orders.at(-1)).toEqual({ at: 48 * HOUR + 10_000, do: 'healEverything' });
  expect(beats[4].result).toBe('After 48 h 10 min, its ten machines are back.');
  expect(beats[5].screen).toBe('One server lost €0. The cluster lost €103.');
});

it('given entered figures, then a story has their currency and repair time, but not the quote for other hardware', () => {
  const { beats } = playedAsReleased('ten-workloads-on-one-server', { entered: ENTERED });
  expect(beats[4].result).toBe('After 48 h 10 min, its ten machines are back.');
  expect(beats[5].note).toBe(
    'Assumed: a repair takes 2 d, and the company has 200 employees and €48,000 of online sales a day.',
  );
  expect(beats[6].plan).toMatchObject({ workloads: 10, quoteShare: 1, currency: '€' });
  expect(beats[6].plan!.designs[0]).toMatchObject({
    name: 'Cluster of three',
    equipment: '3 hosts with 32 GB, 1 array',
  });
});

it('given rooms, then every scene has them, and a host that is unknown or in two rooms is a mistake', () => {
  const id = 'quorum-and-the-witness';
  expect(played(id).beats[4].whatIfs[0].scene.camera.rooms).toMatchObject([
    { label: 'Room A' },
    { label: 'Room B' },
  ]);
  const rooms = [
    { label: 'Left', hosts: ['NODE-A1', 'NODE-X'] },
    { label: 'Right', hosts: ['NODE-A1'] },
  ];
  expect(openStory({ ...fileOf(id, 'story'), rooms }, fileOf(id, 'datacenter'))).toMatchObject({
    problems: [
      { field: 'rooms[0].hosts', reason: expect.stringContaining('NODE-X') as string },
      { field: 'rooms[1].hosts', reason: '"NODE-A1" is already in "Left".' },
    ],
  });
});

it('keeps the camera of the beat before, and shows a machine that moves with both hosts', () => {
  expect(played('quick-migration').beats[2].camera).toMatchObject({
    detail: 'disks',
    sides: [{ vms: ['VM-SQL01'], hosts: ['HVNODE02', 'HVNODE04'] }],
  });
});
