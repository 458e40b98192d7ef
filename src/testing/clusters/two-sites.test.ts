/** The sample with two sites: votes, work lost, the time until users work again, and what the console says of them. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import type { SiteId } from '../../simulation/domain/ids.ts';
import { failoverRecoveryMs } from '../../simulation/domain/sites/outcome-text.ts';
import { DAY, HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';
import { buildReport } from '../../simulation/what-if/report/report.ts';
import { finished, historyOf } from '../../simulation/what-if/testing/histories.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

const SAMPLE = JSON.parse(
  readFileSync(new URL('../../../public/datacenters/two-sites.json', import.meta.url), 'utf8'),
) as Record<'arrays' | 'clusters' | 'hosts' | 'siteLinks', object[]>;

const [A, B, C] = ['site:1', 'site:2', 'site:3'] as const;
const lose = (site: SiteId): Fault => ({ kind: 'siteLoss', site });
const CUT: Fault = { kind: 'siteLinkLoss', siteLink: 'siteLink:1' };
const FORCED = { site: A, to: null, forced: true, updateDns: true };

const WITNESS = {
  C: {},
  A: { sites: [{ name: 'Site A', fileServers: ['FS1'] }, { name: 'Site B' }] },
  nowhere: { clusters: [{ ...SAMPLE.clusters[0], quorumModel: 'NM', share: null }] },
};

const replicated = (replication: object) => ({
  arrays: [{ ...SAMPLE.arrays[0], replication: { to: 'SAN-B', ...replication } }, SAMPLE.arrays[1]],
});

/** The first letters of the sites whose nodes are members. */
const sitesUp = ({ engine: { world } }: Opened): string => {
  const active = Object.values(world.nodes).filter(({ phase }) => phase.kind === 'active');
  return [...new Set(active.map(({ name }) => name.at(-2)))].join('');
};

describe('given two nodes in each of two sites', () => {
  it.each([
    ['C', [lose(A)], 'B'],
    ['C', [lose(B)], 'A'],
    ['C', [CUT], 'A'],
    ['C', [lose(C)], 'AB'],
    ['C', [lose(A), lose(C)], ''],
    ['A', [lose(A)], ''],
    ['A', [lose(B)], 'A'],
    ['A', [CUT], 'A'],
    ['nowhere', [lose(A)], ''],
    ['nowhere', [lose(B)], ''],
    ['nowhere', [CUT], ''],
  ] as const)('with the witness in %s, when %j happens, then "%s" is up', (witness, faults, up) => {
    const lab = openDatacenter('two-sites', WITNESS[witness]);
    for (const fault of faults) {
      lab.inject(fault);
      lab.after(5 * MINUTE);
    }
    expect(sitesUp(lab)).toBe(up);
  });

  it.each([
    ['C', 'B'],
    ['A', 'A'],
  ] as const)(
    'with the witness in %s and the Cluster Group in B, when the link is cut, then %s is up',
    (witness, up) => {
      const lab = openDatacenter('two-sites', WITNESS[witness]);
      accepted(lab.engine, 'moveGroup', {
        group: lab.engine.world.clusters['cluster:1'].coreGroup,
        to: 'host:3',
      });
      lab.after(MINUTE);
      lab.inject(CUT);
      lab.after(5 * MINUTE);
      expect(sitesUp(lab)).toBe(up);
    },
  );

  it('when the link is cut for 15 s, then the heartbeat between the sites rides it out', () => {
    const lab = openDatacenter('two-sites');
    lab.inject(CUT);
    lab.after(15_000);
    accepted(lab.engine, 'healEverything', {});
    lab.after(30_000);
    expect(lab.state().events.filter(({ kind }) => kind === 'regroupStarted')).toEqual([]);
  });
});

