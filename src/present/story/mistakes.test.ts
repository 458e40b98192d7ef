import { expect, it } from 'vitest';
import { smallCase } from '../../cli/testing/outside.ts';
import { openStory } from './open.ts';

const datacenter = smallCase({ orders: [], expect: [] });
const move = { at: '1s', do: 'quickMigrate', vm: 'SQL01', to: 'NODE2' };
const story = (beat: object = {}) => ({
  format: 'failover-lab-story/1',
  title: 'A move',
  beats: [
    {
      title: 'Move',
      screen: 'SQL01 moves.',
      orders: [move],
      until: [{ fact: 'migrationCompleted' }],
      ...beat,
    },
  ],
});
const problems = (file: unknown, beside: unknown = datacenter): string[] => {
  const opened = openStory(file, beside);
  return opened.ok ? [] : opened.problems.map(({ field, reason, next }) => `${field}: ${reason} ${next}`);
};

it.each([
  [{ seconds: 5 }, 'seconds: This field does not exist here.'],
  [{ screen: 'a\nb' }, 'screen: The value is'],
  [{ screen: 'a'.repeat(61) }, `screen: "${'a'.repeat(61)}" has 61 characters. Shorten it to 60.`],
  [{ pace: '5x' }, 'pace: The value is "5x". "film" or a speed from 1 to 86,400 is needed.'],
  [{ say: '{constructor}' }, 'say: There is no figure "constructor". Use one of: machines,'],
  [{ result: '{votes of SQL01}' }, 'result: The figure "votes" needs a cluster.'],
  [{ figures: [{ label: 'Down', value: 'outage of SQL9' }] }, 'figures[0].value: There is no cluster, host,'],
  [{ camera: { sides: [{ of: ['NODE9'] }] } }, 'camera.sides[0].of: There is no cluster, host,'],
  [{ orders: [{ ...move, at: '0s' }] }, 'orders[0].at: An action at 0s'],
  [{ orders: [{ ...move, to: 'node2' }] }, 'orders[0].to: There is no host with the name node2. Write NODE2'],
  [{ orders: [{ ...move, to: 'NODE1' }] }, 'orders[0]: The action was refused:'],
  [{ board: 'premium' }, 'board: A board is a still picture.'],
  [{ screen: '{finding}' }, 'screen: There is no figure "finding".'],
  [{ note: '{liveMigration of NODE1}' }, 'note: The figure "liveMigration" needs a virtual machine.'],
  [{ until: [] }, 'until: A beat with actions needs a condition'],
  [{ until: [{ vm: 'SQL01' }] }, 'until[0]: The condition names no value'],
  [
    { until: [{ host: 'NODE1', power: 'off' }] },
    'until: The beat does not end within a day: NODE1: power is on',
  ],
  [{ expect: [{ refused: 'startVm' }] }, 'expect[0].refused: In a story, every action must be accepted.'],
  [{ expect: [{ all: true, longest: '<=5s' }] }, 'expect[0]: all: longest is 26s, expected <=5s.'],
  [{ expect: [{ when: 'always', vm: 'SQL01', available: true }] }, 'expect[0]: SQL01: available is false'],
  [
    {
      whatIfs: [
        { question: 'Where?', answer: 'Here.', screen: 'Here.', expect: [{ vm: 'SQL01', on: 'NODE1' }] },
      ],
    },
    'whatIfs[0].expect[0]: SQL01: on is NODE2',
  ],
])('given a beat with %j, then its field and the reason are reported', (beat, says) => {
  expect(problems(story(beat))).toEqual([expect.stringContaining(`beats[0].${says}`)]);
});

it.each([
  ['The file is not a story.', null, datacenter],
  ['The file is not a story.', datacenter, datacenter],
  ['datacenter.json: The file is a story, not a datacenter.', story(), story()],
  ['datacenter.json: orders: In a story, only the beats', story(), smallCase()],
  ['in the folder of the story is needed', { ...story(), datacenter: '../other.json' }, datacenter],
  ['money.perHour: There is no virtual machine', { ...story(), money: { perHour: { SQL9: 1 } } }, datacenter],
])('given files that do not fit, then it says: %s', (says, file, beside) => {
  expect(problems(file, beside)).toEqual([expect.stringContaining(says)]);
});
