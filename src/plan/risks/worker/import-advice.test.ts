import { describe, expect, it } from 'vitest';
import { hostLoad, loadMomentsOf, vmCpuPercent } from '../../../simulation/domain/load/utilization.ts';
import type { Analysis } from '../model/analysis.ts';
import { checksOf } from '../model/checks.ts';
import { risksHeadlineOf, restOfHeadline } from '../model/headline.ts';
import { marginsOf } from '../model/margin.ts';
import { questionsOf } from '../model/in-risks.ts';
import { verdictsSummary } from '../model/summary.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { fixFor, otherWeaknesses, fixCandidateText } from '../model/risk-text.ts';
import { openDesign } from '../../../simulation/engine/business/figures/open-design.ts';
import { recorded } from '../../import/inventory/forms/testing/read.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { savedAtStart } from './job.ts';
import { openForAnalysis } from './open.ts';
import {
  collected,
  csv,
  designOf,
  importOf,
  wholeExport,
  withApplied,
  type Site,
} from './testing/inventories.ts';
import { alike, measured } from './testing/measured.ts';

const siteOf = (hosts: string[], each: number, size = 8): Site => ({
  hosts,
  hostSize: 128,
  guests: hosts.flatMap((host) =>
    Array.from({ length: each }, (_, i) => ({ name: `${host}${i}`, host, size })),
  ),
});
const PAIR = siteOf(['oak', 'elm'], 2);
const withHosts = (values: object) =>
  wholeExport(PAIR, ({ vHost }) => vHost.map((it) => Object.assign(it, values)));
const hostFixOf = ({ weakPoints }: Analysis) =>
  weakPoints.find(({ kind }) => kind === 'host')!.remedy!.found!;
const survivals = (analysis: Analysis) => verdictsOf(analysis).map(({ survives }) => survives);

describe('the measured load', () => {
  it.each([1, 2])(
    'given hosts at 55 percent with %i threads in each of 24 cores, then charts and designs have that load, and those cores',
    async (threads) => {
      const { scenario } = await designOf(withHosts({ 'CPU usage %': 55, 'HT Active': threads === 2 }));
      const { world } = openForAnalysis(savedAtStart(scenario));
      const moment = loadMomentsOf({ ...world.datacenter, seed: '', timing: { jitter: false } })(0);
      const [host] = Object.values(world.hosts);
      const vms = host.vms.map((id) => world.vms[id]);
      expect(Math.floor((100 * hostLoad(host, vms, moment).processors) / host.logicalCpus)).toBe(55);
      expect(vmCpuPercent(vms[0], moment)).toBe(100);
      expect(sumOf(openDesign(world).workloads, (it) => it.processors)).toBeCloseTo(0.55 * 48 * threads);
      expect(host.logicalCpus / host.cpu.threadsPerCore!).toBe(24);
      expect(scenario.assumptions!.map(({ topic }) => topic)).not.toContain('load');
    },
  );

  it('given no use in the files, then the load is asked for, and recorded as assumed', async () => {
    const { scenario, review } = await designOf([collected(PAIR)]);
    expect(review.questions).toContainEqual(expect.objectContaining({ key: 'load', value: 10 }));
    expect(scenario.assumptions).toContainEqual({ topic: 'load', cluster: 'Main', count: 10 });
    expect((await designOf([collected(PAIR)], { load: 35 })).scenario.vms[0].load).toEqual({
      cpuPercent: 35,
    });
  });

  it.each(['70', '70%', '70 %', '0.7'])(
    'given two hosts at "%s", then one would be at 140 percent, and a third host is offered',
    async (use) => {
      const { analysis } = await importOf(withHosts({ 'CPU usage %': use }));
      expect(marginsOf(analysis)[0].processors).toBeCloseTo(1.4);
      expect(otherWeaknesses(analysis).map((it) => fixCandidateText(fixFor(it)))).toEqual([
        'one more node in Main',
      ]);
    },
  );

  it.each([
    [20, /^25 % more memory/],
    [90, /^one more node in Main$/],
  ])('given too little memory and processors at %i percent, then the fix is %s', async (cpu, fix) => {
    const { analysis } = await importOf(measured([alike({ hosts: 2, each: 4, size: 18, cpu, used: 57 })]));
    expect(fixCandidateText(hostFixOf(analysis))).toMatch(fix);
  });

  it('given the use of machines on hosts of unknown size, then no overload is inferred from assumed processors', async () => {
    const list = csv(
      ['Name', 'Memory (GB)', 'vCPUs', 'CPU usage %', 'Host'],
      ...PAIR.guests.map(({ name, host }) => [name, 8, 32, 75, host]),
    );
    const { scenario, analysis } = await importOf([list]);
    expect([scenario.vms[0].load, marginsOf(analysis)[0].processors]).toEqual([{ processors: 24 }, null]);
  });

  it('given a list with 180 busy cores, then four hosts of 64 carry them at 75 percent at most, and one is spare', async () => {
    const list = csv(
      ['*Server name', '*Cores', '*Memory (In MB)', '*OS name', 'CPU utilization percentage'],
      ...Array.from({ length: 25 }, (_, i) => [`render${i}`, 12, 4_096, 'Ubuntu 24.04', 60]),
    );
    expect(verdictsOf((await importOf([list])).analysis)[0].ifAssumed).toBe(
      '5 hosts of 64 GB and 64 logical processors would do.',
    );
  });
});

