/** A report names the events without which its outage would have been different, and no others. */
import { expect, it } from 'vitest';
import { ARRAY_LOSS, fault, guestNetworkOf, pageOf, POWER_LOSS, REPAIR } from './testing/pages.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { HostId, FaultId } from '../../domain/ids.ts';
import { MINUTE, HOUR } from '../../domain/units.ts';

const shutDown = (at: number): JournalEntry => ({ at, name: 'shutDownHost', args: { host: 'host:2' } });
const powerLoss = (at: number, host: HostId) => fault(at, { kind: 'nodePowerLoss', host });
const pathsLoss = (at: number, host: HostId) => fault(at, { kind: 'hostStorageLoss', host });

it.each<[string, string, JournalEntry[], RegExp]>([
  [
    'a lost path to an array that is off',
    'three-nodes',
    [ARRAY_LOSS, fault(70_000, { kind: 'storagePathLoss', host: 'host:2', path: 'active' })],
    /after the storage system FLASH01 went down\.$/,
  ],
  [
    'a crash on a frozen machine',
    'r2-shared-volumes',
    [ARRAY_LOSS, fault(70_000, { kind: 'appCrash', vm: 'vm:1' })],
    /after the storage system CX4-120 went down\.$/,
  ],
  [
    'lost paths of a host that is off',
    'cloud-witness',
    [shutDown(MINUTE), pathsLoss(10 * MINUTE, 'host:2'), powerLoss(20 * MINUTE, 'host:1')],
    /HVNODE01 lost power while HVNODE02 was shut down\.$/,
  ],
  [
    'the shutdown of the only way to storage',
    'cloud-witness',
    [pathsLoss(MINUTE, 'host:1'), shutDown(20 * MINUTE)],
    /while HVNODE01 had no storage path/,
  ],
  [
    'lost paths just before the array',
    'r2-shared-volumes',
    [pathsLoss(50_000, 'host:1'), ARRAY_LOSS],
    /after the storage system CX4-120 went down\.$/,
  ],
  [
    'machines that only paused on the surviving host',
    'cloud-witness',
    [pathsLoss(MINUTE, 'host:1'), powerLoss(18 * MINUTE, 'host:2'), REPAIR],
    /while HVNODE01 had no storage path/,
  ],
  [
    'a crash of the node that kept quorum',
    'two-node',
    [
      fault(MINUTE, { kind: 'partition', host: 'host:2' }),
      fault(29 * MINUTE, { kind: 'blueScreen', host: 'host:1' }),
    ],
    /while NODE2 was already cut off/,
  ],
])('given %s, then the headline has the causes that mattered', (_, sample, actions, headline) => {
  expect(pageOf(sample, actions, 30 * MINUTE).text.headline).toMatch(headline);
});

it('given a shutdown that moves unreachable machines, then their return is not automatic', () => {
  const adapter = fault(MINUTE, {
    kind: 'nicFailure',
    host: 'host:2',
    network: guestNetworkOf('two-node'),
    adapter: 'all',
  });
  const { text } = pageOf('two-node', [adapter, shutDown(20 * MINUTE)], 30 * MINUTE);
  expect(text.lead).toEqual([
    'The outage ended because the shutdown of NODE2 moved the machines off that host.',
  ]);
});

it('given a repair during a failover that does not need it, then the return is automatic', () => {
  const { text } = pageOf('two-node', [POWER_LOSS, { ...REPAIR, at: 70_000 }], 30 * MINUTE);
  expect(text.lead[0]).toBe('The machines failed over and came back automatically.');
});

it('given two repairs of which either is enough, then the return is not automatic', () => {
  const heal = (id: FaultId): JournalEntry => ({ at: 20 * MINUTE, name: 'healFault', args: { fault: id } });
  const { report, text } = pageOf(
    'three-nodes',
    [POWER_LOSS, powerLoss(MINUTE, 'host:3'), heal('fault:1'), heal('fault:2')],
    HOUR,
  );
  expect(text.lead.join(' ')).toMatch(/^(?!.*automatically).*Power was restored to HVNODE02/);
  expect(report.chronicle.marks.map((mark) => mark.text)).toContain(
    'Power was restored to HVNODE02 and HVNODE03',
  );
});

it('given a reset shortly before the cluster would restart a hung guest, then the return is not automatic', () => {
  const hang = fault(MINUTE, { kind: 'guestHang', vm: 'vm:1' });
  const { text } = pageOf(
    'replica',
    [hang, { at: 70_000, name: 'resetVm', args: { vm: 'vm:1' } }],
    10 * MINUTE,
  );
  expect(text.lead.join(' ')).toMatch(/^(?!.*automatically).* was reset after 10 s/);
});
