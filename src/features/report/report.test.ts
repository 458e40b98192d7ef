import { describe, expect, it } from 'vitest';
import type { Change } from '../../domain/runs/changes.ts';
import type { Fact } from '../../domain/facts.ts';
import type { MachineDowntime, Report } from '../../domain/outages/report.ts';
import type { Job } from '../../domain/records/management.ts';
import { PRODUCT_DATACENTERS } from '../../testing/product-datacenters.ts';
import { failedLater, hasSequel } from './failed-later.ts';
import { readPeriod } from './periods.ts';
import { csvOf, markdownOf } from './report-files.ts';
import { NO_LINK, reportText } from './report-text.ts';

const startsAt = '2008-11-03T23:59:00';
const sql: MachineDowntime = {
  vm: 'vm:1',
  name: 'SQL01',
  firstDownAt: 1_000,
  lastBackAt: 91_250,
  outages: 1,
  downtimeMs: 90_250,
  plannedMs: 0,
  lostMemory: true,
  causes: ['NODE2 lost power'],
  lastCause: 'NODE2 lost power',
  reason: 'It was starting.',
};
const web: MachineDowntime = {
  ...sql,
  vm: 'vm:2',
  name: 'WEB01',
  lastBackAt: null,
  outages: 2,
  downtimeMs: 30_000,
  plannedMs: 10_000,
};
const report: Report = {
  name: 'Lab',
  startsAt,
  seed: '1',
  timing: { profile: 'calibrated', jitter: true },
  clusters: [],
  period: { from: 0, to: 120_000 },
  hosts: 2,
  vms: 4,
  moments: [],
  moreMoments: 0,
  machines: [sql, web],
  reasons: [],
  warnings: ['NODE2 has no power.'],
  longest: [],
  beganAt: 1_000,
  isFaithful: true,
};
const over = (downtimeMs: number) => ({ downtimeMs, isStillDown: false });
const saving = (change: Change, downtimeMs: number) => ({
  change,
  staying: { saved: [], lost: [], either: 0 },
  refused: 0,
  summed: 2,
  memoryLosses: { saved: 0, others: 0 },
  left: over(120_000),
  right: over(downtimeMs),
  continued: { left: over(120_000), right: over(downtimeMs) },
});

