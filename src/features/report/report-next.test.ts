/** The row Next, and the facts that an administrator needs in order to follow it. */
import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { ARRAY_LOSS, fault, guestNetworkOf, pageOf, POWER_LOSS, REPAIR, SITE_LOSS } from './testing/pages.ts';

const adapterLoss = (sample: string) =>
  fault(3 * MINUTE, { kind: 'nicFailure', host: 'host:1', adapter: 'all', network: guestNetworkOf(sample) });

it('given a saved machine on a host without a link, then it is moved instead of waiting for the adapter', () => {
  const { text } = pageOf(
    'cloud-witness',
    [{ at: MINUTE, name: 'saveVm', args: { vm: 'vm:1' } }, adapterLoss('cloud-witness')],
    HOUR,
  );
  expect(text.toDo).toMatch(/downtime, move VM-DC01 to HVNODE02 and start it\./);
});

it('given machines without a link, then a move is offered only while another node can take them', () => {
  const loss = adapterLoss('two-node');
  expect(pageOf('two-node', [loss], HOUR).text.toDo).toContain('Or move them to NODE2');
  expect(pageOf('two-node', [POWER_LOSS, loss], HOUR).text.toDo).not.toContain('move');
});

it('given a host in maintenance mode that was paused as well, then it is resumed before its machines start', () => {
  const { text } = pageOf(
    'two-node',
    [
      { at: MINUTE, name: 'startMaintenanceMode', args: { host: 'host:1', machines: 'save' } },
      { at: 10 * MINUTE, name: 'pauseNode', args: { host: 'host:1' } },
    ],
    HOUR,
  );
  expect(text.toDo).toMatch(/stop maintenance mode on NODE1, then resume NODE1, then start [^.]*\.$/);
});

it('given a lost host and then a lost array, then the array comes first, because frozen machines cannot wait', () => {
  const { text } = pageOf(
    'vmware-beside-hyper-v',
    [fault(SECOND, { kind: 'nodePowerLoss', host: 'host:5' }), ARRAY_LOSS],
    70 * SECOND,
  );
  expect(text.toDo).toMatch(/turn on MD3000i.*restore power to ESX03/);
});

it('given frozen machines, then their services are named, and no lane calls one degraded', () => {
  const { text, report } = pageOf('two-node', [POWER_LOSS, { ...ARRAY_LOSS, at: HOUR }], HOUR + 10 * SECOND);
  expect(report.frozenServices.toSorted()).toEqual(['Files', 'Order database', 'Shop pictures']);
  expect(text.now.join(' ')).toMatch(/^3 services .* are waiting for the frozen machines/);
  expect(report.chronicle.lanes.find(({ name }) => name === 'Order database')!.result).toBe('Frozen');
});

it('given a site that is lost while the other one boots, then that one is still drawn as broken', () => {
  const { text, report } = pageOf(
    'two-sites',
    [fault(MINUTE, { kind: 'siteLoss', site: 'site:2' }), REPAIR, { ...SITE_LOSS, at: 21 * MINUTE }],
    HOUR,
  );
  expect(text.headline).toMatch(/Site A was lost/);
  expect(report.chronicle.lanes.find(({ name }) => name === 'Site B')!.bars[0].to).toBeGreaterThan(
    21 * MINUTE,
  );
});

it('given a node that restarts without a domain controller, then the event says that it could not rejoin', () => {
  const { report } = pageOf(
    'r2-shared-volumes',
    [
      { at: MINUTE, name: 'restartHost', args: { host: 'host:2' } },
      fault(2 * MINUTE, { kind: 'dcDown', server: 'server:1' }),
      REPAIR,
    ],
    HOUR,
  );
  expect(report.moments.find(({ isFault }) => isFault)!.note).toContain('R2NODE02 could not rejoin');
});

it('given a fault during planned work, then the stops that ended as planned are not counted with it', () => {
  const { text } = pageOf(
    'reference',
    [
      { at: MINUTE, name: 'evictNode', args: { host: 'host:4' } },
      fault(105 * SECOND, { kind: 'nodePowerLoss', host: 'host:4' }),
    ],
    HOUR,
  );
  expect(text.headline).toMatch(/^VM-SP01 was down/);
  expect(text.others[0]).toMatch(/^3 machines had .* planned downtime/);
});

it('given a restart of the last node during an outage, then its machines are counted with that outage', () => {
  const { text } = pageOf(
    'cloud-witness',
    [POWER_LOSS, { at: 260 * SECOND, name: 'restartHost', args: { host: 'host:1' } }],
    HOUR,
  );
  expect(text.headline).toMatch(/^All 8 machines were down/);
});

it('given a cluster that an eviction is about to stop, then the steps that prevent it come first', () => {
  const { text } = pageOf(
    'reference',
    [
      fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:3' }),
      fault(21 * MINUTE, { kind: 'witnessDiskFail', cluster: 'cluster:1' }),
      { at: 28 * MINUTE, name: 'evictNode', args: { host: 'host:1' } },
    ],
    28.75 * MINUTE,
  );
  expect(text.toDo).toMatch(
    /^To keep 12 more machines from going down, [^.]* bring the witness of HVCLUSTER01 online\./,
  );
});

it('given a lost site that is still down, when the machines return with a node, then no boot is claimed', () => {
  const { report } = pageOf(
    'two-sites',
    [
      fault(MINUTE, { kind: 'partition', host: 'host:1' }),
      fault(8 * MINUTE, { kind: 'siteLoss', site: 'site:2' }),
      { at: 15 * MINUTE, name: 'healFault', args: { fault: 'fault:1' } },
    ],
    HOUR,
  );
  expect(report.down).toBe(0);
  expect(report.moments.map(({ note }) => note).join()).not.toContain('power was back');
});

it('given a machine of no cluster that is back, then its risk remains on the page', () => {
  const { report } = pageOf(
    'vmware-beside-hyper-v',
    [fault(MINUTE, { kind: 'nodePowerLoss', host: 'host:5' }), REPAIR],
    HOUR,
  );
  expect(report.unprotected[0].title).toBe('ESX-MAIL is not highly available.');
});
