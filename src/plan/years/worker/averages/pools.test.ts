import { expect, it } from 'vitest';
import { designPriceOf } from '../../../../simulation/domain/business-figures/design-price.ts';
import { PRICE_LISTS } from '../../../../simulation/domain/business-figures/price-lists.ts';
import { isOfDrives } from '../../../../simulation/domain/business-figures/rates.ts';
import { figuresIn, moneyIn } from '../../../../simulation/engine/business/figures/figures.ts';
import { openDesign } from '../../../../simulation/engine/business/figures/open-design.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { poolScenario } from '../../../../testing/datacenters/pool-files.ts';
import { availableVmsIn } from '../../../../simulation/replay/play/repairs/at-rest.ts';
import { failablePartsIn } from '../failures.ts';
import { playsOf } from './impacts.ts';
import { planIn } from './plan.ts';

const worldWith = (drives: number) =>
  createEngine(poolScenario({ servers: 2, pool: { drives, driveGB: 3_840 } })).world;

it('given a pool, then it is priced as drives and the Datacenter edition, and no array can fail', () => {
  const [world, list] = [worldWith(4), PRICE_LISTS[2025]];
  const [money, open] = [figuresIn(world), openDesign(world)];
  const price = designPriceOf(open, list, money);
  expect(designPriceOf(openDesign(worldWith(5)), list, money).hardware - price.hardware).toBeCloseTo(
    2 * money.driveToday,
  );
  expect(price.licenses).toBeGreaterThanOrEqual(4 * money.datacenterToday);
  expect(failablePartsIn(world).array).toEqual([]);
});

it('given a pool, then the other clusters have an array, which can fail', () => {
  const { designs } = planIn(worldWith(4))!;
  const [open, , , two] = designs;
  expect([open.equipment, two.shape.storage]).toEqual([
    '2 hosts with 256 GB, Storage Spaces Direct',
    'array',
  ]);
  expect([open, two].map(({ failures }) => failures.some(({ name }) => name === 'arrayFails'))).toEqual([
    false,
    true,
  ]);
  expect(designs.filter(({ downtimeMs }) => downtimeMs > 0)).toHaveLength(8);
});

it('given hard disks with a cache, then one drive of each kind and server is played for all, and stops nothing', () => {
  const { world } = createEngine(
    poolScenario({ servers: 2, pool: { media: 'hardDisks', drives: 6, cacheDrives: 2 } }),
  );
  const measure = {
    money: moneyIn(world),
    services: new Set<string>(),
    machines: new Set(availableVmsIn(world)),
  };
  const harms = playsOf({ world, things: failablePartsIn(world) }, measure)
    .filter(({ name }) => isOfDrives(name))
    .map(({ play }) => play());
  expect(harms.map(({ perYear, downtimeMs }) => [perYear, downtimeMs])).toEqual(
    [6 * 0.0157, 6 * 0.0157, 2 * 0.005, 2 * 0.005].map((perYear) => [perYear, 0]),
  );
});
