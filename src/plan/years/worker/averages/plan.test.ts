import { withBackupOutside } from '../../../../testing/datacenters/backup-outside.ts';
import { describe, expect, it } from 'vitest';
import { moneyOf } from '../../../../simulation/domain/business-figures/figures.ts';
import type { OwnMoney } from '../../../../simulation/domain/business-figures/money.ts';
import { shortVerdict } from '../../../../simulation/domain/business-figures/plan-text.ts';
import { breakEvenAtRate, designIn } from '../../../../simulation/domain/business-figures/plan.ts';
import { cheapestEarly, earlyPrice } from '../../../../simulation/domain/business-figures/price-lists.ts';
import { RATE_NAMES, type RateName } from '../../../../simulation/domain/business-figures/rates.ts';
import type { PlanProgress } from '../../../../simulation/domain/business-figures/planning.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { datacenter, type Shape } from '../../../../simulation/engine/testing/datacenters.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { planIn, planning } from './plan.ts';
import { Biller } from '../../../bill/worker/biller.ts';
import { builderFor, recipesFor } from '../../../options/worker/new-designs.ts';

const planOf = (scenario: Scenario) => planIn(createEngine(scenario).world)!;

/** Only these kinds of failure, and no planned restarts. */
const only = (...names: RateName[]): OwnMoney => ({
  ...Object.fromEntries(RATE_NAMES.flatMap((name) => (names.includes(name) ? [] : [[`${name}PerYear`, 0]]))),
  updatesPerYear: 0,
});

/** Two nodes with two file servers, of which the first costs $1,000 an hour. */
const small = (money: OwnMoney, shape: Partial<Shape> = {}): Scenario => ({
  ...datacenter({ nodes: 2, vmsPerNode: 1, ...shape }),
  backupStores: [{ name: 'Backup', outside: true }],
  money: { employees: 0, salesPerDay: 0, perHour: { VM01: 1_000 }, ...money },
});

const minutesOf = (scenario: Scenario): number => planOf(scenario).designs[0].downtimeMs / MINUTE;

const near = (amount: number, share = 0.001) => ({
  asymmetricMatch: (actual: number) => Math.abs(actual / amount - 1) <= share,
  toString: () => `about ${amount}`,
});

it('given domain controllers that are all virtual machines, then the cost of an hour names the directory', () => {
  const scenario = small({ employees: 100, perHour: {} });
  const [controller, ...others] = scenario.vms;
  const { working } = planOf({
    ...scenario,
    vms: [{ ...controller, app: 'domain-controller' }, ...others],
    servers: [{ name: 'DC', vm: controller.name, roles: ['directory', 'dns'], reachableAtMs: 0 }],
  });
  // Everybody uses the directory, and loses 5 % of their work without it.
  expect(working).toMatch(/That includes the directory, which alone stops 5(\.0)?\s%\./);
});

describe('downtime follows the design', () => {
  it('given a second site with synchronous copies, then the loss of power costs minutes instead of the repair', () => {
    const twoSites = { ...productDatacenter('two-sites'), money: only('sitePower') };
    const [open, , , inOneSite] = planOf(twoSites).designs;
    // 0.15 × (124 min and the start of the guests), against 0.15 × (10 min to decide, 5 to take over, and the start).
    expect(inOneSite.downtimeMs / MINUTE).toEqual(near(0.15 * 128, 0.05));
    expect(open.downtimeMs / MINUTE).toEqual(near(0.15 * 20, 0.3));
  });

  it('given a spare node, then the machines of a failed host no longer wait for its repair', () => {
    const full = small(only('serverStops'), { ramMB: 20_480 });
    const spare = small(only('serverStops'), { ramMB: 20_480, nodes: 3 });
    expect(minutesOf(full)).toEqual(near(0.05 * 540, 0.05));
    expect(minutesOf({ ...spare, vms: spare.vms.slice(0, 2) })).toBeLessThan(0.05 * 5);
  });

  it('given a second storage switch, then the failure of one no longer stops the machines', () => {
    const two = { ...productDatacenter('reference'), money: only('switchFails') };
    const hosts = two.hosts.map((host) => ({
      ...host,
      nics: host.nics.map((nic) => (nic.network === 'iSCSI B' ? { ...nic, network: 'iSCSI A' } : nic)),
    }));
    // The only switch for guests stops them in both cases.
    expect(minutesOf(two)).toEqual(near(0.03 * 230, 0.05));
    expect(minutesOf({ ...two, hosts })).toEqual(near(2 * 0.03 * 230, 0.05));
  });

  it('given 2025, then the wait for an isolated host makes a failure about four minutes longer than on 2008', () => {
    const [early, late] = (['2008', '2025'] as const).map((os) =>
      minutesOf(small({ ...only('serverStops'), serverStopsPerYear: 1 }, { os })),
    );
    expect(late - early).toEqual(near(4, 0.25));
  });
});

