import { expect, it } from 'vitest';
import { DAY, HOUR } from '../../../../simulation/domain/units.ts';
import { cellOf, type ServiceRow } from '../../../../simulation/domain/failures/judge.ts';
import { drawbacksOf, gainOf, purchasePriceText } from './purchase-text.ts';

const site = { downtimeMs: 4 * HOUR, lostWorkMs: DAY };
const ROW: ServiceRow = {
  name: 'Shop',
  allowed: { host: site, storage: site, patching: site, array: site, site, ransomware: site },
  hasTargets: true,
  costPerHour: 100,
};

const cell = ([downtimeMs, lostWorkMs]: readonly (number | null)[]) =>
  cellOf(
    ROW,
    { failure: 'site', subject: null },
    { downtimeMs, lostWorkMs, waitsFor: 'restore' as const, lastMachine: null },
  );

it.each([
  [[null, null], [3 * DAY, DAY], 'is back in 3 days instead of never'],
  [[10 * DAY, 2 * DAY], [HOUR, DAY], 'is back in 1 h instead of 10 days'],
  [[10 * DAY, 2 * DAY], [3 * HOUR, HOUR / 4], 'is back in 3 h instead of 10 days'],
  [
    [10 * DAY, 14 * DAY],
    [3 * HOUR, DAY],
    'loses 24 h of work instead of 14 days, and is back in 3 h instead of 10 days',
  ],
  [[10 * DAY, 14 * DAY], [10 * DAY - 2 * HOUR, DAY], 'loses 24 h of work instead of 14 days'],
  [[10 * DAY, 2 * DAY], [10.5 * DAY, DAY], 'loses 24 h of work instead of 2 days, but is back 12 h later'],
])(
  'given downtime and lost work of %j that become %j, then the purchase says "%s"',
  (before, after, text) => {
    const { effect, gain } = gainOf({ before: cell(before), after: cell(after) });
    expect(`${effect} ${gain}`).toBe(`After a fire, Shop ${text}`);
  },
);

it('given a purchase that makes other results worse, then it names each kind of drawback once', () => {
  const change = (service: string, before: number[], after: number[]) => ({
    before: { ...cell(before), service },
    after: { ...cell(after), service },
  });
  const shop = change('Shop', [10 * DAY, 2 * DAY], [11 * DAY, DAY]);
  expect(drawbacksOf([shop, change('Mail', [DAY, DAY], [HOUR, DAY])])).toEqual([]);
  expect(
    drawbacksOf([
      shop,
      change('Mail', [5 * HOUR, DAY], [7 * HOUR, DAY]),
      change('Files', [5 * HOUR, HOUR], [8 * HOUR, 5 * HOUR]),
    ]),
  ).toEqual([
    'After a fire, Mail and Files are back up to 3 h later.',
    'After a fire, Files loses 4 h more work.',
  ]);
});

it('given a subscription and a purchase, then only the subscription has the price of a year', () => {
  expect([606, null].map((perYear) => purchasePriceText({ price: 1_818, perYear, lines: [] }, '$'))).toEqual([
    '$606 a year',
    '$1,818',
  ]);
});
