/** The expected figures of the sample were calculated from its table. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sizingStepsOf } from '../model/text.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { reportOf, testIn } from '../../../testing/datacenters/validated.ts';
import { kill } from '../../../simulation/engine/testing/run.ts';
import { parseScenarioText } from '../../../simulation/scenario/parse.ts';
import { problemText } from '../../../lib/tables/sheet.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { answer } from './tasks.ts';
import type { AssessmentFindings, AssessmentQuestion } from './question.ts';
import { SAMPLE_TABLE } from './sample.ts';
import { DEFAULT_HOSTS } from '../model/hosts.ts';
import { LIMITS } from '../../../simulation/scenario/limits.ts';

const ask = async (text: string, more: Partial<AssessmentQuestion> = {}): Promise<AssessmentFindings> => {
  const source = new Blob([text]);
  const result = await answer({
    title: '',
    source,
    choices: {},
    hosts: DEFAULT_HOSTS,
    leaveOut: false,
    ...more,
  });
  if ('problem' in result) throw new Error(result.problem.reason);
  return result;
};

const scenarioOf = async ({ datacenter }: AssessmentFindings) => {
  const read = parseScenarioText(typeof datacenter === 'string' ? datacenter : await datacenter.text());
  if (!read.ok) throw new Error(JSON.stringify(read.problems[0]));
  return read.scenario;
};

/** The virtual machines that are not available half an hour after these hosts were lost. */
const downAfter = async (findings: AssessmentFindings, lost: readonly number[]): Promise<string[]> => {
  const scenario = await scenarioOf(findings);
  const engine = createEngine(scenario);
  for (const place of new Set(lost.map((n) => n % scenario.hosts.length)))
    kill(engine, scenario.hosts[place].name);
  engine.runUntil(30 * MINUTE);
  return Object.values(engine.world.vms).flatMap(({ name, phase }) =>
    phase.kind === 'running' && phase.guest.kind === 'ready' ? [] : name,
  );
};

describe('given the twenty sample servers', async () => {
  const findings = await ask(SAMPLE_TABLE);
  const assessment = findings.assessment!;
  const { servers, cpuAverage, load } = assessment;
  const plan = assessment.plan!;
  const reasons = (is: string) =>
    servers.filter((it) => it.is === is).map((it) => `${it.name}: ${it.reason}`);

  it('then validation of their datacenter finds a baseline, also under another name', async () => {
    const engine = createEngine({ ...(await scenarioOf(findings)), name: 'Branch office' });
    expect(testIn(reportOf(engine), 'Baseline of performance').result).toBe('Success');
  });

  it('then 17 are candidates, three are refused with their reasons, and all are 11.6 % busy', () => {
    expect(plan.candidates).toBe(17);
    expect(reasons('no')).toEqual([
      expect.stringMatching(/^OLD-TERM: .*peak of 7.6 processors/),
      expect.stringMatching(/^OLD-BACKUP: .*SCSI tape library/),
      expect.stringMatching(/^OLD-FAX: .*ISDN card/),
    ]);
    expect(reasons('condition')).toEqual([
      expect.stringMatching(/^OLD-ERPDB: Upgrade .* needs 4 processors/),
      expect.stringMatching(/^OLD-SHOPDB: Upgrade .* needs 4 processors/),
      expect.stringMatching(/^OLD-PRINT: .*offline/),
      expect.stringMatching(/^OLD-TILL: .*offline/),
    ]);
    expect(100 * cpuAverage).toBeCloseTo(11.6, 1);
  });

  it('then their busiest hour is 10:00 to 11:00 with 6.0 processors, while their peaks add up to 12.5', () => {
    expect(load.processors.busiest).toEqual({ hour: 10, isWeekend: false, amount: expect.closeTo(6, 1) });
    expect(load.processors.peaks).toBeCloseTo(12.5, 1);
  });

  it('then the candidates need 42.5 GB and 0.8 GB of overhead', () => {
    expect([plan.memoryMB / 1_024, plan.overheadMB / 1_024]).toEqual([42.5, expect.closeTo(0.8, 1)]);
  });

  it('then the hosts are named with their size and their ratio', () => {
    expect(sizingStepsOf(assessment, plan)[0]).toBe(
      '3 hosts, each with 8 logical processors and 32 GB: a ratio of 5.7 : 1.',
    );
  });

  it('then the busiest hour needs 1,014 IOPS of the 1,920 that the peaks add up to, and one MD3000i is enough', () => {
    expect([Math.round(load.iops.busiest.amount), load.iops.peaks]).toEqual([1_014, 1_920]);
    expect(plan.storage.model).toBe('PowerVault MD3000i');
  });

  it('then the candidates are 10 % busy today, and three hosts 17 %', () => {
    // Their averages add up to 177 % and to 3.48 processors; each parent partition takes 0.2.
    expect(plan.before.cpuAverage).toBeCloseTo(1.77 / 17, 3);
    expect(plan.after.cpuAverage).toBeCloseTo((3.48 + 0.6) / 24, 3);
  });

  it('when their datacenter loses any host, then all 17 come back', async () => {
    expect((await scenarioOf(findings)).vms).toHaveLength(17);
    for (const host of [0, 1, 2]) expect(await downAfter(findings, [host])).toEqual([]);
  });
});