it('given a domain controller outside, when the cost of an hour is entered, then the break-even stays', () => {
  const sample = productDatacenter('two-node');
  const [assumed, entered] = [{}, { costOfWorkingHour: 44_500 }].map(
    (own) => planOf({ ...sample, money: { ...sample.money, ...own } }).breakEvens[0].perWorkingHour!,
  );
  expect(entered).toEqual(near(assumed, 0.002));
});

it('given a standby that only shortens repairs, then its bad year is no worse than that of one host', () => {
  const plan = planOf({ ...productDatacenter('two-sites'), money: { costOfWorkingHour: 93_080 } });
  expect(designIn(plan, 'standby').badYear).toBeLessThanOrEqual(designIn(plan, 'host').badYear);
});

describe('the side without a cluster', () => {
  const withoutCluster = (money: OwnMoney) => planOf(small(money)).designs.slice(1, 3);

  it('given lost local disks, then single servers and one host wait for the restore and lose half a day of data, and a cluster does not', () => {
    const costs = planOf(small(only('localDisks'))).designs.map(({ meanYear }) => meanYear);
    expect(costs).toEqual([
      0,
      0.005 * (16 + 12) * 1_000,
      near(140, 0.02),
      0,
      0,
      near(0.005 * (1 + 12) * 1_000, 0.02),
    ]);
  });

  it('given twelve restarts of a service that costs the same at any hour, then only a cluster shortens them', () => {
    const restartsOn = (os: Shape['os']) =>
      planOf(small({ ...only(), updatesPerYear: 12 }, { os })).designs.map(({ restarts }) => restarts);
    // Three years of 12 × 10 min, or of 12 × 70 s.
    expect(restartsOn('2008')).toEqual([700, 6_000, 6_000, 700, 700, 6_000]);
    expect(restartsOn('2022')).toEqual([0, 6_000, 6_000, 0, 0, 6_000, 0, 6_000]);
    const { designs } = planOf(small({ ...only(), updatesPerYear: 12 }));
    expect(designs.map(({ restartsMs }) => restartsMs / MINUTE)).toEqual([14, 120, 120, 14, 14, 120]);
  });

  it('given a virtual machine that cannot be live migrated, then its restarts cost on 2022 what they do on 2008', () => {
    const shape: Partial<Shape> = { os: '2022', vm: () => ({ liveMigration: false }) };
    expect(planOf(small({ ...only(), updatesPerYear: 12 }, shape)).designs[0].restarts).toBe(700);
  });

  it('given a repair on the next business day, then it costs and saves what a repair time of 36 h does', () => {
    const [usual, slow] = [540, 2_160].map((serverStopsMinutes) =>
      planOf(small({ ...only('serverStops'), serverStopsMinutes })),
    );
    const [quick, later] = [usual, slow].map((plan) => designIn(plan, 'host'));
    expect(quick.price - quick.nextDaySupport).toBe(later.price);
    expect(quick.downtime + quick.nextDayRepair).toEqual(near(later.downtime, 0.01));
  });

  it('given restarts and failures, then the break-even for twice as many failures is that of twice the rate', () => {
    const [usual, twice] = [0.05, 0.1].map((serverStopsPerYear) =>
      planOf(small({ ...only('serverStops'), updatesPerYear: 12, serverStopsPerYear })),
    );
    expect(breakEvenAtRate(usual, 2).perHour).toEqual(near(twice.breakEvens[0].perHour!));
  });

  it('given downtime that costs nothing, then twice as many failures halve the break-even', () => {
    const plan = planOf(small({ ...only('serverStops'), perHour: {} }));
    expect(breakEvenAtRate(plan, 2).perHour).toEqual(near(plan.breakEvens[0].perHour! / 2));
  });

  it('given restarts and no failures, then no sentence is about twice as many failures', () =>
    expect(planOf(small({ ...only(), updatesPerYear: 12 })).reasons.join(' ')).not.toContain(
      'twice or half',
    ));

  it('given one failure of an hour a year on average, then the bad year has three of them', () => {
    // Of Poisson years with the mean 1, 8 % have three or more, and 1.9 % four or more.
    const [, host] = withoutCluster({
      ...only('parentCrash'),
      parentCrashPerYear: 1,
      parentCrashMinutes: 60,
    });
    expect(host.badYear).toEqual(near(3 * host.meanYear, 0.03));
  });
});

