/** What the page Cost shows first: before any failure is played, afterward, and beside an earlier design. */
import { expect, it } from 'vitest';
import type { OwnMoney } from '../../domain/money/money.ts';
import type { FirstPrices } from '../../domain/money/planning.ts';
import { columnsOf, costHeadline, measuresOf, scaleOf } from '../../domain/money/side-by-side.ts';
import { createEngine } from '../../engine/engine.ts';
import { storedForm } from '../../engine/stored/form.ts';
import { datacenter, type Shape } from '../../engine/testing/datacenters.ts';
import { productDatacenter, smallSamples } from '../../testing/product-datacenters.ts';
import { pricesIn } from './plan.ts';
import { planCost } from './start.ts';

const stored = (shape: Partial<Shape>, money: OwnMoney = {}) => {
  const scenario = {
    ...datacenter({ nodes: 2, vmsPerNode: 1, vm: () => ({ app: 'file-server' }), ...shape }),
    money,
  };
  return { scenario, state: storedForm(createEngine(scenario).world) };
};

const compared = async ({ state }: ReturnType<typeof stored>, earlier?: ReturnType<typeof stored>) => {
  const told: (FirstPrices | 'played')[] = [];
  const answer = await planCost(state, {
    earlier,
    onPrices: (first) => told.push(first),
    onProgress: () => told.push('played'),
    signal: new AbortController().signal,
  });
  const plan = answer!.plan!;
  return {
    first: { ...(told[0] as FirstPrices), plan: null },
    last: { prices: plan, plan, earlier: answer!.earlier },
  };
};

const numberIn = (text: string): number => Number(/\$([\d,]+)/.exec(text)![1].replaceAll(',', ''));

it('given no cost of an hour, then headline and prices come before any failure is played, and nothing judges', async () => {
  const { first, last } = await compared(stored({}));
  const [before, after] = [first, last].map((one) =>
    columnsOf(one).map(({ title, design }) => [title, design.price]),
  );
  expect(before).toEqual(after);
  expect(costHeadline(last).sentence).toBe(costHeadline(first).sentence);
  expect(measuresOf(columnsOf(last), last).map(({ label }) => label)).not.toContain('With expected losses');
  const priceOf = (key: string) => columnsOf(last).find(({ id }) => id === key)!.design.price;
  expect(numberIn(costHeadline(last).sentence)).toBe(priceOf('open'));
  expect(numberIn(costHeadline(last).detail)).toBe(
    priceOf('open') - priceOf(last.plan.breakEvens[0].against),
  );
});

it.each([
  [10, 'The cluster does not pay', 'below'],
  [5_000_000, 'The cluster pays', 'above'],
])(
  'given an hour of $%i, then “%s” is the difference of two totals, and the mark is %s the break-even',
  async (costOfWorkingHour, verdict, side) => {
    const { last } = await compared(stored({}, { costOfWorkingHour }));
    const [columns, { sentence }] = [columnsOf(last), costHeadline(last)];
    const [{ cells }] = measuresOf(columns, last);
    const totalOf = (key: string) => numberIn(cells[columns.findIndex(({ id }) => id === key)].text);
    expect(sentence.split(':')[0]).toBe(verdict);
    expect(numberIn(sentence)).toBe(Math.abs(totalOf('open') - totalOf(last.plan.breakEvens[0].against)));
    expect(scaleOf(last.plan).here!.at > 0.5 ? 'above' : 'below').toBe(side);
  },
);

it('given any small sample, then it has a column for itself, and no two columns with the same price', () => {
  for (const sample of smallSamples()) {
    const prices = pricesIn(createEngine(sample).world)!;
    const designs = columnsOf({ prices, plan: null }).map(({ design }) => design);
    expect(designs.map(({ key }) => key)).toContain('open');
    expect(new Set(designs.map(({ price }) => price)).size).toBe(designs.length);
  }
});

it('given guest clusters, then the designs with local disks say that they have an array, too', () => {
  const prices = pricesIn(createEngine(productDatacenter('fuel-company')).world)!;
  const local = columnsOf({ prices, plan: null }).filter(({ design }) => !design.hasCluster);
  expect(local.map(({ caption }) => caption.endsWith('an array'))).toEqual([true, true, true]);
});

it('given an earlier design, then it has a column at the present figures, unless its virtual machines were others', async () => {
  const own = { termYears: 5, host: 9_000 };
  const { first, last } = await compared(stored({ hostRamMB: 65_536 }, own), stored({ hostRamMB: 32_768 }));
  for (const columns of [columnsOf(first), columnsOf(last)]) {
    const place = columns.findIndex(({ id }) => id === 'earlier');
    // Two hosts with 32 GB more at $60, and five years of support at 10 %.
    expect(columns[place + 1].design.price - columns[place].design.price).toBe(2 * 32 * 60 * 1.5);
  }
  expect((await compared(stored({}), stored({ vmsPerNode: 2 }))).last.earlier).toBeUndefined();
});
