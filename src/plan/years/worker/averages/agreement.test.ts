/** Averages plays each failure once; the years draw them at random, at any hour, and let them overlap. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Estimate } from '../../model/forecast.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { IS_THOROUGH, sampleSize } from '../../../../testing/sample-size.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { atRest } from '../../../../simulation/replay/play/repairs/at-rest.ts';
import { playYear } from '../play-year.ts';
import { settingOf } from '../tasks.ts';
import { Tally } from '../tally.ts';
import { planIn } from './plan.ts';

const SAMPLES = readdirSync('public/datacenters')
  .map((file) => file.replace('.json', ''))
  .filter((name) => productDatacenter(name).vms.length > 0);

const agrees = (value: number, { mean, low, high }: Estimate): boolean =>
  (low <= value && value <= high) || Math.abs(value - mean) <= mean / 5;

it.each(IS_THOROUGH ? SAMPLES : ['two-node'])(
  'given the sample %s, then its downtime and cost lie within the range of the years, or within a fifth of their mean',
  (name) => {
    const engine = createEngine(productDatacenter(name));
    const [open] = planIn(engine.world)!.designs;
    const base = atRest(engine);
    const tally = new Tally(settingOf(base, base.seed));
    while (tally.years < sampleSize(500, 1_000))
      tally.add(playYear(base, { seed: base.seed, number: tally.years }));
    const years = tally.outlook();
    const pairs: [number, Estimate][] = [
      [open.downtimeMs, years.machineDowntimeMs],
      [open.serviceDowntimeMs, years.downtimeMs],
      [open.meanYear, years.cost],
    ];
    expect(pairs.filter((pair) => !agrees(...pair))).toEqual([]);
  },
  600_000,
);
