import { expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { accepted, vmNamed } from '../../engine/testing/run.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { newTally } from './tally.ts';
import { unmet } from './unmet.ts';

it('given the database paused for 2 min, then conditions see the state and the downtime of the intranet', () => {
  const engine = referenceAt();
  const { world } = engine;
  const [tally, vm] = [newTally(world), vmNamed(engine, 'VM-SQL01')];
  accepted(engine, 'pauseVm', { vm });
  engine.runUntil(2 * MINUTE);
  expect(unmet(world, tally, { service: 'Mail', state: 'Available' })).toEqual([]);
  expect(unmet(world, tally, { service: 'Intranet', state: 'Available' })).toEqual([
    'Intranet: state is Unavailable, expected Available',
  ]);
  accepted(engine, 'resumeVm', { vm });
  engine.runUntil(10 * MINUTE);
  expect(unmet(world, tally, { service: 'Intranet', downtime: '3m', longest: '3m' })).toEqual([]);
  expect(unmet(world, tally, { service: 'Printing', state: 'Available' })).toEqual([
    'Printing: exists is false, expected true',
  ]);
});
