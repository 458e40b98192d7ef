import { describe, expect, it } from 'vitest';
import type { Recommendation } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { costVerdictOf } from '../model/text.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { jobOf } from './open.ts';
import { orderIn, proposalFor, type Row, sheetOf, WIRING } from './testing/exports.ts';
import { pricedIn } from './testing/tables.ts';

type Machines = { count: number; vcpus: number; gigabytes: number; percent: number };

const listOf = ({ count, vcpus, gigabytes, percent }: Machines, own: (i: number) => Row = () => ({})) =>
  sheetOf(
    Array.from({ length: count }, (_, i) => ({
      Name: `srv${i}`,
      'Power state': 'On',
      vCPUs: vcpus,
      'Memory (GB)': gigabytes,
      'Disk (GB)': 250,
      'CPU usage %': percent,
      'Operating system': 'Windows Server 2022',
      ...own(i),
    })),
  );

const hostsIn = (sites: readonly string[], own: (i: number) => Row = () => ({})) =>
  sheetOf(
    sites.map((Site, i) => ({
      Host: `h${i}`,
      Site,
      Sockets: 2,
      'Cores per socket': 32,
      'Memory (GB)': 512,
      ...own(i),
    })),
  );

const ANSWERS = { ...WIRING, platform: 'vmware', reading: 'yes' };

const plain = (text: string): string => text.replaceAll(/\s/g, ' ');

/** Returns the limits that each cluster exceeds without its largest host, calculated from the file alone. */
const excessesIn = ({ clusters, hosts, vms }: Scenario, { vcpus, gigabytes, percent }: Machines): string[] =>
  clusters.flatMap(({ name, nodes }) => {
    const { length } = vms.filter(({ on }) => nodes.includes(on));
    const left = (field: 'ramMB' | 'logicalCpus') => {
      const sizes = hosts.flatMap((it) => (nodes.includes(it.name) ? it[field] : []));
      return sumOf(sizes, (size) => size) - Math.max(...sizes);
    };
    const shares = {
      memory: (length * gigabytes * 1_024) / left('ramMB') / 0.8,
      load: (length * vcpus * percent) / left('logicalCpus') / 75,
      vcpus: (length * vcpus) / left('logicalCpus') / 4,
    };
    return Object.entries(shares).flatMap(([part, share]) => (share > 1 ? `${name}: ${part}` : []));
  });

const recommendedFile = (scenario: Scenario, { recommended }: Recommendation): Scenario =>
  openForAnalysis(jobOf({ saved: savedAtStart(scenario) }, recommended!.design.source).saved).history
    .scenario;

describe('a list without hosts', () => {
  it.each<[Machines, string]>([
    // Four hosts of 768 GB would be cheaper, and 93 % full after a failure.
    [{ count: 66, vcpus: 12, gigabytes: 32, percent: 10 }, '3×1,536 GB'],
    // The same hosts as the recommended ones can be reached by adding memory to assumed ones.
    [{ count: 108, vcpus: 8, gigabytes: 16, percent: 27 }, '6×512 GB'],
  ])(
    'given %o, then only new designs compete, and the column with %s is recommended',
    async (list, hosts) => {
      const { scenario } = await designOf([listOf(list)]);
      const result = await proposalFor(scenario);
      const { all, columns, recommended } = result;
      expect(new Set(all.map(({ design }) => design.source.kind))).toEqual(new Set(['new']));
      expect(columns.filter(({ caption }) => plain(caption).includes(hosts))).toEqual([recommended]);
      expect([scenario, recommendedFile(scenario, result)].flatMap((it) => excessesIn(it, list))).toEqual([]);
    },
  );
});

describe('a second site', () => {
  const SMALL = { count: 6, vcpus: 4, gigabytes: 16, percent: 10 };
  const machines = listOf(SMALL, (i) => ({ Host: `h${i % 3}` }));
  const proposalWith = async (files: string[], answers: Row = {}) =>
    proposalFor((await designOf(files, { ...ANSWERS, ...answers })).scenario);

  it('given a host in another site, then the order and the verdict say that its site closes', async () => {
    const result = await proposalWith([machines, hostsIn(['Main', 'Main', 'Main', 'Recovery'])]);
    expect(orderIn(result).slice(-2)).toEqual(['Retire: 4 hosts', 'Close: the site of h3']);
    expect(costVerdictOf(result).detail).toMatch(/^This closes the site of h3\./);
    expect(result.yours.design.steps.closes).toBe('');
  });

  it('given only the answer that there are several sites, then the order says that one is left', async () => {
    const result = await proposalWith([machines, hostsIn(['', '', '', ''])], { 'one-site': 'no' });
    expect(orderIn(result).at(-1)).toBe('Close: all sites but one');
  });

  it('given a cluster in each site, then only designs that join them close one', async () => {
    const { scenario } = await designOf(
      [
        listOf(SMALL, (i) => ({ Host: `h${i % 4}` })),
        hostsIn(['East', 'East', 'West', 'West'], (i) => ({ Cluster: i < 2 ? 'A' : 'B' })),
      ],
      ANSWERS,
    );
    const { designs } = pricedIn(scenario);
    const closedBy = (id: string) => designs.find((it) => it.id === id)!.steps.closes;
    expect(['pool', 'array', 'one-cluster', 'stretched'].map(closedBy)).toEqual([
      '',
      'the site of h2 and h3',
      'the site of h2 and h3',
      '',
    ]);
  });
});

it.each(Array.from({ length: sampleSize(3, 80) }, (_, i) => i))(
  'given the export of seed %i, then the recommended design keeps the limits, is shown, and names a site that it closes',
  async (seed) => {
    const draw = keyedRandomSequence(String(seed), 'sizing', 'test');
    const pick = <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
    const count = pick(2, 3, 4);
    const list = {
      count: count * pick(2, 3, 5),
      vcpus: pick(2, 8, 24),
      gigabytes: pick(8, 48, 90),
      percent: pick(5, 30, 60),
    };
    const kind = (['no hosts', 'two sites', 'one size missing'] as const)[seed % 3];
    const hosts = hostsIn(
      Array.from({ length: count }, (_, i) => (kind === 'two sites' && i === count - 1 ? 'Far' : 'Main')),
      (i): Row => (kind === 'one size missing' && i === 0 ? { 'Memory (GB)': '' } : {}),
    );
    const files =
      kind === 'no hosts' ? [listOf(list)] : [listOf(list, (i) => ({ Host: `h${i % count}` })), hosts];
    const { scenario } = await designOf(files, { ...ANSWERS, platform: pick('vmware', 'hyper-v') });
    const result = await proposalFor(scenario, {
      targets: pick(PRESETS.standard, PRESETS.standard, PRESETS.critical).targets,
      keepsStorage: pick(null, false),
    });
    const { design } = result.recommended!;
    expect(result.columns).toContain(result.recommended);
    expect(result.all.filter((it) => it.design.isProposed)).toEqual([]);
    const file = recommendedFile(scenario, result);
    expect([file.clusters.length > 0, excessesIn(file, list)]).toEqual([true, []]);
    const hasAllHosts = design.source.kind !== 'new' && design.hosts >= count;
    const closes = kind === 'two sites' && !hasAllHosts && design.shape.sites === 1;
    expect(orderIn(result).some((step) => step.startsWith('Close'))).toBe(closes);
  },
);
