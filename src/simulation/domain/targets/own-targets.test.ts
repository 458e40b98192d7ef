import { expect, it } from 'vitest';
import { FAILURE_KINDS } from '../failures/strike.ts';
import { targetFor, type OwnTargets } from './own-targets.ts';
import { withAttackTargets } from './stored-targets.ts';
import { FIRST_TARGETS, PRESETS } from './targets.ts';

const { standard, basic } = PRESETS;

it.each<[string, OwnTargets, string[]]>([
  ['none', {}, ['15 15', '480 15', '5 15', 'null null', 'null null', 'null 1440']],
  ['one downtime', { downtimeMinutes: 60 }, ['60 15', '60 15', '5 15', '60 15', '60 15', 'null 1440']],
  [
    'two downtimes',
    { downtimeMinutes: 60, disasterMinutes: 240 },
    ['60 15', '60 15', '5 15', '240 15', '240 15', 'null 1440'],
  ],
  ['only lost work', { lostWorkMinutes: 0 }, ['15 0', '480 0', '5 15', 'null 0', 'null 0', 'null 1440']],
])(
  'given Standard and a service with %s of its own, then each failure has this downtime and lost work',
  (_, own, expected) => {
    const applied = FAILURE_KINDS.map((failure) => targetFor(own, failure, standard.targets));
    expect(applied.map(({ minutes, lostWorkMinutes }) => `${minutes} ${lostWorkMinutes}`)).toEqual(expected);
  },
);

it('given targets without those for an attack, then they gain them from their preset, or else from Standard', () => {
  const five = Object.fromEntries(FIRST_TARGETS.map((name) => [name, basic.targets[name]]));
  expect(withAttackTargets(five)).toEqual(basic.targets);
  expect(withAttackTargets({ ...five, hostMinutes: 1 })).toMatchObject({
    hostMinutes: 1,
    attackLostWorkMinutes: 1_440,
  });
  expect(withAttackTargets({ ...five, attackLostWorkMinutes: null }).attackLostWorkMinutes).toBeNull();
});
