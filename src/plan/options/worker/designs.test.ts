import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { describe, expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { recommend } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { costVerdictOf } from '../model/text.ts';
import { DAY, HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { planIn, planning } from '../../years/worker/averages/plan.ts';
import { savedAtStart, savedOf } from '../../risks/worker/job.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { alike, measured, type MeasuredCluster } from '../../risks/worker/testing/measured.ts';
import { jobOf } from './open.ts';
import { DesignComparison, designTableIn, designTableOf } from './table.ts';
import { listedIn, pricedIn, withOneSwitch } from './testing/tables.ts';
import { proposalFor } from './testing/exports.ts';
import { outcomeOf } from './search.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';

const { standard, critical } = PRESETS;

const threeHosts = (): Scenario => {
  const read = parseScenario(
    withOneSwitch(newDatacenterFileOf(withAnswer(INITIAL_ANSWERS, { machines: typicalMix(6) }).values)),
  );
  if (!read.ok) throw new Error(read.problems[0].reason);
  return withBackupOutside(read.scenario);
};

it('given a guest cluster on an array, when the array is repaired, then its application comes back', () => {
  const { setup } = DesignComparison.of({ saved: savedAtStart(productDatacenter('fuel-company')) })!.entryOf(
    'host',
  );
  expect(outcomeOf({ setup, kind: 'storage' }).downtimeMs! / HOUR).toBeCloseTo(6.1, 0);
});

describe('three hosts with one switch and one array', () => {
  const table = designTableIn(threeHosts())!;
  const outcomesOf = (id: string) => table.designs.find((it) => it.id === id)!.outcomes;

  it('given one host instead, then each failure lasts until its repair, and a loss of disks goes back to the backup', () => {
    const { vms } = createEngine(threeHosts()).world;
    // The services need neither a domain controller nor the second web server.
    const needed = new Set(['VM-FS01', 'VM-WEB01', 'VM-SQL01']);
    const usedMiB = sumOf(
      Object.values(vms).flatMap(({ name, disks }) => (needed.has(name) ? disks : [])),
      ({ usedMB }) => usedMB,
    );
    // The store restores 100 MB/s. Hosts and guests start within minutes.
    const restoredAfter = (waitMs: number) =>
      expect.toSatisfy((ms: number) => {
        const startMs = ms - waitMs - ((usedMiB * 1.048_576) / 100) * 1_000;
        return startMs > 0 && startMs < 20 * MINUTE;
      }) as number;
    // A service also waits for its machines to shut down and start.
    const backAfter = (waitMs: number) =>
      expect.toSatisfy((ms: number) => ms > waitMs && ms < waitMs + 10 * MINUTE) as number;
    expect(outcomesOf('host')).toMatchObject({
      host: { downtimeMs: backAfter(9 * HOUR), lostWorkMs: 0, workingHours: expect.closeTo(9, 1) as number },
      storage: { downtimeMs: 0, lostWorkMs: 0 },
      array: { downtimeMs: restoredAfter(16 * HOUR), lostWorkMs: DAY },
      site: { downtimeMs: restoredAfter(10 * DAY), lostWorkMs: DAY },
      patching: { downtimeMs: backAfter(10 * MINUTE), assumed: ['restartMinutes'] },
    });
    expect(outcomesOf('standby').array).toMatchObject({
      // One cycle, and its transfer.
      lostWorkMs: expect.toSatisfy((ms: number) => ms >= MINUTE / 2 && ms < MINUTE) as number,
      assumed: ['standbyMinutes'],
    });
  });

  it('given that they are owned, then two stay, and only a switch, two ports and four hours of work are due', () => {
    const result = recommend(table, { targets: standard.targets, alreadyOwned: true });
    expect(costVerdictOf(result).headline).toBe('Keep 2 of your 3 hosts, and add a second switch.');
    expect([result.yours.bill.now, result.recommended!.bill.now]).toEqual([0, 2_000 + 2 * 250 + 4 * 65]);
  });

  it('when the array is down, then the repaired datacenter gets the same advice', () => {
    const engine = createEngine(threeHosts());
    const action = {
      at: 0,
      name: 'injectFault',
      args: { fault: { kind: 'arrayDown', array: 'array:1' } },
    } as const;
    engine.order(action.name, action.args);
    engine.runUntil(HOUR);
    const broken = designTableOf({ saved: savedOf(threeHosts(), engine.world, [action]) })!;
    const [before, after] = [table, broken].map((it) =>
      recommend(it, { targets: critical.targets, alreadyOwned: true }).all.map(({ bill, missed }) => [
        bill.total,
        missed,
      ]),
    );
    expect([broken.isRepaired, after]).toEqual([true, before]);
  });
});

describe('an import from VMware', () => {
  const cluster = (name: string, cpu = 20) => alike({ name, hosts: 3, each: 2, size: 16, cpu, used: 30 });
  const imported = async (...clusters: MeasuredCluster[]) => (await designOf(measured(clusters))).scenario;

  it('given a low quote for the renewal, then staying on two of three hosts wins, and moving buys no hardware', async () => {
    const scenario = await imported(cluster('Main'));
    const { columns, recommended, yours } = await proposalFor({
      ...scenario,
      money: { renewalQuote: 1_000 },
    });
    expect(columns.map(({ key }) => key)).toEqual(['stay', 'sameHosts', 'newHosts']);
    expect([recommended!.key, recommended!.bill.lines.at(-1)!.perYear]).toEqual([
      'stay',
      Math.round((2 / 3) * 1_000),
    ]);
    expect(yours.bill.lines.flatMap(({ key, now }) => (now > 0 ? key : []))).toEqual(['licenses', 'setup']);
  });

  it('given three hosts at 90 %, then two are overloaded, and the same hosts get one more to carry the load', async () => {
    const { yours, columns } = await proposalFor(await imported(cluster('Main', 90)));
    expect(yours.design.outcomes.host!.overload!.share).toBeCloseTo(1.35);
    expect(columns[1]).toMatchObject({ missed: [], design: { hosts: 4 } });
  });

  it('when fixes are applied to owned hosts, then they are still due, at the same price', async () => {
    const scenario = await imported(cluster('Main', 90));
    const job = { saved: savedAtStart(scenario) };
    const fixed = listedIn(scenario).designs.filter(({ source }) => source.kind === 'fixed');
    expect(fixed.length).toBeGreaterThan(2);
    for (const { source, bills, additions, staysOnVmware } of fixed)
      expect(DesignComparison.of(jobOf(job, source))!.table.designs[staysOnVmware ? 1 : 0]).toMatchObject({
        bills,
        additions,
      });
  });

  it('given files that lack machines, then no new hosts are sized, and nothing is recommended', async () => {
    const main = cluster('Main');
    const result = await proposalFor(
      await imported({ ...main, hosts: main.hosts.map((host) => ({ ...host, counted: 30 })) }),
    );
    expect([result.columns.length, result.recommended]).toEqual([2, null]);
    expect(costVerdictOf(result).headline).toBe(
      'The result of a host failure is unknown: files lack machines.',
    );
  });

  it('given two equal clusters, then each design that keeps them apart has two equal rows, and shares the rest', async () => {
    const { designs } = pricedIn(await imported(cluster('North'), cluster('South')));
    for (const { bills } of designs.filter(({ id }) => !id.startsWith('one-cluster'))) {
      const { clusters } = bills.owned.byCluster!;
      expect(clusters).toEqual(['North', 'South'].map((name) => ({ ...clusters[0], name, machines: 6 })));
      expect(sumOf(clusters, ({ total }) => total)).toBeLessThan(bills.owned.total);
    }
  });

  it('given an entered hour and no services, then the averages count it', async () => {
    const scenario = { ...(await imported(cluster('Main'))), money: { costOfWorkingHour: 10_000 } };
    const { workingHour, designs } = planIn(buildWorld(scenario, 'a'))!;
    expect(workingHour).toBeCloseTo(10_000);
    expect(designs[0].meanYear).toBeGreaterThan(0);
  });
});

it.each(['host', 'pool'])(
  'given the design %s alone, then its averages are those beside the default designs',
  (id) => {
    const { source } = pricedIn(threeHosts()).designs.find((it) => it.id === id)!;
    const world = () => buildWorld((source as { scenario: Scenario }).scenario, 'a');
    const steps = planning(world(), undefined, []);
    let step = steps.next();
    while (!step.done) step = steps.next();
    expect(step.value!.designs).toEqual(planIn(world())!.designs.slice(0, 1));
  },
);
