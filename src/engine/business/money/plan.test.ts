import { describe, expect, it } from 'vitest';
import { windowsLicenses } from '../../../domain/money/design-price.ts';
import { moneyOf } from '../../../domain/money/figures.ts';
import type { OwnMoney } from '../../../domain/money/money.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { MINUTE } from '../../../domain/units.ts';
import { atOnce } from '../../../domain/slices.ts';
import { PRODUCT_DATACENTERS } from '../../../testing/product-datacenters.ts';
import { createEngine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { planIn } from './plan.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;
const TEN = /DC01|EX01|SQL0|WEB01|STATIC01|SP01|FS01|APP01|LNX01/;

const planOf = (scenario: Scenario) => atOnce(planIn(createEngine(scenario).world))!;

/** Ten workloads of the reference datacenter, all with Windows. */
const ten = (money: OwnMoney = {}) => {
  const vms = REFERENCE.vms.filter(({ name }) => TEN.test(name));
  const windows = vms.map((vm) =>
    vm.guest === 'sles-10' ? { ...vm, guest: 'windows-2008-full' as const } : vm,
  );
  const servers = REFERENCE.servers?.filter(({ vm }) => vm === null || TEN.test(vm));
  return planOf({ ...REFERENCE, vms: windows, servers, money });
};

const near = (amount: number, share = 0.001) => ({
  asymmetricMatch: (actual: number) => Math.abs(actual / amount - 1) <= share,
  toString: () => `about ${amount}`,
});

describe('the designs for ten workloads', () => {
  it('given the default figures, then prices, downtime and risk are those of the calculation by hand', () => {
    const { designs, perHour } = ten();
    expect(perHour).toEqual(near(1_199));
    expect(designs.slice(1)).toMatchObject([
      { hardware: 40_000, licenses: 9_990, setup: 0, price: near(134_838) },
      {
        hardware: 9_300,
        licenses: 6_978,
        setup: 2_000,
        price: near(60_615),
        downtime: near(3 * 1_609, 0.005),
      },
      {
        hardware: 33_900,
        licenses: 13_956,
        setup: 3_200,
        price: near(109_293),
        downtime: near(3 * 593, 0.01),
      },
      { hardware: 48_900, licenses: 23_912, setup: 3_600, price: near(152_023) },
    ]);
    expect(designs.slice(1).map(({ downtimeMs }) => Math.round(downtimeMs / MINUTE))).toEqual([
      55, 81, 30, 30,
    ]);
    expect(designs.slice(1).map(({ longOutageChance }) => Math.round(100 * longOutageChance))).toEqual([
      5, 21, 8, 8,
    ]);
  });

  it.each([
    [0, 19_200],
    [12, 6_200],
  ])(
    'given %d host restarts a year that users notice, then two nodes pay from $%d an hour',
    (restartsPerYear, amount) =>
      expect(ten({ restartsPerYear }).breakEvens.at(-1)).toMatchObject({
        cluster: 'two',
        against: 'host',
        pays: false,
        perHour: near(amount, 0.005),
      }),
  );

  it.each([
    [2_466, /^The cluster does not pay: one host costs \$[\d,]+ less than this cluster/],
    [
      7_397,
      /^This cluster does not pay, but a cheaper one does: a cluster of two costs \$9,[23]\d0 less than any design without/,
    ],
    [
      50_000,
      /^The cluster pays, but a cheaper one pays more: a cluster of two costs \$[\d,]+ less than any design without/,
    ],
  ])('given a web business that loses $%d an hour, then the verdict follows', (penaltyPerHour, verdict) =>
    expect(ten({ employees: 0, salesPerDay: 0, restartsPerYear: 12, penaltyPerHour }).verdict).toMatch(
      verdict,
    ),
  );

  it('given the reference datacenter, then one sentence has the price of the cluster, its gain and the break-even', () =>
    expect(planOf(REFERENCE).breakEven).toBe(
      'This cluster costs $47,300 a year more to buy and run than one host and avoids 51 min of downtime a year, worth $1,030: it pays only if an hour of downtime costs more than $55,900, and yours costs $1,217.',
    ));

  it('given that single servers become cheaper than one host, then the break-even is still that against one host', () => {
    const [usual, dear] = [{}, { employees: 450, hourOfWork: 4_150 }].map((money) =>
      planOf({ ...REFERENCE, money }),
    );
    expect(dear.designs[1].total).toBeLessThan(dear.designs[2].total);
    expect(dear.breakEvens[0]).toMatchObject({
      against: 'host',
      pays: true,
      perHour: near(usual.breakEvens[0].perHour!),
    });
    for (const { downtime, downtimeMs, perHour } of dear.designs)
      expect((3 * downtimeMs * perHour) / (60 * MINUTE)).toEqual(near(downtime));
  });

  it('given an hour that costs just more or less than the break-even, then the cluster pays or does not', () => {
    const withHour = (penaltyPerHour: number) =>
      ten({ employees: 0, salesPerDay: 0, penaltyPerHour }).breakEvens.at(-1)!;
    const { perHour } = withHour(0);
    expect([0.99, 1.01].map((factor) => withHour(factor * perHour!).pays)).toEqual([false, true]);
  });
});

it.each([
  [10, 2, 5_998],
  [8, 4, 7_995],
  [16, 4, 11_996],
])('given %d Windows machines on %d sockets, then the licenses cost $%d', (machines, sockets, amount) =>
  expect(windowsLicenses(machines, sockets, true, moneyOf())).toBe(amount),
);

describe('the open design', () => {
  it('given the reference datacenter, then the cost of an hour is shown with its calculation', () =>
    expect(planOf(REFERENCE).hour).toBe(
      'Work: 200 employees × $27.07 × 33 % at work in an average hour of the week × 44 % of their work lost = $790. Sales: $2,031 in an average hour (weekends sell more) × 60 % who do not come back × 35 % margin = $427.',
    ));

  it('given the reference datacenter, then it costs about $224,500 to buy and run', () =>
    expect(planOf(REFERENCE).designs[0]).toMatchObject({
      equipment: '4 large hosts, shared storage',
      price: near(224_500),
    }));

  it('given no cluster, then the verdict is about a cluster that could be built', () => {
    const vms = REFERENCE.vms.map((vm) => ({ ...vm, highlyAvailable: false }));
    const { designs, verdict, breakEvens } = planOf({ ...REFERENCE, clusters: [], vms });
    expect(designs[0]).toMatchObject({
      hasCluster: false,
      equipment: '4 large hosts, no cluster, shared storage',
    });
    expect(breakEvens).toMatchObject([{ cluster: 'two' }]);
    expect(verdict).toMatch(/^A cluster does not pay/);
  });

  it('given 400 virtual processors, of which a host runs 64, then the other designs have several hosts or clusters', () => {
    const { designs } = planOf(datacenter({ nodes: 8, vmsPerNode: 25, ramMB: 1_024, hostRamMB: 65_536 }));
    expect(designs.map(({ name }) => name).slice(1)).toEqual([
      '200 single servers',
      '7 separate hosts',
      '7 clusters of two',
      '3 clusters of four',
    ]);
  });

  it('given no virtual machines, then there is nothing to compare', () =>
    expect(planOf(datacenter({ nodes: 2, vmsPerNode: 0 }))).toBeNull());
});
