/** Switches that disable the rules of replication, backup and restore. */
import { withCopy } from '../../../simulation/engine/testing/with-copy.ts';
import type { Checked, Lab } from './checks.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

const BEHIND = 'a-copy-falls-behind';
const FIRST = 'a-first-copy-crosses-the-link';
const LEFT_OUT = 'a-backup-leaves-out-a-pass-through-disk';
const BACKUPS = 'backups-from-the-host';

export const DATA_PROTECTION_SWITCHES: readonly SwitchedOff[] = [
  off('R-1100', 'no LUN is replicated', BEHIND, ['hardware/array-pair.ts', 'replicatedLuns'], always([])),
  off('R-1102', 'the backlog stands still', BEHIND, ['load/past.ts', 'cpuIntervalsOn'], always([])),
  off('R-1104', 'nothing interrupts it', BEHIND, ['hardware/array-pair.ts', 'whyApart'], always(null)),
  off(
    'R-1105',
    'it stays suspended',
    FIRST,
    ['manage/array-replication/update.ts', 'resumeArrayReplication'],
    idle,
  ),
  off(
    'R-1106',
    'its link is unknown',
    FIRST,
    ['hardware/sites.ts', 'linkBetween'],
    always({ id: 'siteLink:1', mbits: 50, km: 0, up: true }),
  ),
  off('R-1120', 'a backup has no size', BACKUPS, ['hyperv/own-luns.ts', 'storedOnMB'], always(0)),
  off('R-1121', 'no guest is saved', BACKUPS, ['manage/machines/stop.ts', 'stopAsRequested'], idle),
  off(
    'R-1622',
    'every guest is saved',
    LEFT_OUT,
    ['../domain/versions/versions.ts', 'can'],
    (real) => (os, asked) => asked !== 'backupByCheckpoint' && real(os, asked),
  ),
  off(
    'R-1623',
    'no disk is left out',
    LEFT_OUT,
    ['../domain/machines/virtual-disks.ts', 'passThroughLuns'],
    always([]),
  ),
  off(
    'R-1122',
    'no node redirects',
    'a-backup-redirects-a-shared-volume',
    ['manage/backup/work.ts', 'markVolumes'],
    idle,
  ),
  off(
    'R-1123',
    'a dead host goes on',
    'a-backup-is-interrupted',
    ['manage/backup/work.ts', 'whyHostFails'],
    always(null),
  ),
  off(
    'R-1124',
    'no work is lost',
    'a-lost-lun-is-restored',
    ['../domain/backup/backup.ts', 'backupLoss'],
    always({ workLostMs: 0 }),
  ),
  off(
    'R-1127',
    'every backup is kept',
    'the-retention-removes-a-backup',
    ['../domain/backup/backup.ts', 'displacedBackups'],
    always([]),
  ),
  off(
    'R-1126',
    'a restore always needs another LUN',
    'a-backup-replaces-the-files',
    ['manage/backup/lost.ts', 'hasLostFiles'],
    always(true),
  ),
];

const REPLICATED = 'src/simulation/engine/manage/array-replication/replication.test.ts';

const replicated = (lab: Lab, kind: 'synchronous' | 'scheduled') => {
  const plain = lab.datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' });
  return lab.createEngine(withCopy(plain, kind, { mbits: 100, km: 2_000 }));
};

export const DATA_PROTECTION_CHECKS: readonly Checked[] = [
  {
    ...off('R-1101', 'no write waits', REPLICATED, ['load/mirror-latency.ts', 'mirrorOf'], always(null)),
    check: (lab) => lab.contentionIn(replicated(lab, 'synchronous').world).at(0)('vm:1').factor > 1.5,
    sees: true,
  },
  {
    ...off('R-1103', 'no snapshot is sent', REPLICATED, ['hardware/array-pair.ts', 'sendsMBs'], always(0)),
    check: (lab) => {
      const engine = replicated(lab, 'scheduled');
      engine.runUntil(90 * 60_000);
      const report = lab.answer(engine, 'replication', { array: 'array:1' });
      return 'workLostMs' in report && report.workLostMs;
    },
    sees: 30 * 60_000,
  },
  {
    ...off(
      'R-1125',
      'backups are not known',
      'src/simulation/engine/manage/backup/backup.test.ts',
      ['answers/diagnosis/own-copies.ts', 'withBackups'],
      () => (_, blocked) => blocked,
    ),
    check: (lab) => {
      const engine = lab.createEngine(
        lab.datacenter({ nodes: 3, vmsPerNode: 1, vm: () => ({ backupAgeHours: 1 }) }),
      );
      engine.order('injectFault', { fault: { kind: 'lunLost', lun: engine.world.vms['vm:1'].luns[0] } });
      engine.runUntil(600_000);
      return lab.answer(engine, 'diagnosis', {}).diagnosis.machines[0].backups?.vms;
    },
    sees: ['vm:1'],
  },
];
