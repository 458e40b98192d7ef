import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { productDatacenter } from '../../testing/product-datacenters.ts';
import { csvOf, markdownOf } from './report-files.ts';
import { fault, pageOf, POWER_LOSS, REPAIR } from './testing/pages.ts';

it('given a lost host and later a short crash, then the headline has the host, and the quiet time is skipped', () => {
  const page = pageOf(
    'cloud-witness',
    [POWER_LOSS, fault(HOUR, { kind: 'guestBugcheck', vm: 'vm:1', autoReboot: true })],
    63 * MINUTE,
  );
  expect(page.text.headline).toMatch(
    /^4 of 8 machines were down for up to 5 min .* after HVNODE02 lost power\.$/,
  );
  expect(page.report.chronicle).toMatchObject({
    stretches: { length: 2 },
    marks: [{ at: MINUTE, isCause: true }, { at: HOUR }],
  });
  expect(page.report.unprotected[0].title).toMatch(/^If HVNODE01 fails/);
});

it('given an application that stays down and a larger outage that is over, then the application leads', () => {
  const { text } = pageOf(
    'cloud-witness',
    [POWER_LOSS, fault(HOUR, { kind: 'appCrash', vm: 'vm:1' })],
    61 * MINUTE,
  );
  expect(text.headline).toMatch(
    /^\S+ is still down after its application crashed\. In another outage, 4 .* HVNODE02 lost power/,
  );
});

it('given only a live migration, then there is no incident', () => {
  const { text } = pageOf(
    'cloud-witness',
    [{ at: 0, name: 'liveMigrate', args: { vm: 'vm:1', to: 'host:2' } }],
    HOUR,
  );
  expect([text.headline, text.figures[0].value]).toEqual(['No machine had an outage.', 'None']);
});

it('given a cluster that needs each of its remaining nodes, then no single node is named', () => {
  const { unprotected } = pageOf('r2-shared-volumes', [POWER_LOSS], HOUR).report;
  expect(unprotected[0].title).toMatch(/^If one more node of \w+ fails, the cluster will stop\.$/);
});

it('given a volume that is back but offline, then the report has the step that needs no repair', () => {
  const { report: told } = pageOf(
    'reference',
    [
      fault(MINUTE, { kind: 'arrayDown', array: 'array:1' }),
      { at: 20 * MINUTE, name: 'healEverything', args: {} },
    ],
    30 * MINUTE,
  );
  expect(told.needsOnlyStarts).toBe(true);
  expect(told.outlook).toMatch(/^To recover, .* will then be back within /);
});

it('given services that failed long before a machine, then the head has them', () => {
  const { text } = pageOf(
    'vmware-beside-hyper-v',
    [fault(MINUTE, { kind: 'dcDown', server: 'server:1' }), { ...POWER_LOSS, at: HOUR }],
    HOUR + 30 * SECOND,
  );
  expect(text.now.join(' ')).toMatch(/Users are without 5 services .*Mail.* failed at 08:01, when /);
});

it('given two hosts that fail within a minute, then the headline has both, and more hardware is no advice', () => {
  const page = pageOf(
    'reference',
    [POWER_LOSS, fault(110 * SECOND, { kind: 'nodePowerLoss', host: 'host:3' })],
    HOUR,
  );
  expect(page.text.headline).toMatch(/HVNODE02.*HVNODE03/);
  expect(page.report.wasWeakened).toBe(true);
});

