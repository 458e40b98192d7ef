import { expect, it } from 'vitest';
import { cellOf, type ServiceRow } from '../../../../simulation/domain/failures/judge.ts';
import { DAY, HOUR } from '../../../../simulation/domain/units.ts';
import { changesOf, helps } from './ranking.ts';

const site = { downtimeMs: 4 * HOUR, lostWorkMs: HOUR };
const ROW: ServiceRow = {
  name: 'Orders',
  allowed: { host: site, storage: site, patching: site, array: site, site, ransomware: site },
  hasTargets: true,
  costPerHour: 100,
};

const tableWith = (downtimeMs: number, lostWorkMs: number) => {
  const result = { downtimeMs, lostWorkMs, waitsFor: 'restore' as const, lastMachine: null };
  const cells = [cellOf(ROW, { failure: 'site', subject: null }, result)];
  return { services: [ROW], columns: { site: { failure: 'site' as const, worst: null, plays: [], cells } } };
};

it.each([
  ['meets one target', 10 * DAY, HOUR, [true]],
  ['comes much closer', 5 * DAY, 14 * DAY, [true]],
  ['comes a little closer', 9.5 * DAY, 14 * DAY, [false]],
  ['changes nothing', 10 * DAY, 14 * DAY, []],
  ['saves work, but takes longer', 11 * DAY, HOUR, undefined],
])(
  'given two missed targets and a change that %s, then it helps only if it gains a tenth and loses nothing',
  (_, downtimeMs, lostWorkMs, helping) => {
    expect(changesOf(tableWith(10 * DAY, 14 * DAY), tableWith(downtimeMs, lostWorkMs))?.map(helps)).toEqual(
      helping,
    );
  },
);
