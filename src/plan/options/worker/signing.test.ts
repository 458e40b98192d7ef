/** A paper is signed only on what the files or the user say, and every design is held to one standard. */
import { describe, expect, it } from 'vitest';
import { conditionsOf } from '../model/assumed.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { BILL_LINE_LABELS } from '../model/bill-items.ts';
import { decisionOf, costVerdictOf } from '../model/text.ts';
import { verdictsOf } from '../../risks/model/verdicts.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize, eachNth } from '../../../testing/sample-size.ts';
import { revised } from '../../risks/worker/fixes.ts';
import { importedIn } from '../../risks/worker/imported.ts';
import { singlesOf } from '../../risks/worker/testing/analyze.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { openForAnalysis } from '../../risks/worker/open.ts';
import { answerableWithoutFiles } from './questions/without-files.ts';
import { exceededIn, usageOf } from './limits.ts';
import { machinesIn } from './machines.ts';
import { jobOf } from './open.ts';
import { playing } from './outcomes.ts';
import {
  hostRows,
  machineRows,
  orderIn,
  proposalFor,
  sheetOf,
  WIRING,
  withQuestions,
  type Row,
} from './testing/exports.ts';
import { listedIn, pricedIn } from './testing/tables.ts';

const CRITICAL = { targets: PRESETS.critical.targets };
const HA_ON = sheetOf([{ Name: 'Main', 'HA enabled': 'True' }]);

const imported = async (machines: Row[], hosts?: Row[], answers: Row = WIRING) =>
  (await designOf([sheetOf(machines), ...(hosts ? [sheetOf(hosts), HA_ON] : [])], answers)).scenario;

const without = (rows: readonly Row[], ...headings: string[]): Row[] =>
  rows.map((row) => Object.fromEntries(Object.entries(row).filter(([key]) => !headings.includes(key))));

