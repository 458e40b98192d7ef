/** What the report, the diagnosis and the plan say when a fault meets an earlier one. */
import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { countdownsIn } from '../../engine/answers/countdowns/countdowns.ts';
import { toldDiagnosis } from '../../engine/answers/recovery/told.ts';
import { answer } from '../../engine/answers/queries.ts';
import { ARRAY_LOSS, fault, pageOf, playedTo, POWER_LOSS, REPAIR, SITE_LOSS } from './testing/pages.ts';
import { withinLimit } from './word-limit.ts';

const PATH_LOSS = fault(MINUTE, { kind: 'hostStorageLoss', host: 'host:1' });
const LATER_ARRAY_LOSS = { ...ARRAY_LOSS, at: 8 * MINUTE };

const diagnosisOf = (...history: Parameters<typeof playedTo>) =>
  toldDiagnosis(playedTo(...history).engine.world);

it('given a standby node without network and storage, then the site fails over to the other one', () => {
  const { plan } = diagnosisOf(
    'four-in-two-sites',
    [
      fault(MINUTE, { kind: 'partition', host: 'host:3' }),
      fault(8 * MINUTE, { kind: 'hostStorageLoss', host: 'host:3' }),
      { ...SITE_LOSS, at: 10 * MINUTE },
    ],
    HOUR,
  );
  expect(plan.failover?.back).toHaveLength(12);
});

it('given a booting machine whose LUN has filled up, then it alone has no time of return', () => {
  const { world } = playedTo(
    'two-sites',
    [
      fault(MINUTE, { kind: 'partition', host: 'host:2' }),
      fault(105 * SECOND, { kind: 'lunFill', lun: 'lun:7', freeMB: 100 }),
    ],
    115 * SECOND,
  ).engine;
  const timed = Object.keys(countdownsIn(world).start);
  expect(timed).toHaveLength(7);
  expect(timed).not.toContain(world.luns['lun:7'].vms[0]);
});

it('given a host without paths, when an array comes back, then that host is not blamed for its disks', () => {
  const { diagnosis } = diagnosisOf(
    'three-nodes',
    [PATH_LOSS, LATER_ARRAY_LOSS, { at: 525 * SECOND, name: 'healFault', args: { fault: 'fault:2' } }],
    535 * SECOND,
  );
  const disks = diagnosis.warnings.filter(
    (one) => one.kind === 'witnessFailed' || (one.kind === 'lunAccess' && one.how === 'disconnected'),
  );
  expect(disks.flatMap(({ causes }) => causes).map(({ data }) => data!.kind)).toEqual([
    'arrayDown',
    'arrayDown',
  ]);
  expect(diagnosis.machines.map(({ blocker }) => blocker.kind)).toEqual(['underWay']);
});

it('given a single host without power, when the array fails, then its machine waits for the array too', () => {
  const { diagnosis } = diagnosisOf(
    'vmware-beside-hyper-v',
    [fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:5' }), LATER_ARRAY_LOSS],
    28 * MINUTE,
  );
  expect(new Set(diagnosis.machines.map(({ blocker }) => blocker.kind))).toEqual(new Set(['obstacle']));
});

it('given a repair that only repeated moves could replace, then the plan keeps the repair', () => {
  const { orders } = diagnosisOf(
    'fuel-company',
    [
      fault(MINUTE, { kind: 'hostStorageLoss', host: 'host:2' }),
      { at: 105 * SECOND, name: 'quickMigrate', args: { vm: 'vm:15', to: 'host:1' } },
      { ...ARRAY_LOSS, at: 205 * SECOND },
      fault(1405 * SECOND, { kind: 'sitePowerLoss' }),
    ],
    1825 * SECOND,
  );
  expect(orders.map((order) => order.do)).toEqual(['healFault', 'healFault', 'healFault']);
});

it.each([
  ['no fault', [], 'host:2'],
  ['a partner without paths', [PATH_LOSS], undefined],
])('given a paused node and %s, then the pause is named only if resuming helps', (_, faults, paused) => {
  const { engine } = playedTo(
    'cloud-witness',
    [...faults, { at: 10 * MINUTE, name: 'evacuateNode', args: { host: 'host:2' } }],
    HOUR,
  );
  const tolerance = answer(engine, 'tolerance', { cluster: 'cluster:1' })!;
  expect([tolerance.nodes, tolerance.paused]).toEqual([0, paused]);
});

it('given a reset that saved no time, then the cluster still gets no credit', () => {
  const { text } = pageOf(
    'three-nodes',
    [
      { at: MINUTE, name: 'evacuateNode', args: { host: 'host:3' } },
      fault(8 * MINUTE, { kind: 'guestHang', vm: 'vm:2' }),
      { ...REPAIR, at: 525 * SECOND },
    ],
    HOUR,
  );
  expect(text.lead).toEqual(['VM-DC02 was reset after 45 s.']);
});

it('given a crashed guest and a standby host without power, then the headline has both, and Next asks about both', () => {
  const { text } = pageOf(
    'two-sites',
    [
      fault(MINUTE, { kind: 'guestBugcheck', vm: 'vm:1', autoReboot: true }),
      fault(20 * MINUTE, { kind: 'nodePowerLoss', host: 'host:3' }),
    ],
    HOUR,
  );
  expect(text.headline).toMatch(/^VM-DC01 was down .* Also, HV-B1 still has no power\.$/);
  expect(text.toDo).toContain('Investigate what happened to VM-DC01 and HV-B1.');
});

it('given a wait and a risk that the head explains, then the timeline and the box do not repeat that', () => {
  const { lead, marks, unprotected } = withinLimit(pageOf('cloud-witness', [POWER_LOSS], HOUR));
  expect(lead).toContain('The cluster waited for HVNODE02');
  expect(marks[0].note).toBe('');
  expect(unprotected).toEqual([{ title: 'If HVNODE01 fails, HVCLUSTER01 will stop.', detail: '' }]);
});

it('given a restart whose only target is cut off, then the lead blames that, and not a host that was not emptied', () => {
  const { text } = pageOf(
    'cloud-witness',
    [
      fault(MINUTE, { kind: 'partition', host: 'host:1' }),
      { at: 70 * SECOND, name: 'restartHost', args: { host: 'host:2' } },
      { ...REPAIR, at: 80 * SECOND },
    ],
    HOUR,
  );
  expect(text.lead[0]).toMatch(/^Live migration could not move .* HVNODE01 was already cut off\.$/);
});

it('given an array that fails during an update, then the rest of the update does not make a failover seem quicker', () => {
  const { plan } = diagnosisOf(
    'two-sites',
    [
      {
        at: MINUTE,
        name: 'updateCluster',
        args: { cluster: 'cluster:1', updates: 'next', afterward: 'spread' },
      },
      LATER_ARRAY_LOSS,
    ],
    15 * MINUTE,
  );
  expect(plan.outlook).toMatch(/back within 6 min\..* needs no repair: .* within 15 min/);
});
