import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { describe, expect, it } from 'vitest';
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { PROFILES } from '../../../simulation/domain/load/profiles.ts';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { defaultPool } from '../../../simulation/domain/new-datacenter/pool.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { FormValues } from '../../../simulation/domain/new-datacenter/values.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { amountOf } from '../model/bill-items.ts';
import { openedFile } from '../model/opened.ts';
import { type DesignColumn, recommend } from '../model/recommend.ts';
import {
  PRESETS,
  TARGET_NAMES,
  TARGET_STEPS,
  type Targets,
} from '../../../simulation/domain/targets/targets.ts';
import { decisionOf, costVerdictOf } from '../model/text.ts';
import { restoreEngine } from '../../../simulation/engine/engine.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { savedAtStart, savedOf } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { jobOf, setupOfDesign } from './open.ts';
import { outcomesIn } from './outcomes.ts';
import { decide } from './search.ts';
import { playDesigns } from './client.ts';
import { DesignComparison, designTableOf } from './table.ts';
import { pricedIn } from './testing/tables.ts';

const chooser = (seed: string, purpose: string) => {
  const draw = keyedRandomSequence(seed, purpose, 'test');
  return <T>(all: readonly T[]): T => all[Math.floor(draw() * all.length)];
};

const datacenterOf = (seed: string): Scenario => {
  const pick = chooser(seed, 'datacenter');
  const hosts = pick([2, 3, 4]);
  const changes: Partial<FormValues>[] = [
    { os: pick(OS_KEYS), hosts, machines: typicalMix(pick([1, 3, 7, 12, 18])) },
    { secondSite: pick(['none', 'none', 'synchronous', 'asynchronous', 'replicaHost'] as const) },
    pick([{}, { pool: defaultPool(hosts) }]),
    pick([{}, { memoryGB: 64 }]),
  ];
  const file = newDatacenterFileOf(changes.reduce(withAnswer, INITIAL_ANSWERS).values);
  const load = { cpuPercent: pick([10, 40, 95]) };
  const money = { termYears: pick([3, 5]), quote: pick([0, 0, 90_001]) };
  const read = parseScenario({
    ...withBackupOutside(file),
    seed,
    money,
    alreadyOwned: true,
    vms: file.vms.map((vm) => ({ ...vm, load })),
  });
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

const targetsOf = (seed: string): Targets[] => {
  const pick = chooser(seed, 'targets');
  const drawn = () =>
    Object.fromEntries(TARGET_NAMES.map((name) => [name, pick([...TARGET_STEPS, null, null])])) as Targets;
  return [...Object.values(PRESETS).map(({ targets }) => targets), ...Array.from({ length: 40 }, drawn)];
};

/** By the file alone: each host, and each cluster of one site without a node, has room for its machines and replicas. */
const expectRoom = ({ hosts, clusters, vms }: Scenario) => {
  for (const host of hosts) {
    const nodes = clusters.find((it) => it.nodes.includes(host.name))?.nodes ?? [host.name];
    const left = Math.max(
      1,
      hosts.filter(({ name, site }) => nodes.includes(name) && site === host.site).length - 1,
    );
    const own = vms.filter(
      ({ on, replica, state }) => state === 'running' && (nodes.includes(on) || replica?.to === host.name),
    );
    expect(sumOf(own, ({ ramMB }) => vmMemoryMB(ramMB))).toBeLessThanOrEqual(
      left * (host.ramMB - HOST_RESERVE_MB),
    );
    expect(
      sumOf(own, ({ vcpus, load, app }) => vcpus * (load?.cpuPercent ?? PROFILES[app].cpuPercent)),
    ).toBeLessThanOrEqual(75 * left * host.logicalCpus);
  }
};

const SEEDS = Array.from({ length: sampleSize(2, 60) }, (_, i) => `${process.env.SEED ?? 'designs'}-${i}`);

describe.each(SEEDS)('the designs for the random datacenter %s', (seed) => {
  const job = { saved: savedAtStart(datacenterOf(seed)) };
  let played: ReturnType<typeof designTableOf>;
  const table = () => (played ??= designTableOf(job))!;
  const choice = (targets: Targets, alreadyOwned = false) => recommend(table(), { targets, alreadyOwned });
  const priceOf = (column: DesignColumn | null) => column?.bill.total ?? Infinity;

  const newDesignCount = () => table().designs.filter(({ source }) => source.kind === 'new').length;

  it('given a new design, then it is not overloaded, and a cluster needs no repair after a host or switch fails', () => {
    expect(table().leftOut).toEqual([]);
    expect(newDesignCount()).toBeGreaterThanOrEqual(sampleSize(5, 1));
    for (const { id, source, outcomes, hasCluster, shape } of table().designs) {
      if (source.kind !== 'new') continue;
      expectRoom(source.scenario);
      const assumed = (hasCluster ? [outcomes.host, outcomes.patching] : []).flatMap((it) => it!.assumed);
      expect([id, assumed, outcomes.site!.assumed.includes('siteDestroyedMinutes')]).toEqual([
        id,
        [],
        shape.sites === 1,
      ]);
    }
  });

  it('given an owner, then each line is the sum of its items, and each further host and array is paid', () => {
    expect(newDesignCount()).toBeGreaterThanOrEqual(sampleSize(5, 1));
    for (const { id, bills, source, hosts, shape } of table().designs) {
      const { lines } = bills.owned;
      for (const { key, now, perYear, items } of lines)
        expect(Math.abs(now + perYear - sumOf(items, amountOf)), `${id} ${key}`).toBeLessThan(3);
      if (source.kind !== 'new') continue;
      const bought = (what: string) =>
        sumOf(
          lines.flatMap(({ items }) => items),
          (it) => (it.label.startsWith(what) ? it.quantity : 0),
        );
      expect(bought('Host,') + (source.reuses?.hosts.length ?? 0)).toBe(hosts);
      expect(bought('Array') + (source.reuses?.arrays ?? 0) > 0).toBe(shape.storage === 'array');
      const { scenario } = source;
      const unquoted = { ...scenario, money: { ...scenario.money, quote: 0 } };
      const atList = scenario.money?.quote ? pricedIn(unquoted).designs[0].bills : bills;
      expect(bills.owned.perYear).toBe(atList.bought.perYear);
    }
  });

  it('when a recommended design is opened, then it meets every target in Risks, at the same price', () => {
    const results = targetsOf(seed).flatMap((targets) => [choice(targets), choice(targets, true)]);
    expect(results.filter(({ recommended }) => recommended).length).toBeGreaterThanOrEqual(sampleSize(25, 1));
    for (const [bill, alike] of Map.groupBy(results, ({ recommended }) => recommended?.bill)) {
      if (bill === undefined) continue;
      const { id, source } = alike[0].recommended!.design;
      const file = source.kind !== 'open' && source.scenario;
      const opened = file ? { saved: savedAtStart(openedFile(file, alike[0])) } : jobOf(job, source);
      const [outcomes, after] = [
        outcomesIn(setupOfDesign(opened, { kind: 'open' })),
        DesignComparison.of(opened)!.table,
      ];
      const hostIn = ({ designs }: typeof after) =>
        designs.find((it) => it.id === 'host')!.bills.bought.total;
      expect([id, hostIn(after)]).toEqual([id, hostIn(table())]);
      const designs = [{ ...after.designs[0], outcomes }];
      for (const { targets, alreadyOwned } of alike) {
        const result = recommend({ ...after, designs }, { targets, alreadyOwned });
        const { now, perYear } = result.yours.bill;
        expect([id, result.yours.missed, now, perYear]).toEqual([id, [], bill.now, bill.perYear]);
      }
    }
  });

  it('when only the deciding failures are played, then the columns are those of the whole table', async () => {
    const pick = chooser(seed, 'search');
    for (const targets of targetsOf(seed).slice(1, 1 + sampleSize(1, 6))) {
      const wishes = { targets, alreadyOwned: pick([false, true]), keepsStorage: pick([null, true]) };
      const [searched, whole] = [
        await decide(DesignComparison.of(job)!, wishes),
        recommend(table(), wishes),
      ].map((result) => [
        costVerdictOf(result),
        result.columns.map(({ design, missed }) => [design.id, missed]),
      ]);
      expect(searched).toEqual(whole);
    }
  });

  it.each([false, true])(
    'given any targets, and owned is %s, then no cheaper design meets them, and stricter ones never cost less',
    (isOwned) => {
      for (const targets of targetsOf(seed)) {
        const result = choice(targets, isOwned);
        const { all, columns, recommended, closest, attainable } = result;
        expect(all.filter((it) => priceOf(it) < priceOf(recommended) && it.missed.length === 0)).toEqual([]);
        expect(columns).toContain(recommended ?? closest);
        expect(columns.length).toBeLessThanOrEqual(5);
        expect(choice({ ...targets, ...attainable }, isOwned).recommended).not.toBeNull();
        expect(JSON.stringify([costVerdictOf(result), decisionOf(result)])).not.toMatch(
          /undefined|NaN|Unknown|None/,
        );
        for (const name of TARGET_NAMES) {
          const stricter = choice({ ...targets, [name]: (targets[name] ?? 2_880) / 4 }, isOwned);
          expect(priceOf(stricter.recommended)).toBeGreaterThanOrEqual(priceOf(recommended));
        }
      }
    },
  );
});

describe('the run for a window', () => {
  it('given a clock that runs, then the cells do not depend on the instant of the comparison', () => {
    const file = datacenterOf(SEEDS[0]);
    const engine = restoreEngine(openForAnalysis(savedAtStart(file)).world);
    const [first, ...others] = [0, 37_300, 4_000_700].map((at) => {
      engine.runUntil(at);
      const setup = setupOfDesign({ saved: savedOf(file, engine.world, []) }, { kind: 'open' });
      return Object.values(outcomesIn(setup)).map((it) => [it.downtimeMs, it.lostWorkMs]);
    });
    expect(others).toEqual([first, first]);
  });

  it('when it is watched, then prices come before any failure, and the parts add up to the whole table', async () => {
    const [job, played] = [{ saved: savedAtStart(datacenterOf(SEEDS[0])) }, [] as number[]];
    const table = await playDesigns(job, {
      onProgress: (it) => void played.push(it.played),
      signal: new AbortController().signal,
    });
    expect([played[0], played.at(-1)]).toEqual([0, table!.of]);
    expect(played.length).toBeGreaterThan(table!.designs.length);
    expect(table).toEqual(designTableOf(job));
  });
});