const HEADINGS = 'Server,CPUs,RAM (GB),Avg CPU %,Peak CPU %,OS,IOPS,Mbit/s,Obstacle\n';

it('given any servers and version, then the datacenter is valid, and survives the loss of a host', async () => {
  const server = fc.tuple(
    fc.constantFrom('dc', 'SQL\\1', '*web', 'Cluster Group', 'x'.repeat(70)),
    fc.integer({ min: 1, max: 4 }),
    fc.constantFrom(0.5, 1, 2, 4, 6, 12, 20),
    fc.integer({ min: 2, max: 30 }),
  );
  const hosts = fc.constantFrom('2008', '2008R2', '2012R2', '2025').map((os) => ({ os }));
  const servers = fc.array(server, { minLength: 1, maxLength: 50, size: 'max' });
  const property = fc.property(servers, hosts, fc.nat(), async (all, choice, lost) => {
    const rows = all.map(([name, ...figures], i) => [`${name} ${i}`, ...figures, 60].join());
    const findings = await ask(HEADINGS + rows.join('\n'), { hosts: choice });
    expect(findings.assessment?.plan?.candidates).toBe(all.length);
    expect(await downAfter(findings, [lost])).toEqual([]);
  });
  await fc.assert(property, { seed: 2008, numRuns: sampleSize(15, 1_500) });
});

it('given more servers than one cluster holds, then there are several, up to the limits of a datacenter', async () => {
  const table = (length: number) => HEADINGS + Array.from({ length }, (_, i) => `S${i},2,48,5,20`).join('\n');
  expect((await scenarioOf(await ask(table(80), { hosts: { os: '2008' } }))).clusters.length).toBeGreaterThan(
    1,
  );
  const { datacenter, assessment } = await ask(table(LIMITS.vms + 1));
  expect([datacenter, assessment!.candidates]).toEqual([
    expect.stringMatching(/^A datacenter has at most/),
    LIMITS.vms + 1,
  ]);
});

it.each([
  ['A,2,4,5,20,Windows NT 4.0', 'no', 'not a supported guest'],
  ['A,2,4,5,20,2003,1200', 'no', '1,200 I/Os per second'],
  ['A,2,4,5,20,2003,10,500', 'no', 'half of a network port'],
  ['A,2,96,5,20,2003', 'no', '96 GB of memory'],
  ['A,4,4,5,40,SLES 10', 'no', 'the guest can have 1'],
  ['A,2,4,5,20,2003,10,5,FAT32', 'condition', 'offline'],
  ['A,2,4,5,20,Windows Server 2019', 'yes', 'fits'],
  ['A,2,4,5,20,Debian 5', 'condition', 'simulated as SUSE Linux Enterprise Server 10'],
  ['A,2,4,5,20,W2K3,n/a,-,none', 'yes', 'fits'],
])('given the server %s, then the verdict is %s', async (row, is, reason) => {
  expect((await ask(HEADINGS + row)).assessment?.servers).toMatchObject([
    { is, reason: expect.stringContaining(reason) },
  ]);
});

describe('given servers of today', () => {
  const table = `${HEADINGS}A,16,64,30,60,Windows Server 2022,5000\nB,8,32,5,20,Ubuntu 24.04\nC,2,4,5,20,2003`;
  const reasonsOf = ({ assessment }: AssessmentFindings) => assessment!.servers.map(({ reason }) => reason);

  it('when no version is chosen, then they get hosts of 2025 with shared volumes, and an old system must be upgraded', async () => {
    const findings = await ask(table);
    expect(findings.assessment?.os).toBe('2025');
    expect(reasonsOf(findings)[2]).toMatch(/^Upgrade to Windows Server 2025: its system is not a supported/);
    const { clusters, arrays, vms } = await scenarioOf(findings);
    expect(clusters).toMatchObject([{ os: '2025', quorumModel: 'NCM' }]);
    expect(arrays[0].luns.map(({ kind }) => kind)).toEqual(['csv', 'csv']);
    // 60 % of 16 cores, on virtual processors that are three quarters busy.
    expect(vms.find(({ name }) => name === 'A')).toMatchObject({ guest: 'windows-2022', vcpus: 13 });
    expect(await downAfter(findings, [0])).toEqual([]);
  });

  it('when 2008 is chosen, then the reason names the version that they need', async () => {
    expect(reasonsOf(await ask(table, { hosts: { ...DEFAULT_HOSTS, os: '2008' } }))).toEqual([
      'Its system needs hosts with Windows Server 2019 or later.',
      'Its system needs hosts with Windows Server 2016 or later.',
      'Its load fits, and its system is supported.',
    ]);
  });
});

it('given rows that contradict themselves or each other, then nothing is assessed until they are left out', async () => {
  const table = `${HEADINGS}A,2,4,5,20\na,2,4,5,20\nB,2,4,50,20`;
  const { assessment, problems } = await ask(table);
  expect(assessment).toBeNull();
  expect(problems.first.map(problemText)).toEqual([
    expect.stringContaining('Row 3, column A (Server): "a" is also in row 2.'),
    expect.stringContaining('Row 4, column E (Peak CPU %): The peak of 20 % is below'),
  ]);
  expect((await ask(table, { leaveOut: true })).assessment?.servers).toHaveLength(1);
});