describe('what the files say is read', () => {
  it('given two hosts at 70 % under headings of their own, then the one that is left would be 140 % busy', async () => {
    const hosts = ['h0', 'h1'].map((name) => ({
      'Host name': name,
      Cluster: 'Main',
      'Physical cores': 24,
      'RAM (GB)': 256,
      'ESXi version': '8.0.2',
      'Avg. CPU load [%]': 70,
    }));
    const { yours, recommended } = await proposalFor(await imported(machineRows(6, 2), hosts));
    expect(yours.cells.host!.overload!.share).toBeCloseTo(1.4);
    expect(recommended!.design.clusters![0].margin!.processors.share).toBeLessThanOrEqual(0.75);
  });

  it('given a list of hosts beside machines that name none, then they are hosts, and only what runs is planned for', async () => {
    const { inventory, scenario } = await designOf([
      sheetOf(['oak', 'elm'].map((name) => ({ name, sockets: 2, cores_per_socket: 12, ram_gb: 384 }))),
      sheetOf(
        ['True', 'True', 'False'].map((on, i) => ({ name: `srv${i}`, vcpu: 2, ram_gb: 6, powered_on: on })),
      ),
    ]);
    expect(inventory.hosts).toMatchObject([{ cores: 24, memoryMB: 393_216 }, { name: 'elm' }]);
    const result = await proposalFor(scenario);
    expect([result.demand.ramMB, orderIn(result)[0]]).toEqual([12_288, 'Keep: our 2 hosts']);
    expect(answerableWithoutFiles(scenario).map(({ key }) => key)).toContain('platform');
  });

  const ownHosts = (own: Row): Row[] =>
    ['h0', 'h1', 'h2'].map((name) => ({
      'Host name': name,
      Cluster: 'Main',
      Sockets: 2,
      'RAM (GB)': 256,
      ...own,
    }));

  it.each(['Peak CPU Load %', 'CPU % max', 'cpu_peak_pct', 'Max. processor usage', 'CPU usage P95'])(
    'given averages and the column %s, then nothing is signed until the user says which load counts',
    async (heading) => {
      const hosts = ownHosts({ Cores: 24, 'Avg CPU Load %': 10, [heading]: 60 });
      const loadWith = async (answer: Row) => {
        const scenario = await imported(machineRows(6, 3), hosts, { ...WIRING, ...answer });
        const [yours] = pricedIn(scenario).designs;
        const isAsked = answerableWithoutFiles(scenario).some(
          ({ key, ifWrong }) => key === 'peak-load' && ifWrong,
        );
        return [yours.clusters![0].margin!.processors.share!.toFixed(2), isAsked];
      };
      expect(await loadWith({})).toEqual(['0.15', true]);
      expect(await loadWith({ 'peak-load': 'peak' })).toEqual(['0.90', false]);
      expect(await loadWith({ 'peak-load': 'average' })).toEqual(['0.15', false]);
    },
  );

  // Two machines on each host of 24 cores at 2.5 GHz, which have 48 threads.
  it.each<[string, Row]>([
    ['a share of their processors', { 'CPU usage %': 80 }],
    ['the column of vCenter', { 'Host CPU': '12 GHz' }],
    ['MHz', { 'CPU usage (MHz)': 12_000 }],
  ])('given machines that make their hosts 40 % busy, as %s, then no lower load counts', async (_, use) => {
    const machines = Array.from({ length: 6 }, (_, i) => ({
      Name: `srv${i}`,
      State: 'Powered On',
      Host: `h${i % 3}`,
      CPUs: 12,
      'RAM (GB)': 8,
      ...use,
    }));
    const loadWith = async (own: Row) => {
      const hosts = ownHosts({ Cores: 24, 'CPU model': 'Xeon Gold 6248 @ 2.50GHz', ...own });
      const { scenario, review } = await designOf([sheetOf(machines), sheetOf(hosts)], WIRING);
      const { share } = pricedIn(scenario).designs[0].clusters![0].margin!.processors;
      return [share!.toFixed(2), review.findings.some(({ code }) => code === 'load-differs')];
    };
    expect(await loadWith({})).toEqual(['0.60', false]);
    expect(await loadWith({ 'CPU usage %': 18 })).toEqual(['0.60', true]);
    expect(await loadWith({ 'CPU usage %': 50 })).toEqual(['0.75', false]);
  });

  it.each(['Cores each', 'Cœurs par processeur', 'Kerne je Sockel', 'cores_per_cpu'])(
    'given two sockets and 12 under %s, then a host has 24 cores',
    async (heading) => {
      const { inventory } = await designOf([
        sheetOf(machineRows(3, 3)),
        sheetOf(ownHosts({ [heading]: 12 })),
      ]);
      expect(inventory.hosts.map(({ cores }) => cores)).toEqual([24, 24, 24]);
    },
  );

  it('given the Windows of the hosts, and states in an unknown language, then the one is read and the others are asked for', async () => {
    const machines = ['Käynnissä', 'Käynnissä', 'Sammutettu'].map((word, i) => ({
      Name: `srv${i}`,
      'RAM (GB)': 8,
      Host: `h${i}`,
      Power: word,
    }));
    const { scenario } = await designOf(
      [sheetOf(machines), sheetOf(ownHosts({ OS: 'Windows Server 2019 Datacenter' }))],
      { 'state Käynnissä': 'on', 'state Sammutettu': 'off' },
    );
    expect([scenario.clusters[0].os, ...scenario.vms.map(({ state }) => state)]).toEqual([
      '2019',
      'running',
      'running',
      'off',
    ]);
    expect(scenario.assumptions!.map(({ topic }) => topic)).not.toContain('power-state');
  });

  it.each(eachNth(2, [28, 32, 36]))(
    'given six machines with %i GB assigned, then Dynamic Memory leads to the same order as static memory',
    async (gigabytes) => {
      const orderWith = async (isDynamic: boolean) => {
        const machines = Array.from({ length: 6 }, (_, i) => ({
          ComputerName: `h${i % 2}`,
          VMName: `srv${i}`,
          State: 'Running',
          ProcessorCount: 2,
          DynamicMemoryEnabled: String(isDynamic),
          MemoryStartup: (isDynamic ? 2 : gigabytes) * 2 ** 30,
          MemoryAssigned: gigabytes * 2 ** 30,
          IsClustered: 'True',
        }));
        const hosts = ownHosts({ Cores: 24, 'CPU usage %': 10 }).slice(0, 2);
        const { scenario } = await designOf([sheetOf(machines), sheetOf(hosts)], {
          ...WIRING,
          witness: 'disk',
        });
        return orderIn(await proposalFor(scenario));
      };
      expect(await orderWith(true)).toEqual(await orderWith(false));
    },
  );

  it('given a file that cannot be read, which leaves the present hosts unjudged, then no other design is signed', async () => {
    const hosts = hostRows(12, { '# CPU': 2, '# Cores': 64, 'CPU usage %': 1 });
    const files = [sheetOf(machineRows(4, 4)), sheetOf(hosts), HA_ON, 'Datastore,Free\nA,4 TB\n'];
    const result = await proposalFor((await designOf(files, { ...WIRING, reading: 'yes' })).scenario);
    expect(result.yours.cells.host!.status).toBe('unknown');
    expect(decisionOf(result)!.findOut.at(-1)).toBe(
      'Do our present hosts meet the target for a host failure? A part of the files is missing or could not be read. ' +
        'The review of the import names it. Correct it, and import again.',
    );
  });

  it('given the resources of Proxmox, then the paper names that platform', async () => {
    const [memory, nodes] = [2 ** 37, ['a', 'b']];
    const resources = nodes.flatMap((node) => [
      { id: `node/${node}`, type: 'node', node, status: 'online', maxmem: memory, maxcpu: 32 },
      { id: `qemu/${node}`, type: 'qemu', node, status: 'running', maxmem: memory / 16, maxcpu: 2 },
    ]);
    const { caveats } = pricedIn((await designOf([JSON.stringify(resources)])).scenario).designs[0];
    expect(caveats).toContain('The cost of leaving Proxmox is not priced.');
  });
});