/** Site A is lost at 10:30, and the decision takes a quarter of an hour. */
const disaster = (change: object = {}) => {
  const lab = openDatacenter('two-sites', change);
  lab.after(30 * MINUTE);
  lab.inject(lose(A));
  lab.after(15 * MINUTE);
  const [before, forecast] = [lab.headline(), answer(lab.engine, 'siteFailoverForecast', FORCED).outcome!];
  accepted(lab.engine, 'failOverSite', FORCED);
  lab.after(20 * MINUTE);
  return { ...lab, before, forecast, failover: lab.engine.world.sites[A].failover! };
};

describe('given the loss of site A at 10:30 and a decision of 15 min', () => {
  it('with synchronous copies, then order processing is back after 25 to 35 min as predicted, and nothing is lost', () => {
    const { before, forecast, failover, engine } = disaster();
    expect(before.detail).toBe('Site A was lost, and its storage does not fail over automatically.');
    expect(failover).toMatchObject({ workLostMs: 0, leftOff: [], unreached: [], failure: null });
    const orders = answer(engine, 'services', {}).items.find(({ name }) => name === 'Order processing')!;
    for (const ms of [orders.since! - 30 * MINUTE, failoverRecoveryMs(failover)!]) {
      expect(ms).toBeGreaterThanOrEqual(25 * MINUTE);
      expect(ms).toBeLessThanOrEqual(35 * MINUTE);
    }
    expect(Math.abs(failoverRecoveryMs(forecast)! - failoverRecoveryMs(failover)!)).toBeLessThan(2 * MINUTE);
  });

  it('with a snapshot every hour, then the headline and Why give the work lost as a time', () => {
    const lab = disaster(replicated({ kind: 'scheduled', intervalMinutes: 60 }));
    const lossPattern = /30 min of work was lost\.(?! Users could work)/;
    expect(lab.overviewHeadline().detail).toBe(
      'Site B took over from Site A, and 30 min of saved work was lost.',
    );
    expect(lab.advice('vm:4').join(' ')).toMatch(lossPattern);
  });

  it('with a snapshot every hour, then the report gives it as a time too', () => {
    const orders = [
      { at: '30m', do: 'injectFault', fault: 'siteLoss', site: 'Site A' },
      { at: '45m', do: 'failOverSite', site: 'Site A', forced: true },
    ];
    const file = scenarioIn({
      ...SAMPLE,
      ...replicated({ kind: 'scheduled', intervalMinutes: 60 }),
      orders,
      until: '1h',
    });
    const history = historyOf({ ...file, orders: [] }, file.orders, HOUR);
    expect(finished(buildReport(history)).worstLoss?.workLostMs).toBe(30 * MINUTE);
  });

  it('then the virtual machines start in tiers, each after the one before is available', () => {
    const { vms } = disaster().engine.world;
    const backAt = (app: string) =>
      Object.values(vms).flatMap((vm) => (vm.app === app ? vm.pastOutages.at(-1)!.to! : []));
    const tiers = ['domain-controller', 'sql-server', 'exchange', 'line-of-business', 'web-aspnet'].map(
      backAt,
    );
    for (const [i, tier] of tiers.slice(1).entries())
      expect(Math.min(...tier)).toBeGreaterThan(Math.max(...tiers[i]));
  });
});

it('given a planned failover that waits for its copies, when a virtual machine is started, then the failover still ends', () => {
  const siteLinks = [{ ...SAMPLE.siteLinks[0], mbits: 10 }];
  const lab = openDatacenter('two-sites', {
    ...replicated({ kind: 'scheduled', intervalMinutes: 60 }),
    siteLinks,
  });
  lab.after(50 * MINUTE);
  accepted(lab.engine, 'failOverSite', { ...FORCED, forced: false });
  const failover = () => lab.engine.world.sites[A].failover!;
  while (failover().steps[0] !== 'drain') lab.after(10_000);
  accepted(lab.engine, 'startVm', { vm: 'vm:4' });
  lab.after(5 * HOUR);
  expect(failover()).toMatchObject({ failure: null, endedAt: expect.any(Number) });
});