describe('the files of a report', () => {
  it('given outages over midnight, then Markdown has their dates, and recommends only what saved time', () => {
    const savings = [saving({ kind: 'serverCore' }, 100_000), saving({ kind: 'secondPath' }, 119_000)];
    const text = markdownOf(reportText(report, savings), { because: 'too-large' });
    expect(text).toContain(
      '2 of 4 virtual machines were unavailable for up to 1 min 30 s. 1 of the 2 was still down at the end.',
    );
    expect(text).toContain('| SQL01 | 23:59:01 | Nov 4, 00:00:31 | 1 min 30 s | Lost | NODE2 lost power |');
    expect(text).toContain(
      '- With Server Core: less downtime (1 min 40 s instead of 2 min, summed over all virtual machines). The change includes the guests that support Server Core.\n\nTo test a change,',
    );
    expect(text).toContain('Warnings at Nov 4, 00:01:00, the end of the period\n\n- NODE2 has no power.');
    expect(text).toContain(NO_LINK['too-large']);
  });

  it('given a machine that is still down and one that was down for longer, then the summary tells both', () => {
    const incident: Report['incident'] = {
      planned: false,
      vms: ['vm:1', 'vm:2'],
      unavailable: ['vm:2'],
      waitMs: 20_000,
    };
    expect(reportText({ ...report, incident }, []).summary).toContain(
      '1 of the 2 was still down at the end, and had been unavailable for 20 s. SQL01 had the most downtime: 1 min 30 s.',
    );
  });

  it('given a machine of another incident, then the summary names it apart', () => {
    const incident: Report['incident'] = { planned: false, vms: ['vm:1'], unavailable: [], waitMs: 90_000 };
    expect(reportText({ ...report, incident }, []).summary).toBe(
      '1 of 4 virtual machines was unavailable for 1 min 30 s in this incident. In the same period, WEB01 was also unavailable.',
    );
  });

  it('given planned downtime with and without trouble, then the summary does not set them apart', () => {
    const incident: Report['incident'] = { planned: false, vms: ['vm:1'], unavailable: [], waitMs: 90_000 };
    const planned = { ...web, plannedMs: web.downtimeMs };
    const machines: MachineDowntime[] = [
      sql,
      planned,
      { ...planned, vm: 'vm:3', name: 'SP01', hadTrouble: true },
    ];
    expect(reportText({ ...report, machines, incident }, []).summary).toContain(
      'In the same period, WEB01 and SP01 were also unavailable.',
    );
  });

  it('given downtime that is a sum, then the summary says so', () => {
    expect(reportText({ ...report, machines: [web] }, []).summary).toContain('for 30 s in 2 outages.');
  });

  it('given outages that reach beyond the period, then a saving has no figure', () => {
    const one = saving({ kind: 'serverCore' }, 0);
    const savings = [
      { ...one, differsBefore: true },
      { ...one, left: { ...one.left, isStillDown: true } },
    ];
    expect(markdownOf(reportText(report, savings), '')).toMatch(
      /: less downtime\. .*\n.*: less downtime, if nothing is repaired after the period\. /,
    );
  });

  it.each([
    ['2008', 'With live migration (2008 R2 or later) in C:'],
    ['2022', 'With live migration instead of quick migration in C:'],
  ] as const)(
    'given a cluster with %s, then live migration names a version only if it needs one',
    (os, text) => {
      const clusters = [{ ...PRODUCT_DATACENTERS[0].clusters[0], name: 'C', os }];
      const savings = [saving({ kind: 'liveMigration', name: 'C' }, 0)];
      expect(markdownOf(reportText({ ...report, clusters }, savings), '')).toContain(text);
    },
  );

  it('given only changes that save next to nothing, then the report judges only those', () => {
    const text = markdownOf(reportText(report, [saving({ kind: 'serverCore' }, 110_000)]), '');
    expect(text).toContain(
      '- No single change that was tested would have saved much downtime. Tested: Server Core.',
    );
  });

  it('given machines that stay down with every change, then no change is judged', () => {
    const one = { ...saving({ kind: 'serverCore' }, 120_000), staying: { saved: [], lost: [], either: 2 } };
    expect(markdownOf(reportText(report, [one]), '')).not.toContain('What would have helped');
  });

  it('given machines of two incidents that are still down, then the summary tells the planned one apart', () => {
    const incident: Report['incident'] = {
      planned: false,
      vms: ['vm:2'],
      unavailable: ['vm:2'],
      waitMs: 30_000,
    };
    expect(
      reportText(
        { ...report, machines: [web, { ...sql, lastBackAt: null, plannedMs: sql.downtimeMs }], incident },
        [],
      ).summary,
    ).toBe(
      '1 of 4 virtual machines was unavailable in this incident. It was still down at the end, and had been unavailable for 30 s. In the same period, SQL01 had planned downtime.',
    );
  });

  it('given a machine that went down before the period and later again, then its row has both causes', () => {
    const machines = [
      {
        ...web,
        wasDown: true as const,
        causes: ['NODE2 lost power', 'NODE1 lost power'],
        lastCause: 'NODE1 lost power',
      },
    ];
    expect(markdownOf(reportText({ ...report, machines }, []), '')).toContain(
      '| 30 s in this period | Lost | 2 outages, the longest first. NODE2 lost power. NODE1 lost power. |',
    );
  });

  it('given a machine that stays down with and without a change, then that is not held against the change', () => {
    const textWith = (lost: number[]) => {
      const staying = { saved: [1_000, 1_000], lost, either: 3 };
      return markdownOf(reportText(report, [{ ...saving({ kind: 'serverCore' }, 0), staying }]), '');
    };
    expect(textWith([])).toContain(
      'after at most 1 s of downtime. This counts outages that would begin after the period. The change includes the guests that support Server Core.\n',
    );
    expect(textWith([0])).toContain('1 virtual machine stays down only with this change.');
  });

  it('given a change that saves time but leaves a machine down, then both are told', () => {
    const one = { ...saving({ kind: 'serverCore' }, 0), staying: { saved: [], lost: [0], either: 4 } };
    expect(markdownOf(reportText(report, [one]), '')).toContain(
      '- With Server Core: better for some virtual machines, but 1 virtual machine stays down only with this change.\n',
    );
  });

  it('given planned downtime in which something went wrong, then it is not called planned', () => {
    const planned = { ...web, plannedMs: web.downtimeMs };
    const isPlanned = (machine: MachineDowntime) =>
      reportText({ ...report, machines: [machine] }, []).summary.includes('All downtime was planned.');
    expect([isPlanned(planned), isPlanned({ ...planned, hadTrouble: true })]).toEqual([true, false]);
  });

  it('given jobs that fail after the period, then those are told that were running in it', () => {
    const job = (startedAt: number, endedAt: number) =>
      ({ id: `job:${startedAt}`, kind: 'updateCluster', state: 'failed', startedAt, endedAt }) as Job;
    const jobs = new Map([job(1, 2), job(3, 200_000), job(130_000, 140_000)].map((it) => [it.id, it]));
    expect(failedLater(report.period, { jobs })).toEqual([
      { at: 200_000, text: 'After the period, the job "Update cluster" failed' },
    ]);
  });

  it('given a repair after the period, then the report says that it ends before the present', () => {
    const facts = [1_000, 130_000].map((at) => ({ kind: 'faultHealed', at }) as Fact);
    const isTold = (known: Fact[]) =>
      markdownOf(reportText({ ...report, hasSequel: hasSequel(report.period, known) }, []), '').includes(
        'after the period are not listed',
      );
    expect([isTold(facts), isTold(facts.slice(0, 1))]).toEqual([true, false]);
  });

  it.each([
    [{ saved: 1, others: 0 }, 'of downtime. That takes a restart, which loses what was in memory. The'],
    [
      { saved: 0, others: 2 },
      'of downtime. But 2 other virtual machines that kept their memory would restart',
    ],
  ])('given the losses of memory %j, then it is clear whose they are', (memoryLosses, text) => {
    const staying = { saved: [1_000], lost: [], either: 0 };
    const one = { ...saving({ kind: 'serverCore' }, 0), staying, memoryLosses };
    expect(markdownOf(reportText(report, [one]), '')).toContain(text);
  });

  it('given outages, then CSV has their exact seconds', () => {
    expect(csvOf(report).split('\r\n').slice(1, -1)).toEqual([
      '"SQL01","2008-11-03 23:59:01","2008-11-04 00:00:31",1,90.25,0,"Yes","NODE2 lost power","It was starting."',
      '"WEB01","2008-11-03 23:59:01","",2,30,10,"Yes","NODE2 lost power","It was starting."',
    ]);
  });

  it.each([
    ['=1+"1"', `"'=1+""1"""`, '=1+"1"'],
    ['@a;-b', `"'@a;'-b"`, String.raw`\@a;-b`],
    ['<b>|[a](http://b)\n#', '"<b>|[a](http://b)\n#"', String.raw`\<b\>\|\[a\](http\://b) \#`],
  ])('given the name %j, then it stays text', (name, cell, escaped) => {
    const named = { ...report, name, machines: [{ ...sql, name }] };
    expect(csvOf(named)).toContain(`\r\n${cell},`);
    const text = markdownOf(reportText(named, []), { because: 'too-large' });
    expect(text).toContain(`# Incident report: ${escaped}\n`);
    expect(text).toContain(`\n| ${escaped} | `);
  });
});

describe('the period of a report', () => {
  it.each([
    [startsAt, '2008-11-04T00:00', { from: 0, to: 60_999 }],
    [startsAt, '2008-11-04T00:00:30', { from: 0, to: 90_500 }],
    ['', startsAt, { field: 'from' }],
    ['2008-11-03T23:58', startsAt, { field: 'from' }],
    [startsAt, '2008-11-04T00:00:31', { field: 'to' }],
    ['2008-11-04T00:00', startsAt, { field: 'to' }],
  ])('given %j to %j, then the result is %j', (from, to, expected) => {
    expect(readPeriod({ from, to }, { startsAt, now: 90_500 })).toMatchObject(expected);
  });
});
