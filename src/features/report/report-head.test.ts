import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { ARRAY_LOSS, fault, pageOf, POWER_LOSS, REPAIR, guestNetworkOf, SITE_LOSS } from './testing/pages.ts';
import { joined } from './harm-text.ts';
import { productDatacenter } from '../../testing/product-datacenters.ts';
import { createEngine } from '../../engine/engine.ts';
import { stopsText } from './head-phrases.ts';

const SAVE: JournalEntry = { at: 0, name: 'saveVm', args: { vm: 'vm:3' } };
const EVACUATION: JournalEntry = { at: 0, name: 'evacuateNode', args: { host: 'host:1' } };

it('given a saved machine, maintenance and a lost host, then the headline counts all that are down', () => {
  const maintenance: JournalEntry = {
    at: 10 * MINUTE,
    name: 'startMaintenanceMode',
    args: { host: 'host:1', machines: 'save' },
  };
  const { text } = pageOf(
    'cloud-witness',
    [SAVE, maintenance, { ...POWER_LOSS, at: 610 * SECOND }],
    12 * MINUTE,
  );
  expect(text.headline).toMatch(/^All 8 machines are down: 4 after .*, and 4 because of planned work/);
});

it('given a saved machine and a lost host, then the first figure is the failure, and both steps are told once', () => {
  const { text, report } = pageOf('cloud-witness', [SAVE, POWER_LOSS], HOUR);
  expect(text.figures[0]).toMatchObject({
    value: expect.stringMatching(/^5 min/),
    caption: 'longest planned stop: 1 h',
  });
  expect(report.outlook).toBe(
    'To end the planned downtime, start VM-SQL01. Also to do: restore power to HVNODE02.',
  );
});

it('given a paused node and a failed drive, then the step that needs no part comes first', () => {
  const { report } = pageOf(
    'hyperconverged',
    [EVACUATION, fault(2 * MINUTE, { kind: 'driveFailure', host: 'host:4' })],
    20 * MINUTE,
  );
  expect(report.outlook).toMatch(
    /^Resume HVNODE01, and replace the failed drive of HVNODE04\. Take no other server down/,
  );
});

it('given that the only other node is paused, then that is a cause', () => {
  const { text } = pageOf('cloud-witness', [EVACUATION, { ...POWER_LOSS, at: 5 * MINUTE }, REPAIR], HOUR);
  expect(text.headline).toContain('after HVNODE02 lost power while HVNODE01 was paused');
});

it('given a cut while the cluster decides about a crash, then both are causes', () => {
  const { text } = pageOf(
    'hyperconverged',
    [
      fault(MINUTE, { kind: 'blueScreen', host: 'host:1' }),
      fault(70 * SECOND, { kind: 'partition', host: 'host:3' }),
    ],
    9 * MINUTE,
  );
  expect(text.headline).toMatch(/^6 of 12 .* HVNODE01 crashed .* HVNODE03 was cut off/);
});

it('given a fault that breaks off a live migration, then the downtime is not laid on the restart alone', () => {
  const restart: JournalEntry = { at: MINUTE, name: 'restartHost', args: { host: 'host:3' } };
  const { text } = pageOf(
    'three-nodes',
    [restart, fault(70 * SECOND, { kind: 'networkDown', network: 'network:2' })],
    10 * MINUTE,
  );
  expect(text.lead.join(' ')).toMatch(
    /^The live migration of VM-SQL01 failed when the Cluster network went down/,
  );
});

it('given a lost volume and a lost host, then the volume is the cause, and holds all its machines', () => {
  const { text, report } = pageOf(
    'three-nodes',
    [
      fault(MINUTE, { kind: 'lunLost', lun: 'lun:3' }),
      fault(70 * SECOND, { kind: 'nodePowerLoss', host: 'host:3' }),
    ],
    8 * MINUTE,
  );
  expect(text.lead.join(' ')).toContain('No host can reach Volume2, which 6 virtual machines need.');
  expect(report.chronicle.marks[0].isCause).toBe(true);
});