it('given a datacenter that is no import, when its hosts get memory to keep the limits, then it does not become one', () => {
  const fixes = [{ kind: 'memory', cluster: 'HVCLUSTER01', gigabytes: 768 } as const];
  const fixed = revised(productDatacenter('three-nodes'), { repairs: false, changes: [], fixes });
  expect(fixed).toMatchObject({ hosts: [{ ramMB: 786_432 }, {}, {}] });
  expect(importedIn(buildWorld(fixed as Scenario, 'any'), fixed as Scenario)).toBeUndefined();
});

describe('what was invented is not owned', () => {
  const machines = machineRows(4, 4).map((row, i) => ({ ...row, Cluster: i < 2 ? 'East' : 'West' }));

  it('given hosts that only the machines name, then the budget is that of the same list without them', async () => {
    const named = await proposalFor(await imported(machines));
    const unnamed = await proposalFor(await imported(without(machines, 'Host')));
    expect(named.recommended!.bill).toEqual(unnamed.recommended!.bill);
    expect(orderIn(named)).toEqual([
      expect.stringMatching(/^Buy: 2 hosts/),
      'Buy: 8 drives of 0.96 TB',
      'Buy: 1 additional switch, 6 ports',
      expect.stringMatching(/^Buy: Windows Server Datacenter/),
      'Build: 2 clustered hosts on mirrored drives',
    ]);
    expect(costVerdictOf(named).headline).toMatch(
      /^So far, “Two nodes” costs least: \$[\d,]+ for three years/,
    );
  });

  it('given two clusters with known hosts, then one new cluster is among the designs', async () => {
    const hosts = hostRows(4).map((row, i) => ({ ...row, Cluster: i < 2 ? 'East' : 'West' }));
    const { designs } = pricedIn(await imported(machines, hosts));
    expect(designs.find(({ id }) => id === 'one-cluster')!.steps.builds).toEqual([
      expect.stringMatching(/^2.clustered hosts/),
    ]);
  });

  it.each<[string, Row]>([
    ['whose memory is missing', { '# Memory': '' }],
    ['with processors that have no support', { 'CPU Model': 'Intel(R) Xeon(R) CPU E5-2660 v3' }],
  ])('given one of three hosts %s, then keeping all three buys one', async (_, own) => {
    const hosts = hostRows(3, { 'CPU Model': 'Intel(R) Xeon(R) Gold 6226' });
    const [{ bills, caption }] = pricedIn(
      await imported(machineRows(6, 3), hosts.with(2, { ...hosts[2], ...own })),
    ).designs;
    expect([caption, bills.owned.lines[0].label]).toEqual([
      expect.stringMatching(/^1.replacement host/),
      expect.stringMatching(/^1.host with 24 cores/),
    ]);
  });
});

