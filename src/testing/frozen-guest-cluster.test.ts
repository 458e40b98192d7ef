/** A guest cluster does not notice that the I/O of all its nodes is paused, but its users do. */
import { expect, it } from 'vitest';
import type { Fault } from '../domain/faults.ts';
import { MINUTE, SECOND } from '../domain/units.ts';
import { answer } from '../engine/answers/queries.ts';
import { createEngine } from '../engine/engine.ts';
import { inject } from '../engine/testing/run.ts';
import { scenarioIn } from './case-file.ts';
import { untrueIncident } from './sweep/checks/incident.ts';

const NUMBERS = [1, 2];
const FILE = {
  format: 'failover-lab/1',
  name: 'Frozen guest cluster',
  hosts: NUMBERS.map((n) => ({ name: `NODE${n}`, ramMB: 32_768 })),
  arrays: [
    {
      name: 'SAN',
      model: 'PowerVault MD3000i',
      disks: 15,
      raid: 'RAID-10',
      writeMBs: 230,
      readMBs: 430,
      iops: 1_700,
      luns: ['LUN1', 'LUN2', 'Guest disk'].map((name) => ({ name, sizeMB: 102_400 })),
    },
  ],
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

it.each<[string, Fault[]]>([
  ['the array is down', [{ kind: 'arrayDown', array: 'array:1' }]],
  ['both hosts lose their storage', NUMBERS.map((n) => ({ kind: 'hostStorageLoss', host: `host:${n}` }))],
])('given that %s, then all work stops at once, and every view agrees', (_, faults) => {
  const engine = createEngine(scenarioIn(FILE));
  for (const fault of faults) inject(engine, fault);
  engine.runUntil(SECOND);
  expect(answer(engine, 'businessImpact', {}).share).toBe(1);
  for (let at = SECOND; at < 3 * MINUTE; at += 7 * SECOND) {
    engine.runUntil(at);
    expect(untrueIncident(engine)).toEqual([]);
  }
});
