/** A guest cluster does not notice that its application waits for a disk, but its users do. */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { inject } from '../../simulation/engine/testing/run.ts';
import { scenarioIn } from '../random-runs/case-file.ts';
import { untrueIncident } from '../sweep/checks/incident.ts';

const NUMBERS = [1, 2];
const arrayOf = (name: string, luns: string[]) => ({
  name,
  model: 'PowerVault MD3000i',
  disks: 15,
  raid: 'RAID-10',
  writeMBs: 230,
  readMBs: 430,
  iops: 1_700,
  luns: luns.map((lun) => ({ name: lun, sizeMB: 102_400 })),
});
const FILE = {
  format: 'failover-lab/1',
  name: 'Frozen guest cluster',
  hosts: NUMBERS.map((n) => ({ name: `NODE${n}`, ramMB: 32_768 })),
  arrays: [arrayOf('Systems', ['LUN1', 'LUN2']), arrayOf('Data', ['Guest disk'])],
  clusters: [{ name: 'CLUSTER1', os: '2016', quorumModel: 'NCM', nodes: NUMBERS.map((n) => `NODE${n}`) }],
  vms: NUMBERS.map((n) => ({
    name: `VM${n}`,
    guest: 'windows-2016',
    ramMB: 2_048,
    luns: [`LUN${n}`],
    on: `NODE${n}`,
  })),
  guestClusters: [{ name: 'GUESTS', kind: 'file-server', members: ['VM1', 'VM2'], lun: 'Guest disk' }],
  orders: [],
};

const withoutStorage = (n: number): Fault => ({ kind: 'hostStorageLoss', host: `host:${n}` });
const shareOf = (engine: Engine) => answer(engine, 'businessImpact', {}).share;

const FREEZING: [string, Fault[]][] = [
  ['the array of both nodes is down', [{ kind: 'arrayDown', array: 'array:1' }]],
  ['the array of the shared disk is down', [{ kind: 'arrayDown', array: 'array:2' }]],
  ['both hosts lose their storage', NUMBERS.map(withoutStorage)],
  ['the host of the active node loses its storage', [withoutStorage(1)]],
];

it.each(FREEZING)('given that %s, then all work stops at once, and every view agrees', (_, faults) => {
  const engine = createEngine(scenarioIn(FILE));
  for (const fault of faults) inject(engine, fault);
  engine.runUntil(SECOND);
  expect(shareOf(engine)).toBe(1);
  for (let at = SECOND; at < 3 * MINUTE; at += 7 * SECOND) {
    engine.runUntil(at);
    expect(untrueIncident(engine)).toEqual([]);
  }
});

it.each(FREEZING)(
  'given that %s, when that is repaired after 10 s, then users waited for 10 s',
  (_, faults) => {
    const engine = createEngine(scenarioIn(FILE));
    const ids = faults.map((fault) => inject(engine, fault));
    engine.runUntil(10 * SECOND);
    for (const fault of ids) engine.order('healFault', { fault });
    engine.runUntil(MINUTE);
    expect(answer(engine, 'businessImpact', {})).toMatchObject({ share: 0, incident: { ms: 10 * SECOND } });
  },
);

it('given that only the host of the passive node loses its storage, then nobody waits', () => {
  const engine = createEngine(scenarioIn(FILE));
  inject(engine, withoutStorage(2));
  engine.runUntil(SECOND);
  expect(shareOf(engine)).toBe(0);
});