describe('one standard and one builder', () => {
  it('given more disks than one volume holds, then the present hosts get their replica site', async () => {
    const scenario = await imported(machineRows(4, 2, { 'Provisioned MiB': 20 * 2 ** 20 }), hostRows(2));
    const result = await proposalFor(scenario, CRITICAL);
    expect(orderIn(result)).toEqual(
      expect.arrayContaining(['Keep: our 2 hosts', 'Build: a replica site with 1 host']),
    );
    expect(result.leftOut).toEqual([]);
  });

  it('given a fix that cannot be built, then the comparison says so', async () => {
    const scenario = await imported(
      machineRows(4, 2, { CPUs: 48 }),
      hostRows(2, { '# Cores': 4, 'CPU usage %': 100 }),
    );
    const vms = scenario.vms.map((vm) => ({ ...vm, load: { processors: 400 } }));
    const conditions = conditionsOf(await proposalFor({ ...scenario, vms }));
    expect(conditions).toContainEqual(
      expect.stringMatching(/^A design is left out. Our hardware cannot be built with \d+ more nodes/),
    );
  });

  it('given 600 GB assigned and 307 GB in use on three hosts of 256 GB, then staying buys no memory, and moving does', async () => {
    const scenario = await imported(
      machineRows(15, 3, { Memory: 40_960 }),
      hostRows(3, { 'Memory usage %': 40, 'CPU usage %': 45 }),
    );
    const result = await proposalFor(scenario, { keepsPlatform: true, keepsStorage: true });
    expect(verdictsOf(singlesOf(scenario)).map(({ survives }) => survives)).toEqual([true, false]);
    expect(orderIn(result)).toEqual(['Keep: our 3 hosts', 'Keep: our shared storage']);
    expect(result.yours.missed).toEqual(['host', 'patching']);
  });

  it.each<[string, Row, Row]>([
    ['90 % busy', {}, { 'CPU usage %': 45 }],
    ['5 virtual processors a thread', { CPUs: 40 }, {}],
    ['86 % of memory', { Memory: 36_864 }, {}],
  ])(
    'given that a failure leaves an owned host at %s, then the limit of a new one is only a note',
    async (note, machine, host) => {
      const result = await proposalFor(await imported(machineRows(6, 2, machine), hostRows(2, host)));
      const { status, excess, assumed } = result.yours.cells.host!;
      expect([status, excess!.note.replace(/\s/, ' '), assumed]).toEqual(['met', note, []]);
      expect(result.columns[1].missed).toEqual([]);
    },
  );

  it('given hosts on ESXi 7, then staying pays four hours for the upgrade of each, and moving does not', async () => {
    const { designs } = pricedIn(
      await imported(machineRows(4, 2), hostRows(2, { 'ESX Version': 'VMware ESXi 7.0.3' })),
    );
    expect(
      designs.slice(0, 2).map(({ bills }) => bills.owned.lines.find(({ key }) => key === 'upgrade')?.now),
    ).toEqual([undefined, 2 * 4 * 65]);
    const { label } = designs[1].bills.owned.lines.find(({ key }) => key === 'upgrade')!;
    expect(`${BILL_LINE_LABELS.upgrade} ${label}`).not.toContain('Windows');
  });

  it('given a machine that is wider than the other hosts, then the order lists its change in words', async () => {
    const hosts = hostRows(3, { '# Cores': 12 });
    const machines = machineRows(6, 3);
    const result = await proposalFor(
      await imported(machines.with(0, { ...machines[0], CPUs: 40 }), hosts.with(0, hostRows(1)[0])),
      CRITICAL,
    );
    expect(decisionOf(result)!.headline).toMatch(/(Move|Keep) our 6.machines (to Hyper-V|on VMware)\.$/);
    expect(orderIn(result)).toEqual(
      expect.arrayContaining(['Build: a replica site with 1 host', 'Change: srv0 reduced to 24 processors']),
    );
  });
});

const pickerOf = (seed: string) => {
  const draw = keyedRandomSequence(seed, 'signing', 'test');
  return <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
};

const seeds = (normal: number, thorough: number) =>
  Array.from({ length: sampleSize(normal, thorough) }, (_, i) => `signing-${i}`);

