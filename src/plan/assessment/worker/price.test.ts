/** The expected amounts are calculated here from the price lists. */
import { expect, it } from 'vitest';
import { assessedPriceText } from '../model/price.ts';
import { answer } from './tasks.ts';
import type { AssessmentFindings, AssessmentQuestion } from './question.ts';
import { SAMPLE_TABLE } from './sample.ts';
import { DEFAULT_HOSTS, type HostsInput } from '../model/hosts.ts';
import { checked } from '../../../testing/datacenters/own-company.ts';
import { optionsOf } from '../../options/worker/testing/exports.ts';

const TODAY: HostsInput = { os: '2025' };

const ask = async (more: Partial<AssessmentQuestion> = {}) => {
  const question = {
    title: '',
    source: new Blob([SAMPLE_TABLE]),
    choices: {},
    hosts: DEFAULT_HOSTS,
    leaveOut: false,
  };
  const { price, assessment, datacenter } = (await answer({ ...question, ...more })) as AssessmentFindings;
  return { price: price!, plan: assessment!.plan!, datacenter };
};

const withTotal = (amounts: Record<string, number>) => ({
  ...amounts,
  total: Object.values(amounts).reduce((a, b) => a + b),
});

it('given the sample with 2025, then 18 servers and 2 hosts cost what the price list adds up to', async () => {
  const { price, plan } = await ask({ hosts: TODAY });
  const roomOf = (units: number, watts: number) => 300 * units + 0.1275 * 1.56 * 8.76 * watts;
  const upkeep = (hardware: number, staff: number, room: number) => ({
    support: 3 * Math.round(0.1 * hardware),
    administration: expect.closeTo(3 * staff, -1) as number,
    room: 3 * Math.round(room),
  });
  // A machine needs its administration on any hardware, so that part of a server's is left out.
  const ofServers = upkeep(18 * 5_000, 18 * (96_800 / 45 - 96_800 / 76), roomOf(18 * 2, 18 * 150));
  const host = 15_000 - 16 * 125 - 384 * 8;
  // The hosts with four drives and three more ports each, a domain controller, and a switch for heartbeats.
  const hardware = 2 * (host + 4 * 500 + 3 * 250) + 5_000 + 2_000;
  expect(price.ways).toMatchObject({
    keep: { hardware: 0, licenses: 0, setup: 0, ...ofServers },
    // One of the servers runs Linux.
    renew: { hardware: 18 * 5_000, licenses: 17 * 1_176, setup: 0, ...ofServers },
    hosts: {
      hardware,
      licenses: 2 * (6_771 + 3_968) + 1_176,
      setup: 65 * (24 + 18 * 4),
      ...upkeep(hardware, (3 * 96_800) / 45, roomOf(2 * 2 + 2 + 1, 2 * 400 + 150 + 50)),
    },
  });
  for (const { total, ...rows } of Object.values(price.ways)) expect(withTotal(rows).total).toBe(total);
  const [keep, renew, hosts] = Object.values(price.ways).map(({ total }) => total);
  const [all, saved, less] = [hosts, keep - hosts, renew - hosts].map((it) => it.toLocaleString('en-US'));
  expect(assessedPriceText(price, plan).replaceAll(/\s/g, ' ')).toBe(
    `In 3 years, the hosts cost $${all}. That is $${saved} less than keeping the 18 servers, and $${less} less than buying new ones.`,
  );
});

it.each<Partial<AssessmentQuestion>>([
  {},
  { hosts: TODAY },
  { figures: { host: 9_000, termYears: 5 } },
  { hosts: TODAY, figures: { host: 9_000, hostToday: 20_000, kilowattHour: 0.3 } },
])(
  'given %j, then Options has the same price for the created datacenter, and suggests its hosts for everyday targets',
  async (more) => {
    const { price, datacenter } = await ask(more);
    const setup = checked(JSON.parse(await (datacenter as Blob).text()) as object);
    const { options } = optionsOf(setup);
    const suggested =
      options.find(({ key }) => key === 'everyday') ?? options.find(({ key }) => key === 'all')!;
    expect([price.ways.hosts.total, price.priceYear]).toEqual([
      options[0].bill.total,
      more.hosts === TODAY ? 2025 : 2008,
    ]);
    expect(suggested.setup.hosts).toEqual(setup.hosts);
  },
);

it('given a listed figure, when it is changed, then an amount changes, and the figure is marked as entered', async () => {
  const { price } = await ask();
  expect(price.figures.length).toBeGreaterThan(15);
  for (const { name, value, origin } of price.figures) {
    expect(origin).toMatch(name === 'termYears' ? /3 to 5/ : /^(Source: |Our (assumption|estimate))/);
    const changed = (await ask({ figures: { [name]: name === 'termYears' ? 4 : 2 * value } })).price;
    expect([name, changed.ways]).not.toEqual([name, price.ways]);
    expect(changed.figures.find((it) => it.name === name)?.origin).toBe('Your figure');
  }
});

it('given a server of $6,000, then keeping 17 costs their support, and buying them also their price', async () => {
  const [before, after] = [await ask(), await ask({ figures: { server: 6_000 } })].map(
    ({ price }) => price.ways,
  );
  const more = 17 * (6_000 - 4_000);
  expect([after.keep.total - before.keep.total, after.renew.total - before.renew.total]).toEqual([
    0.3 * more,
    1.3 * more,
  ]);
});
