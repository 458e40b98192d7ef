import { expect, it } from 'vitest';
import type { Fault } from '../../domain/faults.ts';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { answer } from '../../engine/answers/queries.ts';
import { createEngine } from '../../engine/engine.ts';
import { shownSum } from '../../engine/kernel/shown-sum.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { report } from '../../runs/what-if/report.ts';
import { finished } from '../../runs/what-if/testing/histories.ts';
import { productDatacenter } from '../../testing/product-datacenters.ts';
import { csvOf, markdownOf } from './report-files.ts';
import { reportText } from './report-text.ts';
import { USUAL_UPDATE } from '../../domain/hosts/updates.ts';

const pageOf = (sample: string, actions: JournalEntry[], to: number, changes = {}) => {
  const scenario = { ...productDatacenter(sample), ...changes };
  const engine = createEngine(scenario);
  for (const { at, name, args } of actions) {
    engine.runUntil(at);
    expect(engine.order(name, args)).toMatchObject({ ok: true });
  }
  engine.runUntil(to);
  const told = finished(report({ scenario, actions, shown: shownSum(engine.world), at: to }));
  return {
    report: told,
    text: reportText(told, answer(engine, 'cost', { from: 0, to })),
    services: [],
    advice: null,
    link: null,
  };
};

const fault = (at: number, it: Fault): JournalEntry => ({ at, name: 'injectFault', args: { fault: it } });
const POWER_LOSS = fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:2' });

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
    /^\S+ is still down after its application crashed\. In an earlier outage, 4 .* HVNODE02 lost power/,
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
  expect(text.lead).toMatch(/Users have also been without .*Mail.* since 08:01, when /);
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

const ARRAY_LOSS = fault(MINUTE, { kind: 'arrayDown', array: 'array:1' });
const SITE_LOSS = fault(MINUTE, { kind: 'siteLoss', site: 'site:1' });
const guestNetworkOf = (sample: string) =>
  Object.values(createEngine(productDatacenter(sample)).world.networks).find(
    ({ purpose }) => purpose === 'guest',
  )!.id;
const REPAIR: JournalEntry = { at: 20 * MINUTE, name: 'healEverything', args: {} };