describe('what a long outage takes', () => {
  it('given one site, when it is destroyed, then every design without a second one loses ten days, and half a day of data', () => {
    // Three years × 0.002 × $1,000 are $6 for each hour.
    const designs = planOf(small(only('siteDestroyed'), { os: '2022' })).designs.filter(
      ({ shape }) => shape.sites === 1,
    );
    // The first machine is restored within minutes.
    expect(designs.map(({ downtime, lostData }) => [downtime, lostData])).toEqual(
      Array.from({ length: 7 }, () => [near(6 * (240 + 12), 0.002), 6 * 12]),
    );
  });

  it('given the only backup in the room, when the site is destroyed, then every design in one site says that its loss is too low', () => {
    const scenario = { ...small(only('siteDestroyed')), backupStores: [{ name: 'NAS', outside: false }] };
    const played = planOf(scenario).designs.filter(({ shape }) => shape.sites === 1);
    expect(new Set(played.map(({ failures }) => failures.some((it) => it.lacksCopy)))).toEqual(
      new Set([true]),
    );
  });

  it.each([
    ['asynchronous', 0],
    ['scheduled', 2],
  ] as const)(
    'given a second site with %s copies, then a destroyed one costs minutes and %d h of data',
    (kind, hours) => {
      const two = withBackupOutside(productDatacenter('two-sites'));
      const arrays = two.arrays.map((it) =>
        it.replication ? { ...it, replication: { ...it.replication, kind, intervalMinutes: 240 } } : it,
      );
      const money = {
        ...only('siteDestroyed'),
        employees: 0,
        salesPerDay: 0,
        perHour: { 'VM-EX01': 100_000 },
      };
      const { designs } = planOf({ ...two, arrays, money });
      const [open, inOneSite] = [designs[0], designs[4]];
      // The machine is restored within 6 h of the new hardware, and loses half a day.
      expect(inOneSite.meanYear).toEqual(near(0.002 * (243 + 12) * 100_000, 3 / 255));
      expect(open.downtimeMs / MINUTE / 0.002).toBeLessThan(30);
      expect(Math.abs(open.lostData / (3 * 0.002 * 100_000) - hours)).toBeLessThan(0.3);
    },
  );

  it('given customers of whom 1 % leave a day after 4 h, then a destroyed site costs nearly a tenth of them', () => {
    const money = { ...only('siteDestroyed'), leavingPercent: 1, customersValue: 1_000_000 };
    const [{ lostCustomers }] = planOf({ ...productDatacenter('reference'), money }).designs;
    expect(lostCustomers).toBe(Math.round(3 * 0.002 * 10_000 * (236 / 24)));
  });

  it.each(['2008', '2022'] as const)(
    'given a standby on %s with copies every 5 min, then a failed server costs an hour instead of nine',
    (os) => {
      const standby = designIn(
        planOf(small({ ...only('serverStops'), standbyCopyMinutes: 5 }, { os })),
        'standby',
      );
      expect(standby.downtimeMs / MINUTE).toEqual(near(0.05 * 61, 0.05));
      expect(standby.lostData).toBe(Math.round(3 * 0.05 * (2.5 / 60) * 1_000));
    },
  );
});

