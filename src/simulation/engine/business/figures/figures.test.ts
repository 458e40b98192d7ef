import { describe, expect, it } from 'vitest';
import { averageCost, rateAt } from '../../../domain/business-figures/cost.ts';
import type { VmId } from '../../../domain/ids.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { HOUR } from '../../../domain/units.ts';
import { costIn } from './cost.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { accepted } from '../../testing/run.ts';
import { figuresIn, hourOriginIn, moneyIn } from './figures.ts';
import { exposuresIn } from './if-down.ts';

const opened = (name: string) => createEngine(productDatacenter(name));

const hourIn = ({ world }: Engine) =>
  averageCost(exposuresIn(world)(Object.keys(world.vms) as VmId[]), moneyIn(world));

describe('the figures of a datacenter', () => {
  it('given the software company, when its customers triple, then so do its credits', () => {
    const engine = opened('software-company');
    // Five times the fee of $350 a month, for each of 2,400 customers.
    const credits = (5 * 350 * 2_400) / 730;
    expect(hourIn(engine).fixed).toBeCloseTo(credits, 0);
    accepted(engine, 'changeCustomers', { count: 7_200 });
    expect(hourIn(engine).fixed / 3).toBeCloseTo(credits, 0);
  });

  it('given the fuel company with a figure of the user, when the defaults are restored, then they are those of the company', () => {
    const engine = opened('fuel-company');
    accepted(engine, 'configureMoney', { employees: 200 });
    expect(figuresIn(engine.world).employees).toBe(200);
    accepted(engine, 'configureMoney', { restoreDefaults: true });
    expect(figuresIn(engine.world)).toMatchObject({ employees: 220, salesPerDay: 400_000 });
  });

  it.each([{}, { employees: 0, salesPerDay: 0 }])(
    'given %o and the cost of an hour, then an hour costs that',
    (others) => {
      const engine = opened('reference');
      accepted(engine, 'configureMoney', { ...others, costOfHour: 5_000 });
      expect(hourIn(engine).total).toBeCloseTo(5_000);
    },
  );

  it.each([
    ['reference', {}],
    ['reference', { employees: 0, salesPerDay: 0 }],
    ['reference', { costOfHour: 7, dependencePercent: 90 }],
    ['two-sites', {}],
    ['software-company', {}],
  ])(
    'given %s with %o and a working hour, when all is down from 08:30 to 17:30, then that costs nine of them',
    (name, others) => {
      const engine = createEngine({ ...productDatacenter(name), startsAt: '2008-11-04T08:30:00' });
      accepted(engine, 'configureMoney', { ...others, costOfWorkingHour: 10_000 });
      accepted(engine, 'injectFault', { fault: { kind: 'sitePowerLoss' } });
      engine.runUntil(9 * HOUR);
      expect(costIn(engine.world, { from: 0, to: 9 * HOUR }).total).toBeCloseTo(90_000, 0);
    },
  );

  it('given an hour of one kind, when one of the other is entered, then it takes its place', () => {
    const engine = opened('two-node');
    accepted(engine, 'configureMoney', { costOfWorkingHour: 1 });
    accepted(engine, 'configureMoney', { costOfHour: 2 });
    expect(engine.world.money).toEqual({ costOfHour: 2 });
  });

  it('given that all work stops without the servers, then an hour at the peak costs all wages', () => {
    const engine = opened('reference');
    accepted(engine, 'configureMoney', { dependencePercent: 100, salesPerDay: 0 });
    const { world } = engine;
    const exposures = exposuresIn(world)(Object.keys(world.vms) as VmId[]);
    expect(rateAt(exposures, moneyIn(world), '2008-11-04T10:30:00', 0)).toBeCloseTo(200 * 27.07);
  });

  it('given 120 machines, then the default company grows only if the file says so, and stays so after a change', () => {
    const engine = opened('twelve-nodes');
    accepted(engine, 'configureMoney', { restoreDefaults: true, hourOfWork: 60 });
    expect(figuresIn(engine.world)).toMatchObject({ employees: 1_500, salesPerDay: 360_000 });
    const stored = createEngine({ ...productDatacenter('twelve-nodes'), money: undefined });
    expect(figuresIn(stored.world)).toMatchObject({ employees: 200, salesPerDay: 48_000 });
  });

  it.each([
    ['twelve-nodes', { termYears: 5 }, 'assumed'],
    ['reference', { employees: 50 }, 'assumed'],
    ['reference', { employees: 50, salesPerDay: 0 }, 'entered'],
    ['fuel-company', { employees: 50 }, 'company'],
    ['fuel-company', { costOfWorkingHour: 50 }, 'entered'],
  ])('given %s with %o, then the cost of an hour is %s', (name, change, origin) => {
    const engine = opened(name);
    accepted(engine, 'configureMoney', change);
    expect(hourOriginIn(engine.world)).toBe(origin);
  });

  it('given 2022, when the wage of 2008 is entered, then it is kept', () => {
    const engine = opened('cloud-witness');
    expect(figuresIn(engine.world).hourOfWork).toBe(45);
    accepted(engine, 'configureMoney', { hourOfWork: 27.07 });
    expect(figuresIn(engine.world).hourOfWork).toBe(27.07);
  });

  it('given 2022, when a wage is entered that is its default, then it is stored, and stays with the list of 2008', () => {
    const engine = opened('cloud-witness');
    accepted(engine, 'configureMoney', { hourOfWork: 45 });
    accepted(engine, 'configureMoney', { host: 9_000 });
    expect(figuresIn(engine.world)).toMatchObject({ hourOfWork: 45, host: 9_000, projectHour: 50 });
  });

  it.each([{ quote: -1 }, { costOfHour: 1e12 }, { termYears: 30 }, { hostToday: NaN }])(
    'given %o, then the change is refused with its field, and nothing changes',
    (change) => {
      const engine = opened('two-node');
      const reply = engine.order('configureMoney', { employees: 5, ...change });
      expect(reply).toMatchObject({ ok: false, because: 'bad-figure', field: Object.keys(change)[0] });
      expect(engine.world.money).toBeUndefined();
    },
  );
});
