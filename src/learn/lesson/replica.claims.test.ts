import { expect } from 'vitest';
import { kill } from '../model/lessons/how-to.ts';
import { DAY, HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { checkClaims, here, stated } from './testing/claims.ts';
import { fault, LATER } from './testing/moves.ts';

const vm = 'VM-SQL01';
const POWER_CUT = fault('siteLoss', { site: 'Site A' });
const UNPLANNED = { do: 'failOverVm', vm, point: 0, start: true } as const;
const PLANNED = { do: 'plannedFailover', vm, shutDown: true, reverse: true, start: true } as const;

checkClaims('hyper-v-replica', [
  here('They stay down until someone fails them over. Site A loses power for days.', (begin) =>
    begin().act(POWER_CUT).wait(DAY).sees({ all: true, unavailable: 3 }, { host: 'HV-B1', machines: 0 }),
  ),
  stated(
    'reason',
    'Site B cannot tell a dead site from a cut line, so a person has to decide.',
    'Microsoft documents this for Windows Server 2012 R2, and this lab assumes it for later versions.',
  ),
  stated('advice', 'So monitor the health of every replica.'),
  here('A test failover disturbs nobody, so try one regularly.', (begin) =>
    begin().solve().wait(HOUR).sees({ vm, downtime: '<=0s', replicaHealth: 'Normal', workAtRisk: '<=6m' }),
  ),
  here(
    [
      'A planned failover needs both sites, and sends the last changes first.',
      'Only a planned failover loses nothing, and it needs the primary.',
    ],
    (begin) => {
      begin()
        .wait(4 * MINUTE)
        .act(PLANNED)
        .wait(LATER)
        .sees({ vm, on: 'HV-B1', workLost: '<=0s' });
      expect(() => begin().act(POWER_CUT).wait(MINUTE).act(PLANNED)).toThrow('refused');
    },
  ),
  here('An unplanned failover needs only the replica, and loses all work since the last copy.', (begin) =>
    begin()
      .wait(8 * MINUTE)
      .act(POWER_CUT)
      .wait(MINUTE)
      .act(UNPLANNED)
      .wait(LATER)
      .sees({ vm, available: true, workLost: '3m' }),
  ),
  here(
    [
      'The primary is not told of an unplanned failover, and starts again when its site returns.',
      'Turn it off, mark it as the replica, and reverse replication. A planned failover then takes the machine home.',
    ],
    (begin) =>
      begin()
        .act(POWER_CUT)
        .wait(MINUTE)
        .act(UNPLANNED)
        .wait(LATER)
        .act({ do: 'healEverything' })
        .wait(2 * LATER)
        .sees({ fact: 'formerPrimaryRuns', count: 1 })
        .act({ do: 'turnOffReplica', vm }, { do: 'markAsReplica', vm })
        .act({ do: 'reverseVmReplication', vm, start: true })
        .wait(HOUR)
        .act(PLANNED)
        .wait(LATER)
        .sees({ vm, available: true, workLost: '<=0s' }, { host: 'HV-B1', machines: 0 }),
  ),
  here(
    [
      'One interval is the most that you lose only while replication is healthy.',
      'After a host crashes under a machine, nothing is sent until a resynchronization, which by default waits until 18:30.',
      'Since the crash, the replica has been waiting for its resynchronization.',
      'That needs a healthy replication, and this one has been Critical since the crash.',
    ],
    (begin) => {
      const atFive = () =>
        begin()
          .act(kill('HV-A1'))
          .wait(7 * HOUR);
      atFive()
        .sees({ vm, available: true, replicaHealth: 'Critical' }, { vm: 'VM-FS01', workAtRisk: '<=5m' })
        .wait(89 * MINUTE)
        .sees({ vm, replication: 'WaitingForStartResynchronize' })
        .wait(2 * MINUTE)
        .sees({ vm, replication: 'Resynchronizing' });
      atFive().act(POWER_CUT).wait(MINUTE).act(UNPLANNED).sees({ vm, workLost: '7h' });
    },
  ),
]);