describe('an export of VMware', () => {
  it('given one host with local disks, then a second host helps only together with shared storage', async () => {
    const { scenario, analysis } = await importOf(wholeExport(siteOf(['oak'], 3)));
    const fix = hostFixOf(analysis);
    expect(fixCandidateText(fix)).toMatch(/from gold to shared storage.* and one more node/);
    expect(survivals(withApplied(scenario, { ...fix, fixes: [] }).analysis)).toEqual([false, false]);
    expect(survivals(withApplied(scenario, fix).analysis)).toEqual([true, true]);
  });

  it('given several clusters, then the headline names all that fail on Hyper-V, and the one with single adapters', async () => {
    const site = {
      ...siteOf(['a1', 'a2', 'b1', 'b2'], 2, 36),
      cluster: (host: string) => (host < 'b' ? 'Sales' : 'Works'),
    };
    const { analysis } = await importOf(
      wholeExport(site, ({ vCluster, vNIC }) => {
        vCluster[1]['HA enabled'] = false;
        vNIC.splice(5, 2);
      }),
    );
    expect(verdictsSummary(analysis)).toContain('On Hyper-V, Sales and Works would not survive it.');
    expect(restOfHeadline(analysis)).toContain('2 network adapters in Works.');
  });

  it('given one machine that only two of five hosts can run, then the margin is near the 30 that fit without that tie, and holds', async () => {
    const site = { ...siteOf(['oak', 'elm', 'ash', 'fir', 'yew'], 6), stores: { small: ['oak', 'elm'] } };
    site.guests[0].on = ['small'];
    const { count } = marginsOf((await importOf(wholeExport(site))).analysis)[0].more!;
    expect(count).toBeGreaterThanOrEqual(24);
    const more = Array.from({ length: count }, (_, i) => ({
      name: `new${i}`,
      host: site.hosts[i % 5],
      size: 8,
    }));
    const { analysis } = await importOf(
      wholeExport({ ...site, guests: [...more, ...site.guests.toReversed()] }),
    );
    expect(survivals(analysis)).toEqual([true, true]);
  });

  it('given vSAN, then Hyper-V gets a pool and a verdict, and VMware no verdict from that pool', async () => {
    const { scenario, analysis } = await importOf(
      measured([{ ...alike({ hosts: 3, each: 2, size: 8, cpu: 10, used: 13 }), isVsan: true }]),
    );
    expect(scenario.arrays).toMatchObject([
      { pool: { drives: 4 }, luns: [{ inPool: { resiliency: 'threeWayMirror' } }] },
    ]);
    expect(survivals(analysis)).toEqual([null, true]);
    expect(verdictsOf(analysis)[1].text).toMatch(/Storage Spaces Direct .* certified/);
  });
});

describe('a collected file', () => {
  it('given two nodes and a witness share of unknown place, then that is asked, and quorum is not checked', async () => {
    const { scenario, analysis } = await importOf([collected(PAIR).replace('files1', '')]);
    expect(risksHeadlineOf(analysis)).toMatch(/^Cannot tell.*place of the witness share is unknown/);
    expect(checksOf(analysis, 'Main')!.checked).not.toContain('quorum');
    const [{ assumption }] = questionsOf(analysis);
    const answered = withApplied(scenario, {
      repairs: false,
      changes: [],
      fixes: [{ kind: 'answer', assumption, isYes: true }],
    });
    expect(survivals(answered.analysis)).toEqual([true]);
  });

  it('given a third node that is down and owns nothing, then the two that run are judged', async () => {
    const nodes = ['oak', 'elm', 'ash'].map((Name) => ({
      Name,
      State: Name === 'ash' ? 'Down' : 'Up',
      NodeWeight: 1,
      BuildNumber: 17_763,
    }));
    const failures = ['Get-VMHost', 'Get-VMSwitch', 'Get-VM'].map((FailedCommand) => ({
      FailedCommand,
      Target: 'ash',
      Category: 'NotSpecified',
    }));
    const { analysis } = await importOf([collected({ ...PAIR, parts: { nodes, failures } })]);
    expect(risksHeadlineOf(analysis)).toBe('Survives the loss of any one host. ash is down.');
    expect(marginsOf(analysis)[0].assigned).toMatchObject({ leftMB: 126 * 1_024 });
  });

  it('given a node that does not answer, then it is named, and no sheet of VMware is asked for', async () => {
    const { analysis } = await importOf([recorded('collector-silent-node')]);
    expect(risksHeadlineOf(analysis)).toContain('HV3 did not answer the collector. Run the collector again');
    expect(JSON.stringify([risksHeadlineOf(analysis), questionsOf(analysis)])).not.toMatch(/vHost|vInfo/);
  });

  it('given pasted owners of a machine and of its configuration, then only the nodes of both count', async () => {
    const groups = PAIR.guests.map(({ name, host }) => ({ Name: name, OwnerNode: host, State: 'Online' }));
    const owners = csv(
      ['ClusterObject', 'OwnerNodes'],
      ['Virtual Machine Configuration oak0', '{oak}'],
      ['Virtual Machine oak0', '{oak, elm}'],
    );
    const { analysis } = await importOf([collected({ ...PAIR, parts: { groups } }), owners]);
    expect(risksHeadlineOf(analysis)).toContain('no other node may own oak0');
  });
});