describe('the reference datacenter', () => {
  const plan = planOf(productDatacenter('reference'));

  it('given the default figures, then the other designs are sized for its machines, and have its array', () =>
    expect(plan.designs).toMatchObject([
      // Each has the domain controller outside. A host has six office and cluster ports, of which two are on board, and two for storage.
      { equipment: '4 hosts with 32 GB, 1 array', hardware: 4_000 + 4 * (15_000 + 600) + 18_000 + 3 * 450 },
      { equipment: 'one computer each, local disks', hardware: 17 * 4_000, support: 0.3 * 17 * 4_000 },
      { equipment: '1 host with 56 GB, local disks', hardware: 4_000 + 15_000 + 24 * 60 + 1_800 },
      { equipment: '2 hosts with 56 GB, 1 array', hardware: 4_000 + 2 * (16_440 + 400) + 18_000 + 4 * 450 },
      { equipment: '4 hosts with 24 GB, 1 array' },
      { equipment: '2 hosts with 56 GB, local disks', hardware: 4_000 + 2 * (16_440 + 1_800) },
    ]));

  it('given the default figures, then the cost of an hour is shown with its calculation', () =>
    expect(plan.working).toBe(
      'Work: 200 employees × $27.07 × 86.6 % at work in a working hour × 41.2 % of their work that stops = $1,933. Sales: $2,544 in a working hour × 60 % who do not come back × 35 % margin = $534.',
    ));

  it('given the default figures, then no text has a verdict or calls a figure yours, and each is about one rival', () => {
    const texts = [plan.verdict, plan.breakEven, shortVerdict(plan), ...plan.reasons].join(' ');
    expect(texts).not.toMatch(
      /cluster pays|does not pay|yours|your figure|the result|single servers|standby/,
    );
    expect(plan.breakEven).toMatch(/What does one cost you\?$/);
  });

  it('given an average hour that was stored, then it keeps its meaning', () =>
    expect(
      planOf({ ...productDatacenter('reference'), money: { ...only(), costOfHour: 10_000 } }),
    ).toMatchObject({
      perHour: near(10_000),
      lostDay: near(193_000, 0.003),
      hourFrom: 'entered',
    }));

  it('given a working hour that costs just more or less than the break-even, then the cluster pays or does not', () => {
    const [less, more] = [0.99, 1.01].map((factor) =>
      planOf({
        ...productDatacenter('reference'),
        money: { costOfWorkingHour: factor * plan.breakEvens[0].perWorkingHour! },
      }),
    );
    expect(less.workingHour).toEqual(near(0.99 * plan.breakEvens[0].perWorkingHour!));
    expect(less.verdict).toMatch(/^This cluster does not pay, but a cheaper one does/);
    expect(more.verdict).toMatch(/^The cluster pays/);
  });
});

it('given fixed amounts above the entered cost of an hour, then the calculation says that they count instead', () => {
  const [below, above] = [400, 4_000].map((costOfHour) => planOf(small({ ...only(), costOfHour })));
  expect(below.perHour).toBe(1_000);
  expect(below.hour).toMatch(/^You entered \$400 .* alone are \$1,000, so they count instead/);
  expect(above.hour).toMatch(/^You entered \$4,000 for an average hour of the week\./);
});