it('given a crashed application and then a lost array, then storage is repaired first', () => {
  const { report, text } = pageOf(
    'three-nodes',
    [fault(0, { kind: 'appCrash', vm: 'vm:3' }), ARRAY_LOSS],
    5 * MINUTE,
  );
  expect(report.outlook).toMatch(/^To recover, turn on FLASH01, .*start the application.* If storage /);
  expect(text.now.join(' ')).toContain('A physical server is providing Directory and DNS.');
});

it('given a cut link to the replicas, then its event has the gap', () => {
  const { report } = pageOf(
    'replica',
    [fault(MINUTE, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' }), REPAIR],
    HOUR,
  );
  expect(report.chronicle.marks[0].note).toBe('Nothing was replicated for 19 min.');
});

it('given a report during the pause of a live migration, then it has no hourly rate', () => {
  const move: JournalEntry = { at: 0, name: 'liveMigrate', args: { vm: 'vm:3', to: 'host:2' } };
  const [{ firstDownAt }] = pageOf('cloud-witness', [move], HOUR).report.machines;
  expect(pageOf('cloud-witness', [move], firstDownAt + 1).text.figures[2]).toMatchObject({
    value: '$0',
    caption: '',
  });
});

it('given a cut that the cluster has not noticed, then its outcome is not told as the present', () => {
  const { report } = pageOf('replica', [fault(MINUTE, { kind: 'partition', host: 'host:2' })], 65 * SECOND);
  expect([report.nextLoss, report.unprotected[0].title]).toEqual([
    null,
    'CLUSTER-A is split, and running machines are about to go down.',
  ]);
});

it('given that the last copy is being cut off, then the report says that the others are about to go down', () => {
  const { report } = pageOf(
    'hyperconverged',
    [
      fault(MINUTE, { kind: 'driveFailure', host: 'host:2' }),
      fault(8 * MINUTE, { kind: 'nodePowerLoss', host: 'host:3' }),
      fault(525 * SECOND, { kind: 'partition', host: 'host:1' }),
    ],
    535 * SECOND,
  );
  expect(report.outlook).toMatch(/^To recover, and to keep 9 more machines from going down/);
});

it('given a machine that was down before a power cut, then the headline counts it too', () => {
  const { text } = pageOf(
    'cloud-witness',
    [fault(0, { kind: 'appCrash', vm: 'vm:3' }), fault(10 * MINUTE, { kind: 'sitePowerLoss' }), REPAIR],
    HOUR,
  );
  expect(text.headline).toMatch(/^All 8 machines were down for up to 16 min/);
  expect([text.lead[0], text.others]).toEqual([
    'VM-SQL01 had already been down since 08:00, when its application crashed, so its outage was longer.',
    [],
  ]);
});

it('given a host that was shut down before a power cut, then its start is a task', () => {
  const { text } = pageOf(
    'reference',
    [
      { at: 0, name: 'shutDownHost', args: { host: 'host:3' } },
      fault(20 * MINUTE, { kind: 'sitePowerLoss' }),
    ],
    HOUR,
  );
  expect(text.toDo).toMatch(/Also to do: start HVNODE03\./);
});

it('given a witness that stayed offline after a repair, then the stop of the cluster names it', () => {
  const { report } = pageOf(
    'two-node',
    [
      ARRAY_LOSS,
      { ...REPAIR, at: 2 * MINUTE },
      fault(20 * MINUTE, { kind: 'nodePowerLoss', host: 'host:1' }),
    ],
    HOUR,
  );
  expect(report.stops).toMatchObject([{ missing: ['NODE1', 'the witness'] }]);
});

it('given that the array fails after the network, then the machines are not said to be running', () => {
  const actions = [fault(0, { kind: 'networkDown', network: guestNetworkOf('three-nodes') }), ARRAY_LOSS];
  expect(pageOf('three-nodes', actions.slice(0, 1), HOUR).report.unreachable).toBe(12);
  expect(pageOf('three-nodes', actions, 9 * MINUTE).report.unreachable).toBe(0);
});

it('given a standby site with one host off and one paused, then Now says that it cannot take over', () => {
  const { text } = pageOf(
    'four-in-two-sites',
    [
      { at: 0, name: 'pauseNode', args: { host: 'host:3' } },
      fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:4' }),
    ],
    HOUR,
  );
  expect(text.now).toEqual(['HV-B1 is paused. Site B has no host that could take over.']);
});

it('given a lost standby site beside a failure, then it is among the other events', () => {
  const { text } = pageOf(
    'two-sites',
    [fault(MINUTE, { kind: 'siteLoss', site: 'site:2' }), REPAIR, { ...POWER_LOSS, at: HOUR }],
    2 * HOUR,
  );
  expect(text.others).toEqual(['At 10:01, Site B was lost (back in service after 24 min 40 s).']);
});

it('given a shutdown whose machines cannot start, then their services are drawn as failed too', () => {
  const { report } = pageOf(
    'two-sites',
    [
      fault(0, { kind: 'hostStorageLoss', host: 'host:2' }),
      { at: 20 * MINUTE, name: 'shutDownHost', args: { host: 'host:1' } },
    ],
    30 * MINUTE,
  );
  expect(report.chronicle.lanes.find(({ group }) => group === 'Services')!.bars.at(-1)!.kind).toBe('failure');
});

it('given a lost site after its failover, then the resynchronization follows its repair', () => {
  expect(pageOf('four-in-two-sites', [SITE_LOSS], HOUR).text.toDo).toBe(
    'Restore Site A, and resynchronize from FLASH-B to FLASH-A afterward. Find out why Site A was lost. The machines stay in Site B until a planned failback, which needs downtime.',
  );
});

it('given a restart among machines that wait for their array, then the unsaved work is laid on it', () => {
  const { report: told } = pageOf(
    'three-nodes',
    [ARRAY_LOSS, { at: 8 * MINUTE, name: 'restartHost', args: { host: 'host:2' } }, REPAIR],
    HOUR,
  );
  expect(told.moments.find(({ at }) => at === 8 * MINUTE)!.note).toMatch(
    /turned off 4 of the unavailable machines/,
  );
});

it('given a lost host and a stopped domain controller, then the controller is repaired first', () => {
  const { text } = pageOf(
    'two-node',
    [POWER_LOSS, fault(20 * MINUTE, { kind: 'dcDown', server: 'server:1' })],
    HOUR,
  );
  expect(text.toDo).toBe(
    'Start the directory service on DC1, and restore power to NODE2. Investigate what happened to NODE2 and DC1.',
  );
});

it('given a hung guest that the cluster will restart, then no reset is asked for', () => {
  const { text } = pageOf('three-nodes', [fault(MINUTE, { kind: 'guestHang', vm: 'vm:1' })], 105 * SECOND);
  expect(text.toDo).toMatch(/^\S+ will be back automatically [^.]*\. Find out why [^.]*\.$/);
});

it('given a lost host beside a drained one, then its event tells the time on the last copy', () => {
  const actions = [EVACUATION, { ...POWER_LOSS, at: 10 * MINUTE }, REPAIR];
  const reportAt = (minutes: number) => pageOf('hyperconverged', actions, minutes * MINUTE).report;
  expect([35, 37].map((minutes) => reportAt(minutes).risk?.isGrave)).toEqual([true, undefined]);
  expect(reportAt(120).chronicle.marks[1].note).toMatch(/only one copy for 25 min/);
});

it('given that only some machines need a start, then they are named', () => {
  const { text } = pageOf(
    'vmware-beside-hyper-v',
    [ARRAY_LOSS, { ...POWER_LOSS, at: 10 * MINUTE }],
    11 * MINUTE,
  );
  expect(text.toDo).toMatch(/then start (ESX-\w+(, | and )?){5}\./);
});

it('given two hosts without power, then they share a task', () => {
  const { text } = pageOf(
    'reference',
    [POWER_LOSS, fault(4 * MINUTE, { kind: 'nodePowerLoss', host: 'host:3' })],
    HOUR,
  );
  expect(text.toDo).toBe(
    'Restore power to HVNODE02 and HVNODE03. Investigate what happened to HVNODE02 and HVNODE03.',
  );
});

it('given a second lost node of three, then the lead has the stop of the cluster and both nodes', () => {
  const { text } = pageOf(
    'r2-shared-volumes',
    [POWER_LOSS, fault(20 * MINUTE, { kind: 'blueScreen', host: 'host:3' })],
    40 * MINUTE,
  );
  expect(text.lead.join(' ')).toMatch(
    /R2CLUSTER01 lost quorum and stopped at 08:20, with R2NODE02 and R2NODE03 unavailable, and stayed down for [56] min/,
  );
});

it('given planned downtime in the headline, then the first figure is about it too', () => {
  const { text } = pageOf(
    'cloud-witness',
    [POWER_LOSS, { at: 20 * MINUTE, name: 'shutDownHost', args: { host: 'host:1' } }],
    60 * MINUTE,
  );
  expect(text.figures[0]).toMatchObject({ value: '40 min' });
});

it('given stale replicas and an unrelated fault, then the resynchronization does not wait for that', () => {
  const { text } = pageOf(
    'replica',
    [
      POWER_LOSS,
      REPAIR,
      fault(28 * MINUTE, { kind: 'controllerFailover', array: 'array:1', controller: 'A' }),
    ],
    30 * MINUTE,
  );
  expect(text.toDo).toMatch(/^Resynchronize the replicas of SQL02 and FS01, and replace/);
});

it('given a site that loses quorum with its link, then the headline has the host whose vote it lacked', () => {
  const { text } = pageOf(
    'two-sites',
    [
      fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:1' }),
      fault(15 * MINUTE, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' }),
      REPAIR,
    ],
    40 * MINUTE,
  );
  expect(text.headline).toContain('the WAN link was cut while HV-A1 was already without power');
});

it('given paused machines on an isolated node, then waiting costs them their memory, as the report warns', () => {
  const pageAt = (to: number) =>
    pageOf('hyperconverged', [fault(MINUTE, { kind: 'partition', host: 'host:2' })], to);
  expect(pageAt(4.5 * MINUTE).text.toDo).toContain('will be restarted and lose unsaved work');
  expect(pageAt(10 * MINUTE).report.machines.map(({ lostMemory }) => lostMemory)).toEqual([true, true, true]);
});

it('given a saved machine on a node that is being updated, then the report does not ask for a start there', () => {
  const { id: vm } = Object.values(createEngine(productDatacenter('r2-shared-volumes')).world.vms).find(
    ({ name }) => name === 'R2-EX01',
  )!;
  const { text } = pageOf(
    'r2-shared-volumes',
    [
      { at: MINUTE, name: 'saveVm', args: { vm } },
      {
        at: 21 * MINUTE,
        name: 'updateCluster',
        args: { cluster: 'cluster:1', updates: 'next', afterward: 'spread' },
      },
    ],
    43 * MINUTE,
  );
  expect(text.toDo).toMatch(/move R2-EX01 to R2NODE0[13] and start it/);
});

it('given two faults during a site failover, then the headline counts every machine that is down', () => {
  const { report } = pageOf(
    'two-sites',
    [
      { at: 0, name: 'failOverSite', args: { site: 'site:1', to: null, forced: false, updateDns: true } },
      fault(7 * MINUTE, { kind: 'clusterServiceKill', host: 'host:3' }),
      fault(9 * MINUTE, { kind: 'nodePowerLoss', host: 'host:4' }),
    ],
    9 * MINUTE + 1,
  );
  expect(joined(report)[0].names).toHaveLength(report.down);
});

it('given three stops of a cluster, then they do not read as two', () => {
  const { report } = pageOf('two-node', [], MINUTE);
  const stops = [1, 2, 3].map((n) => ({
    cluster: 'cluster:1' as const,
    name: 'C',
    from: n * HOUR,
    to: n * HOUR + MINUTE,
    missing: [],
    hasLostQuorum: false,
    cause: '',
  }));
  expect(stopsText(report, stops)).toBe(
    'The whole cluster C stopped at 09:00, and 2 more times, last at 11:00.',
  );
});