it('given a cut link between two sites, then the stopped copy is still unprotected', () => {
  const page = pageOf('two-sites', [fault(MINUTE, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' })], HOUR);
  expect(page.report.unprotected.slice(0, 2)).toContainEqual({
    title: 'The WAN link is still cut.',
    detail: 'Nothing can be replicated across it. HV-B1 and HV-B2 are out of the cluster.',
  });
});

it('given a failure of a service that runs into planned downtime, then its lane has the whole outage', () => {
  const { chronicle } = pageOf(
    'four-in-two-sites',
    [
      { at: MINUTE, name: 'restartHost', args: { host: 'host:1' } },
      { at: 8 * MINUTE, name: 'shutDownHost', args: { host: 'host:2' } },
      fault(490 * SECOND, { kind: 'blueScreen', host: 'host:1' }),
    ],
    HOUR,
  ).report;
  // Its database is down for 2 min 33 s, and it reconnects a minute later.
  expect(chronicle.lanes.find(({ name }) => name === 'Web shop')!.result).toBe('3 min 33 s');
});

it('given an evacuation and then the loss of its target, then one lane has all machines that failed', () => {
  const { lanes } = pageOf(
    'cloud-witness',
    [
      { at: 0, name: 'evacuateNode', args: { host: 'host:1' } },
      { ...POWER_LOSS, at: 10 * MINUTE },
    ],
    HOUR,
  ).report.chronicle;
  expect(lanes.flatMap(({ group, name }) => (group === 'Machines' ? name : []))).toEqual(['8 on HVNODE02']);
});

it('given a node that is paused twice and resumed once, then its lane has both times', () => {
  const steps = (['pauseNode', 'resumeNode', 'pauseNode'] as const).map((name, i): JournalEntry => ({
    at: (i + 1) * MINUTE,
    name,
    args: { host: 'host:2' },
  }));
  expect(pageOf('reference', steps, 5 * MINUTE).report.chronicle.away).toMatchObject([
    {
      name: 'HVNODE02',
      result: 'Paused',
      bars: [
        { from: MINUTE, to: 2 * MINUTE },
        { from: 3 * MINUTE, to: 5 * MINUTE },
      ],
    },
  ]);
});

it('given saved machines and then a power cut, then every lane ends fully down', () => {
  const { lanes } = pageOf(
    'reference',
    [{ at: MINUTE, name: 'saveVm', args: { vm: 'vm:1' } }, fault(5 * MINUTE, { kind: 'sitePowerLoss' })],
    HOUR,
  ).report.chronicle;
  expect(new Set(lanes.map(({ bars }) => bars.at(-1)!.share))).toEqual(new Set([1]));
});

it('given a host that loses power again while it boots, then it is drawn as broken throughout', () => {
  const { lanes } = pageOf('reference', [POWER_LOSS, REPAIR, { ...POWER_LOSS, at: 22 * MINUTE }], HOUR).report
    .chronicle;
  expect(lanes[0].bars).toMatchObject([{ from: MINUTE, to: HOUR }]);
});

it('given a node that is cut off and wins the witness, then the report says why the other one lost its machines', () => {
  expect(
    pageOf('two-node', [fault(MINUTE, { kind: 'partition', host: 'host:1' })], HOUR).text.lead.join(' '),
  ).toMatch(/^NODE1 kept quorum, so it was the machines on NODE2 /);
});

it('given a machine that pauses on a full LUN again after a migration, then the LUN is the cause', () => {
  const { id: vm, luns } = Object.values(createEngine(productDatacenter('reference')).world.vms).find(
    ({ name }) => name === 'VM-SP01',
  )!;
  const { text } = pageOf(
    'reference',
    [
      fault(MINUTE, { kind: 'lunFill', lun: luns[0], freeMB: 100 }),
      { at: HOUR, name: 'quickMigrate', args: { vm, to: 'host:1' } },
    ],
    2 * HOUR,
  );
  expect(text.headline).toBe('VM-SP01 is still down after LUN-SP01 filled up.');
});

const PAUSE: JournalEntry = { at: MINUTE, name: 'suspendVmReplication', args: { vm: 'vm:5' } };

it('given a paused replication, then it is still unprotected', () => {
  expect(pageOf('replica', [PAUSE], HOUR).report.unprotected[0].title).toMatch(/replica/i);
});

it('given five failovers of which the last loses three hours, then the head has those, and each machine its own loss', () => {
  const failovers = [1, 2, 3, 4, 5].map((n): JournalEntry => ({
    at: 3 * HOUR + 4 * MINUTE,
    name: 'failOverVm',
    args: { vm: `vm:${n}`, point: 0, start: true },
  }));
  const page = pageOf(
    'replica',
    [PAUSE, fault(3 * HOUR + 2 * MINUTE, { kind: 'siteLoss', site: 'site:1' }), ...failovers],
    4 * HOUR,
  );
  expect(page.text.headline).toContain('lost up to 3 h 2 min of work');
  expect(page.text.figures[1].value).toBe('3 h 2 min');
  expect(csvOf(page.report).match(/"3 h 2 min of work"/g)).toHaveLength(1);
});

it('given an outage that lasts, then CSV has its exact seconds and no end', () => {
  const [, row] = csvOf(pageOf('reference', [POWER_LOSS], MINUTE + 30.25 * SECOND).report).split('\r\n');
  expect(row).toMatch(/^"VM-\w+","[\d-]{10} 08:01:00","",1,30.25,0,"Yes","HVNODE02 lost power","/);
});

it.each([
  ['=1+"1"', `"'=1+""1"""`, '=1+"1"'],
  ['@a;-b', `"'@a;'-b"`, String.raw`\@a;-b`],
  ['<b>|[a](http://b)\n#', '"<b>|[a](http://b)\n#"', String.raw`\<b\>\|\[a\](http\://b) \#`],
])('given the name %j, then it stays text', (name, cell, escaped) => {
  const page = pageOf('reference', [POWER_LOSS], 2 * MINUTE);
  const named = { ...page.report, name, machines: [{ ...page.report.machines[0], name }] };
  expect(csvOf(named)).toContain(`\r\n${cell},`);
  const text = markdownOf({ ...page, report: named }, String);
  expect(text).toContain(`# Incident report: ${escaped}\n`);
  expect(text).toContain(`\n| ${escaped} | `);
});

it('given an outage of machines that belong to no service, then its cost is not $0', () => {
  const { figures } = pageOf('cloud-witness', [POWER_LOSS], 10 * MINUTE, { services: [] }).text;
  expect(figures.at(-1)).toMatchObject({ value: 'Not known', caption: '4 machines without a service' });
});