describe('prices', () => {
  it.each([{}, { quote: 77_777 }])(
    'given the figures %o, then each design has the bill of Options',
    (own) => {
      const scenario = { ...productDatacenter('three-nodes'), money: { ...only(), ...own } };
      const [plan, biller] = [planOf(scenario), new Biller({ ...scenario, backupStores: [] })];
      const build = builderFor(biller.world, biller.today, undefined);
      const setupWith = (id: string) =>
        id === 'yours'
          ? biller.today
          : (build(recipesFor(biller.world).find((it) => it.id === id)!) as { origins: Scenario }).origins;
      const ids = {
        open: 'yours',
        host: 'host',
        two: 'array',
        standby: 'standby',
        pair: 'pool',
        replica: 'host-replica',
      };
      for (const [key, id] of Object.entries(ids)) {
        const { hardware, licenses, setup, running, support, price } = designIn(
          plan,
          key as keyof typeof ids,
        );
        const { total } = biller.billOf(setupWith(id));
        expect([key, price, hardware + licenses + setup + running + support]).toEqual([key, total, total]);
      }
    },
  );

  it.each([
    [10, 2, 5_998],
    [8, 4, 7_995],
    [16, 4, 11_996],
  ])(
    'given %d Windows machines on %d sockets in 2008, then the licenses cost $%d',
    (machines, sockets, amount) =>
      expect(earlyPrice(cheapestEarly(machines, sockets, true, moneyOf()), moneyOf())).toBe(amount),
  );

  it('given a quote and five years, then the open design costs the quote, and the others the same share', () => {
    const listed = planOf(small(only())).designs;
    const quote = Math.round((listed[0].hardware + listed[0].licenses) / 2);
    const { designs, verdict } = planOf(small({ ...only(), quote, termYears: 5 }));
    expect(designs[0].hardware + designs[0].licenses).toBe(quote);
    expect(designs[2]).toMatchObject({
      hardware: near(listed[2].hardware / 2),
      running: near((listed[2].running * 5) / 3),
    });
    expect(verdict).toContain('over five years');
  });

  it('given 2022, then the prices are those of 2025, unless the user has stored a price in the list of 2008', () => {
    const [usual, own] = [{}, { largeHost: 9_999 }].map((money) =>
      planOf(small({ ...only(), ...money }, { os: '2022' })),
    );
    expect([usual.basis.priceYear, own.basis.priceYear]).toEqual([2025, 2008]);
    expect(usual.platforms.filter(({ isInUse }) => isInUse)).toMatchObject([
      { name: 'Hyper-V with System Center', licenses: usual.designs[0].licenses },
    ]);
    expect(usual.platforms.map(({ name }) => name)).toContain('VMware Cloud Foundation');
    expect(own.designs[0].items[0]).toEqual({ name: 'Hosts', count: 2, amount: 2 * 9_999 });
  });
});

describe('other datacenters', () => {
  it('given no cluster, then the verdict is about a cluster that could be built', () => {
    const scenario = small(
      { ...only('serverStops'), costOfWorkingHour: 1_000 },
      { vm: () => ({ highlyAvailable: false }) },
    );
    const { designs, verdict, breakEvens } = planOf({ ...scenario, clusters: [] });
    expect(designs[0]).toMatchObject({
      hasCluster: false,
      equipment: '2 hosts with 32 GB, no cluster, 1 array',
    });
    expect(breakEvens).toMatchObject([{ cluster: 'two' }]);
    expect(verdict).toMatch(/^A cluster does not pay/);
  });

  it('given more machines than the largest host takes, then the other designs have several hosts or clusters', () =>
    expect(
      planOf(small(only(), { nodes: 16, vmsPerNode: 6, ramMB: 4_096 })).designs.map(({ name }) => name),
    ).toEqual([
      'This cluster',
      '96 single servers',
      '2 separate hosts',
      '2 clusters of two',
      'Cluster of four',
      '2 hosts with standbys',
    ]));

  it('given 40 virtual machines, then a first estimate after less than half of the failures has the downtime within a tenth', () => {
    const steps = planning(createEngine(small({}, { nodes: 8, vmsPerNode: 5 })).world, undefined, []);
    let [step, first] = [steps.next(), { played: 1, of: 0 } as PlanProgress];
    for (; !step.done; step = steps.next()) if (step.value.estimate) first = step.value;
    expect(first.played).toBeLessThan(first.of / 2);
    for (const [i, { downtimeMs, price }] of step.value!.designs.entries()) {
      expect(first.estimate!.designs[i].price).toBe(price);
      expect(Math.abs(first.estimate!.designs[i].downtimeMs / downtimeMs - 1)).toBeLessThan(0.1);
    }
  });

  it('given no virtual machines, then there is nothing to compare', () =>
    expect(planOf(datacenter({ nodes: 2, vmsPerNode: 0 }))).toBeNull());
});