it.each<[string, string, JournalEntry[], number, RegExp]>([
  [
    'two faults whose machines are still down',
    'cloud-witness',
    [POWER_LOSS, fault(2 * MINUTE, { kind: 'sitePowerLoss' })],
    HOUR,
    /^All 8 machines are still down after two events: HVNODE02 lost power, and then the whole datacenter lost power\./,
  ],
  [
    'a repair that brought no machine back',
    'reference',
    [ARRAY_LOSS, REPAIR],
    30 * MINUTE,
    /the storage system MD3000i went down\. MD3000i was repaired at 08:20\./,
  ],
  [
    'frozen machines',
    'reference',
    [ARRAY_LOSS],
    70 * SECOND,
    /^16 machines are frozen.* MD3000i is off.* within 10 s/,
  ],
  [
    'a failover that left no spare node',
    'cloud-witness',
    [POWER_LOSS],
    HOUR,
    /failed over and came back automatically\. HVNODE02 has no power, so the next host failure can stop/,
  ],
  [
    'one slow machine of four',
    'reference',
    [fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:1' })],
    4 * MINUTE,
    /^4 of 16 machines had an outage after HVNODE01 lost power, and VM-EX01 is still down\./,
  ],
  [
    'a saved machine',
    'reference',
    [{ at: MINUTE, name: 'saveVm', args: { vm: 'vm:1' } }],
    HOUR,
    /^\S+ is down because an administrator saved its state at 08:01\..* To end the planned downtime, start /,
  ],
  [
    'an evacuation',
    'reference',
    [{ at: MINUTE, name: 'evacuateNode', args: { host: 'host:1' } }],
    HOUR,
    /^4 of 16 machines had .* planned downtime because of the evacuation of HVNODE01\./,
  ],
  [
    'a vote that an update had taken',
    'two-sites',
    [
      { at: MINUTE, name: 'updateCluster', args: { cluster: 'cluster:1', ...USUAL_UPDATE } },
      fault(21 * MINUTE, { kind: 'witnessShareDown', cluster: 'cluster:1' }),
      fault(41 * MINUTE, { kind: 'nodePowerLoss', host: 'host:1' }),
    ],
    HOUR,
    /^All 16 .* HV-A1 lost power while HV-A2 was restarting for updates and the witness was offline\./,
  ],
  [
    'a lost site of the witness, then another',
    'two-sites',
    [fault(0, { kind: 'siteLoss', site: 'site:3' }), { ...SITE_LOSS, at: 7 * MINUTE }],
    HOUR,
    /after Site A was lost while Site C was already down/,
  ],
  [
    'a cut that stops an update',
    'two-node',
    [
      { at: MINUTE, name: 'updateCluster', args: { cluster: 'cluster:1', ...USUAL_UPDATE } },
      fault(8 * MINUTE, { kind: 'partition', host: 'host:1' }),
    ],
    HOUR,
    /^All 4 .* after NODE1 was cut off/,
  ],
  [
    'a second fault among paused machines',
    'cloud-witness',
    [ARRAY_LOSS, { ...POWER_LOSS, at: 3 * MINUTE }],
    6 * MINUTE,
    /If storage is not back within 25 min/,
  ],
  [
    'an evicted node',
    'cloud-witness',
    [{ at: MINUTE, name: 'evictNode', args: { host: 'host:2' } }],
    HOUR,
    /HVNODE02 has been evicted, so the next host failure can stop/,
  ],
  [
    'a lost path',
    'reference',
    [fault(MINUTE, { kind: 'storagePathLoss', host: 'host:1', path: 'active' })],
    HOUR,
    /depends on one last path/,
  ],
  [
    'a link that is lost during a save',
    'hyperconverged',
    [
      { at: MINUTE, name: 'saveVm', args: { vm: 'vm:1' } },
      fault(61 * SECOND, { kind: 'virtualNetworkMissing', host: 'host:1' }),
      REPAIR,
    ],
    HOUR,
    /because an administrator saved its state/,
  ],
  [
    'an array that is off for 10 s',
    'three-nodes',
    [ARRAY_LOSS, { ...REPAIR, at: 70 * SECOND }],
    HOUR,
    /^All 12 machines froze for 10 s after .* went down/,
  ],
  [
    'a saved machine beside a harmless fault',
    'hyperconverged',
    [
      { at: 0, name: 'saveVm', args: { vm: 'vm:1' } },
      fault(MINUTE, { kind: 'driveFailure', host: 'host:3' }),
    ],
    HOUR,
    /^\S+ is down because/,
  ],
  [
    'a site of replicas that has just been lost',
    'replica',
    [fault(MINUTE, { kind: 'siteLoss', site: 'site:2' })],
    2 * MINUTE,
    /^No machine had an outage, but Site B is still down\. 5 machines currently cannot fail over /,
  ],
  [
    'an older fault that keeps machines from failing over',
    'two-sites',
    [fault(0, { kind: 'partition', host: 'host:1' }), { ...POWER_LOSS, at: 20 * MINUTE }],
    HOUR,
    /^All 16 .* after HV-A2 lost power while HV-A1 was cut off/,
  ],
  [
    'a domain controller that fails just before a host',
    'vmware-beside-hyper-v',
    [fault(50 * SECOND, { kind: 'dcDown', server: 'server:1' }), POWER_LOSS],
    80 * SECOND,
    /Mail\) since 08:00, when DC1 .* To restore .* start the directory service on DC1/,
  ],
  [
    'a switch that fails during a quick migration',
    'reference',
    [
      { at: 50 * SECOND, name: 'quickMigrate', args: { vm: 'vm:1', to: 'host:3' } },
      fault(MINUTE, { kind: 'networkDown', network: guestNetworkOf('reference') }),
    ],
    HOUR,
    /^All 16 machines are still down after the VM traffic network went down\./,
  ],
  [
    'a hung guest that the cluster is about to restart',
    'three-nodes',
    [fault(MINUTE, { kind: 'guestHang', vm: 'vm:1' })],
    105 * SECOND,
    /will be back automatically/,
  ],
  [
    'a node that is cut off and keeps quorum',
    'two-node',
    [fault(MINUTE, { kind: 'partition', host: 'host:1' })],
    HOUR,
    /NODE2 cannot rejoin.* NODE1 .* runs the cluster alone/,
  ],
  [
    'the loss of the last node',
    'cloud-witness',
    [
      { at: 0, name: 'shutDownHost', args: { host: 'host:1' } },
      { ...POWER_LOSS, at: 10 * MINUTE },
    ],
    HOUR,
    /lost power while HVNODE01 was shut down\./,
  ],
  [
    'a cluster that needed a repair to start',
    'two-node',
    [fault(0, { kind: 'witnessDiskFail', cluster: 'cluster:1' }), POWER_LOSS, { ...REPAIR, at: 2 * MINUTE }],
    HOUR,
    /^(?!.*automatically).* was repaired at 08:02/,
  ],
  [
    'machines that nobody started after a repair',
    'reference',
    [ARRAY_LOSS, REPAIR],
    2 * HOUR,
    /repaired at 08:20\. From 08:20 on, 16 virtual machines waited about 42 min to be started/,
  ],
  [
    'a further loss that memory would not cover',
    'fuel-company',
    [POWER_LOSS],
    HOUR,
    /will stay down for lack of memory/,
  ],
  [
    'a further loss in a pool',
    'hyperconverged',
    [POWER_LOSS, fault(20 * MINUTE, { kind: 'nodePowerLoss', host: 'host:3' })],
    HOUR,
    /last copy of some data/,
  ],
  [
    'a link between sites that is back',
    'two-sites',
    [fault(MINUTE, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' }), REPAIR],
    HOUR,
    /The WAN link was cut\. Nothing was replicated for 19 min/,
  ],
  [
    'a later fault without an outage',
    'three-nodes',
    [POWER_LOSS, fault(30 * MINUTE, { kind: 'storagePathLoss', host: 'host:1', path: 'active' })],
    HOUR,
    /Still to do: restore power to HVNODE02, and reconnect the storage path of HVNODE01/,
  ],
  [
    'a lost LUN on an array that is off',
    'reference',
    [fault(0, { kind: 'lunLost', lun: 'lun:2' }), ARRAY_LOSS],
    HOUR,
    /To recover, turn on MD3000i.* present /,
  ],
  [
    'a shutdown that left machines to a host without storage',
    'four-in-two-sites',
    [
      fault(MINUTE, { kind: 'hostStorageLoss', host: 'host:2' }),
      { at: 10 * MINUTE, name: 'shutDownHost', args: { host: 'host:1' } },
      { ...REPAIR, at: HOUR },
    ],
    2 * HOUR,
    /^All 12 machines were down .* after the shutdown of HV-A1\. HV-A2 had no working path/,
  ],
  [
    'a link that returns during a planned move',
    'cloud-witness',
    [
      fault(0, {
        kind: 'nicFailure',
        host: 'host:2',
        network: guestNetworkOf('cloud-witness'),
        adapter: 'all',
      }),
      { at: 20 * MINUTE - 10 * SECOND, name: 'restartHost', args: { host: 'host:1' } },
      REPAIR,
    ],
    HOUR,
    /8 machines had .* planned downtime because of the restart/,
  ],
  [
    'a crash and a cut link that together cost a site its quorum',
    'four-in-two-sites',
    [
      fault(MINUTE, { kind: 'blueScreen', host: 'host:1' }),
      fault(70 * SECOND, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' }),
      { ...REPAIR, at: 170 * SECOND },
    ],
    3 * MINUTE,
    /^All 12 .* stop error, and the WAN link was cut/,
  ],
  [
    'an eviction during an evacuation',
    'two-node',
    [
      { at: MINUTE, name: 'evacuateNode', args: { host: 'host:1' } },
      { at: 70 * SECOND, name: 'evictNode', args: { host: 'host:1' } },
    ],
    HOUR,
    /ended early: the node was evicted/,
  ],
  [
    'a switch that fails while the hosts boot',
    'reference',
    [
      fault(65 * SECOND, { kind: 'sitePowerLoss' }),
      { ...REPAIR, at: 2 * MINUTE },
      fault(3 * MINUTE, { kind: 'networkDown', network: guestNetworkOf('reference') }),
    ],
    HOUR,
    /^All 16 .* lost power, and then the VM traffic network went down\./,
  ],
  [
    'a restart that ended long before',
    'cloud-witness',
    [
      { at: 0, name: 'restartHost', args: { host: 'host:1' } },
      fault(20 * MINUTE, { kind: 'blueScreen', host: 'host:2' }),
      fault(1210 * SECOND, { kind: 'nodePowerLoss', host: 'host:1' }),
    ],
    22 * MINUTE,
    /^(?!.*was restarting)All 8 /,
  ],
  [
    'a survivor without a way to the witness',
    'cloud-witness',
    [
      fault(0, { kind: 'nicFailure', host: 'host:2', network: 'network:1', adapter: 'all' }),
      fault(100 * SECOND, { kind: 'nodePowerLoss', host: 'host:1' }),
    ],
    HOUR,
    /^All 8 [^.]* HVNODE02 lost an adapter on the LAN.* without HVNODE01 and its witness/,
  ],
  [
    'an array that fails during a failover',
    'three-nodes',
    [POWER_LOSS, { ...ARRAY_LOSS, at: 3 * MINUTE }, REPAIR],
    HOUR,
    /^All 12 [^.]* HVNODE02 lost power, and then [^.]*FLASH01 went down\./,
  ],
  [
    'an update that has only begun',
    'fuel-company',
    [{ at: 0, name: 'updateCluster', args: { cluster: 'cluster:1', ...USUAL_UPDATE } }],
    10 * SECOND,
    /^(?!.*all will be back).* will interrupt more machines/,
  ],
  [
    'a lost LUN just before the hourly retry',
    'vmware-beside-hyper-v',
    [fault(MINUTE, { kind: 'lunLost', lun: 'lun:2' })],
    61 * MINUTE,
    /present LUN-WEB .*[Ss]tart HV-WEB/,
  ],
  ['a lost site with replicas', 'replica', [SITE_LOSS], HOUR, /A failover to the replicas .* and lose/],
  ['a lost site with array copies', 'two-sites', [SITE_LOSS], HOUR, /site failover to Site B /],
  ['a lost array with a copy', 'four-in-two-sites', [ARRAY_LOSS], HOUR, /site failover to Site B /],
  [
    'machines that freeze after an outage',
    'reference',
    [POWER_LOSS, { ...ARRAY_LOSS, at: HOUR }],
    HOUR + 10 * SECOND,
    /^16 machines are frozen/,
  ],
  [
    'two outages that overlap',
    'three-nodes',
    [POWER_LOSS, fault(150 * SECOND, { kind: 'nodePowerLoss', host: 'host:3' })],
    HOUR,
    /^8 of 12 /,
  ],
])('given %s, then the page says so', (_, sample, actions, to, expected) => {
  const { text, report: told } = pageOf(sample, actions, to);
  const events = told.chronicle.marks.map((it) => `${it.text}. ${it.note}`);
  const warnings = told.unprotected.map(({ title, detail }) => `${title} ${detail}`);
  expect([text.headline, text.lead, told.outlook, ...events, ...warnings].join(' ')).toMatch(expected);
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
  expect(pageOf('two-node', [fault(MINUTE, { kind: 'partition', host: 'host:1' })], HOUR).text.lead).toMatch(
    /^NODE1 kept quorum, so it was the machines on NODE2 /,
  );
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
  expect(text.headline).toBe('VM-SP01 is still down after LUN-SP01 was filled with files.');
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
