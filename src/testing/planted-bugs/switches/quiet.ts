/** Switches that disable the rules of problems in which nothing crashes. */
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import type { Checked } from './checks.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

export const QUIET_SWITCHES: readonly SwitchedOff[] = [
  off('F-70', 'a slow array keeps its speed', 'a-slow-array', ['hardware/links.ts', 'rerateArray'], idle),
  off(
    'F-71',
    'a slow host keeps its speed',
    'a-slow-host',
    ['../domain/load/speed.ts', 'speedOf'],
    always(1),
  ),
  off(
    'F-72',
    'a backup leaves nothing behind',
    'a-backup-leaves-its-checkpoint',
    ['hyperv/checkpoint-actions.ts', 'takeCheckpoint'],
    idle,
  ),
  off(
    'F-73',
    'a host refuses nothing',
    'a-host-refuses-live-migrations',
    ['hardware/network.ts', 'whyConnectionRefused'],
    always(null),
  ),
  off(
    'F-74',
    'a restart decrypts the data',
    'encrypted-data-fails-over',
    ['../domain/machines/encryption.ts', 'isEncrypted'],
    always(false),
  ),
  off(
    'R-1964',
    'a drain gives up at the first refusal',
    'a-drain-tries-another-node',
    ['manage/placement/targets.ts', 'hasRefused'],
    always(false),
  ),
  off(
    'R-1965',
    'a live migration needs no cluster name',
    'live-migration-needs-the-cluster-name',
    ['hyperv/live-needs.ts', 'whyNotAuthenticated'],
    always(null),
  ),
  off(
    'R-1966',
    'files open at once',
    'a-migration-waits-for-a-slow-array',
    ['hyperv/live-needs.ts', 'shellMs'],
    always(1_000),
  ),
  off(
    'BP-23',
    'no validation looks at ISO images',
    'an-image-on-one-host-is-reported',
    ['manage/validation/machines.ts', 'localImages'],
    always({ says: '', findings: [], applies: true }),
  ),
  off(
    'R-1961',
    'a new node brings no disks',
    'a-new-node-brings-the-free-disks',
    ['manage/clusters/free-disks.ts', 'awaitNode'],
    idle,
  ),
];

const COPIES = 'src/testing/copies/clean-copies.test.ts';

const encryptedAfterCheckpoint = (lab: Parameters<Checked['check']>[0]) => {
  const engine = lab.createEngine(productDatacenter('three-nodes'));
  engine.order('createCheckpoint', { vm: 'vm:1', checkpoint: 'Clean', description: '' });
  engine.runUntil(600_000);
  engine.order('injectFault', { fault: { kind: 'dataEncrypted', vm: 'vm:1' } });
  return engine;
};

export const QUIET_CHECKS: readonly Checked[] = [
  {
    ...off(
      'R-1960',
      'no copy is known to be clean',
      COPIES,
      ['manage/copies.ts', 'cleanCopiesOf'],
      always([]),
    ),
    check: (lab) => lab.answer(encryptedAfterCheckpoint(lab), 'recoveryPlan', {}).back,
    sees: ['vm:1'],
  },
  {
    ...off('R-1962', 'no copy is listed', COPIES, ['manage/copies.ts', 'copiesOf'], always([])),
    check: (lab) => {
      const list = lab.answer(encryptedAfterCheckpoint(lab), 'copies', { vm: 'vm:1' });
      return 'copies' in list && list.copies.slice(0, 1).map(({ kind, isClean }) => [kind, isClean]);
    },
    sees: [['checkpoint', true]],
  },
  {
    ...off(
      'R-1963',
      'no action destroys a copy',
      COPIES,
      ['answers/diagnosis/copy-threat.ts', 'threatsOf'],
      always([]),
    ),
    check: (lab) => {
      const args = { vm: 'vm:1', checkpoint: 'Clean' } as const;
      return lab.answer(encryptedAfterCheckpoint(lab), 'copyThreats', { name: 'deleteCheckpoint', args })
        .length;
    },
    sees: 1,
  },
  {
    ...off(
      'R-1967',
      'a pool ignores its servers',
      'a-slow-node-slows-its-pool',
      ['load/capacity.ts', 'arraySpeedHistory'],
      always({ at: () => 100, changes: [] }),
    ),
    check: (lab) => {
      const engine = lab.createEngine(productDatacenter('hyperconverged'));
      const { world } = engine;
      const other = Object.values(world.hosts).find(({ id }) => id !== world.vms['vm:1'].lastHost)!;
      engine.order('injectFault', { fault: { kind: 'hostSlow', host: other.id, percent: 1 } });
      return lab.contentionIn(world).at(0)('vm:1').factor > 2;
    },
    sees: true,
  },
];