it('given a link that never catches up, when a week has passed, then either kind of failover costs about a day', () => {
  const siteLinks = [{ ...SAMPLE.siteLinks[0], mbits: 10 }];
  const lab = openDatacenter('two-sites', { ...replicated({ kind: 'asynchronous' }), siteLinks });
  lab.after(7 * DAY + 7 * HOUR);
  const planned = answer(lab.engine, 'siteFailoverForecast', { ...FORCED, forced: false }).outcome!;
  lab.inject(lose(A));
  const forced = answer(lab.engine, 'siteFailoverForecast', FORCED).outcome!;
  expect(planned.workLostMs).toBe(0);
  expect(failoverRecoveryMs(planned)).toBeGreaterThan(DAY);
  expect(forced.workLostMs).toBeGreaterThan(20 * HOUR);
});

it('given a planned failover, when it is canceled in time, then all virtual machines run in site A again', () => {
  const lab = openDatacenter('two-sites');
  const { job } = accepted(lab.engine, 'failOverSite', { ...FORCED, forced: false });
  lab.after(10_000);
  accepted(lab.engine, 'cancelJob', { job });
  lab.after(15 * MINUTE);
  expect(new Set(lab.vms().map(({ serving, hostName }) => `${serving} ${hostName?.at(-2)}`))).toEqual(
    new Set(['true A']),
  );
});

it('given a forced failover, when site A starts again before its link is back, then there are two truths until they meet', () => {
  const lab = openDatacenter('two-sites', WITNESS.A);
  const { fault } = accepted(lab.engine, 'injectFault', { fault: lose(A) });
  lab.inject(CUT);
  lab.after(MINUTE);
  accepted(lab.engine, 'failOverSite', FORCED);
  lab.after(20 * MINUTE);
  accepted(lab.engine, 'healFault', { fault: fault! });
  lab.after(20 * MINUTE);
  expect(lab.headline().sentence).toBe('Site A and Site B run the same machines.');
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'error',
    detail: 'The work done in Site A will be lost.',
  });
  accepted(lab.engine, 'healEverything', {});
  lab.after(10 * MINUTE);
  expect(lab.headline().detail).toBe('The split brain lost the work done in Site A.');
  expect(lab.vms().filter(({ serving }) => !serving)).toEqual([]);
});

it('given too little memory in site B, when site A is lost, restored and failed back to, then what stayed off runs again', () => {
  const hosts = SAMPLE.hosts.map((host, i) => (i < 2 ? host : { ...host, ramMB: 16_384 }));
  const lab = disaster({ hosts, ...replicated({ kind: 'scheduled' }) });
  const { leftOff } = lab.failover;
  expect(leftOff.length).toBeGreaterThan(0);
  expect(
    lab
      .vms()
      .flatMap(({ id, serving }) => (serving ? [] : id))
      .toSorted(),
  ).toEqual(leftOff.toSorted());
  accepted(lab.engine, 'healEverything', {});
  accepted(lab.engine, 'resyncReplication', { array: 'array:2' });
  lab.after(HOUR);
  const back = { ...FORCED, site: B, forced: false };
  expect(lab.engine.order('failOverSite', back)).toMatchObject({ because: 'site-copy-unusable' });
  lab.after(6 * HOUR);
  accepted(lab.engine, 'failOverSite', back);
  lab.after(25 * MINUTE);
  expect(lab.engine.world.sites[B].failover).toMatchObject({ workLostMs: 0, leftOff: [] });
  expect(lab.vms().filter(({ serving }) => !serving)).toEqual([]);
});

it('given a cluster that outlives a site, then a start is refused because the copy is not writable', () => {
  const { engine, inject, after } = openDatacenter('two-sites');
  inject({ kind: 'siteLoss', site: 'site:1' });
  after(300_000);
  const { id: vm, group } = Object.values(engine.world.vms).find(({ name }) => name === 'VM-SQL01')!;
  for (const reply of [engine.order('onlineGroup', { group: group! }), engine.order('startVm', { vm })])
    expect(reply).toMatchObject({
      because: 'disks-in-other-site',
      facts: { site: 'Site A', copy: 'its copy on SAN-B is not writable yet' },
    });
});