it.each(seeds(2, 60))(
  'given the export of %s, then the replica hosts of every design keep the limits with all machines',
  async (seed) => {
    const pick = pickerOf(seed);
    const count = pick(2, 3, 4);
    const machines = Array.from({ length: pick(2, 3, 5) * count }, (_, i) => {
      const [gigabytes, isDynamic] = [pick(8, 32, 48, 96), pick(true, true, false)];
      return {
        ComputerName: `h${i % count}`,
        VMName: `srv${i}`,
        State: pick('Running', 'Running', 'Running', 'Running', 'Paused', 'Off'),
        ProcessorCount: pick(2, 8, 16),
        DynamicMemoryEnabled: String(isDynamic),
        MemoryStartup: (isDynamic ? 2 : gigabytes) * 2 ** 30,
        MemoryAssigned: gigabytes * 2 ** 30,
        IsClustered: 'True',
      };
    });
    const hosts = Array.from({ length: count }, (_, i) => ({
      'Host name': `h${i}`,
      Cluster: 'Main',
      Cores: 24,
      'RAM (GB)': 256,
      'CPU usage %': pick(10, 40, 70),
    }));
    const { scenario } = await designOf([sheetOf(machines), sheetOf(hosts)], { ...WIRING, witness: 'disk' });
    const job = { saved: savedAtStart(scenario) };
    const original = openForAnalysis(job.saved).world;
    const workloads = machinesIn(original, importedIn(original, scenario))
      .flat()
      .filter(({ ramMB }) => ramMB > 0);
    const excesses = listedIn(scenario).designs.flatMap(({ id, source }) => {
      const { world } = openForAnalysis(jobOf(job, source).saved);
      const byHost = Map.groupBy(workloads, (it) => named(world, 'vms', it.settings.name)!.replica?.host);
      return [...byHost].flatMap(([host, own]) => {
        if (!host) return [];
        const usage = usageOf({ hosts: [world.hosts[host]], machines: own, os: '2025', spares: 0 });
        return [exceededIn(usage).map((part) => `${id}: ${part} ${usage[part]}`)];
      });
    });
    expect([excesses.length > 0, excesses.flat()]).toEqual([true, []]);
  },
);

it.each(seeds(5, 150))(
  'given the export of %s, then Risks and Cost agree about the loss of a host on each platform',
  async (seed) => {
    const pick = pickerOf(seed);
    const count = pick(2, 3, 4);
    const hosts = hostRows(count, { 'CPU usage %': 10, 'Memory usage %': pick(20, 45, 60, 90) });
    const machines = machineRows(pick(1, 2, 3) * count, count, { Memory: 1_024 * pick(8, 48, 72, 140) });
    const scenario = await imported(machines, pick(hosts, hosts, without(hosts, 'Memory usage %')));
    const { worst } = runToCompletion(playing(scenario, 'host'));
    const inCost = [worst.onVmware!, worst].map(({ downtimeMs, assumed }) =>
      downtimeMs === null ? null : !assumed.includes('serverStopsMinutes'),
    );
    expect(inCost).toEqual(
      verdictsOf(singlesOf(scenario)).map(({ survives, ifAssumed }) => survives ?? (ifAssumed ? true : null)),
    );
  },
);

it.each([
  [60, 'hosts that are too full for Hyper-V'],
  [44, 'hosts that exceed the limit of Hyper-V'],
  [36, 'hosts with room'],
])(
  'given VMware with machines of %i GB on %s, then single switches add the same price to staying',
  async (gigabytes) => {
    const machines = machineRows(16, 4, { Memory: 1_024 * gigabytes, CPUs: 6 });
    const hosts = hostRows(4, { 'Memory usage %': 55, 'CPU usage %': 45 });
    const stayingWith = async (switches: string) => {
      const { columns } = await proposalFor(await imported(machines, hosts, { ...WIRING, switches }));
      return columns.find(({ key }) => key === 'stay')!;
    };
    const [two, one] = [await stayingWith('two'), await stayingWith('one')];
    expect([two.missed, one.missed]).toEqual([[], []]);
    expect(one.bill.total - two.bill.total).toBe(6_000);
  },
);

it('given open questions, then the price in the headline is that of the design that it names', async () => {
  const result = await withQuestions(await imported(machineRows(6, 2), hostRows(2), {}));
  const { key, bill } = result.recommended!;
  expect(result.inquiry!.ranges[key]!.high).toBeGreaterThan(bill.total);
  expect(costVerdictOf(result).headline.match(/\$[\d,]+/g)).toEqual([
    `$${bill.total.toLocaleString('en-US')}`,
  ]);
});
