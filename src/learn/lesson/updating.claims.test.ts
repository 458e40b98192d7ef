import { expect } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import type { Learner } from './testing/learner.ts';
import { timesOf } from './testing/logs.ts';

const drain = (host: string) => ({ do: 'evacuateNode', host }) as const;
const restart = (host: string) => ({ do: 'restartHost', host }) as const;
const resume = (failback: boolean) => ({ do: 'resumeNode', host: 'HVNODE02', failback }) as const;
const UPDATE = { do: 'updateCluster', cluster: 'HVCLUSTER01', updates: 'next', afterward: 'spread' } as const;

const drained = (learner: Learner) => learner.act(drain('HVNODE02')).wait(10 * MINUTE);

const kindsOf = ({ run }: Learner, kinds: string[]) =>
  run.events.map(({ kind }) => kind).filter((kind) => kinds.includes(kind));

checkClaims('drain-and-update', [
  shown('About a second.'),
  stated('definition', 'A role is something that the cluster keeps running, such as a virtual machine.'),
  on(
    ['2012R2', '2025'],
    [
      'Since Windows Server 2012, a drain pauses a node and moves its roles away.',
      'The cluster remembers what it moved, so failback can return it.',
      'Without failback, they do not move. With it, they move by live migration.',
    ],
    (begin) =>
      drained(begin())
        .sees({ host: 'HVNODE02', node: 'Paused', machines: 0 })
        .act(resume(true))
        .wait(5 * MINUTE)
        .sees({ host: 'HVNODE02', node: 'Up', machines: 2 }, { fact: 'liveMigrationCompleted', count: 4 }),
  ),
  on(
    ['2025'],
    'It can take over machines again, but none moves now. Resuming ends the pause, with or without failback.',
    (begin) =>
      drained(begin())
        .act(resume(false))
        .wait(5 * MINUTE)
        .sees({ host: 'HVNODE02', node: 'Up', machines: 0 })
        .act({ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE01' })
        .wait(10 * MINUTE)
        .sees({ host: 'HVNODE02', machines: 4 }),
  ),
  always(
    'A paused node stays paused after a restart. Resume it before you drain the next one, or the machines may have nowhere to go.',
    (begin) => {
      const learner = drained(begin()).act(restart('HVNODE02')).wait(HOUR);
      learner.sees({ host: 'HVNODE02', node: 'Paused', restarted: 1 });
      expect(() => learner.act(drain('HVNODE01')).wait(HOUR).sees({ host: 'HVNODE01', machines: 0 })).toThrow(
        /refused|machines/,
      );
    },
  ),
  on(
    ['2012R2', '2025'],
    'Cluster-Aware Updating, also since 2012, takes these steps for one node at a time: drain, install, restart, resume, fail back.',
    (begin) => {
      const turn = ['nodePaused', 'updatesInstalling', 'nodeJoined', 'nodeResumed', 'nodeFailsBack'];
      expect(kindsOf(begin().act(UPDATE).wait(HOUR), turn)).toEqual([...turn, ...turn]);
    },
  ),
  on(
    ['2025'],
    'The other nodes need enough free memory for the machines of that node. If a drain fails, the run stops.',
    (begin) => {
      const learner = begin(({ hosts }) => hosts.forEach((host) => (host.ramMB = 49_152)));
      expect(() => learner.act(UPDATE).wait(HOUR).sees({ fact: 'updateStopped', count: 0 })).toThrow(
        /refused|updateStopped/,
      );
      learner.sees({ fact: 'updatesInstalled', count: 0 });
    },
  ),
]);

type Pool = { repairMBs?: number; volumes: { resiliency: string }[] };

/** Repairs are so slow that they outlast a restart. */
const slowly: Change = ({ pools }) => ((pools as Pool[])[0].repairMBs = 20);

const withTwoNodes: Change = (file) => {
  slowly(file);
  file.hosts.pop();
  file.clusters![0].nodes.pop();
  file.vms!.splice(4);
  (file.pools as Pool[])[0].volumes[0].resiliency = 'twoWayMirror';
};

const hastily = (learner: Learner, ...hosts: string[]) =>
  hosts.reduce((one, host, turn) => one.wait(turn === 0 ? 0 : 7 * MINUTE).act(restart(host)), learner);

checkClaims('storage-spaces-direct', [
  shown(
    'When the volumes are healthy again.',
    'That time is an estimate, and real ones vary widely.',
    'You update and restart one node.',
    'Volume1 is degraded: it works, but only two copies get new writes.',
  ),
  stated('definition', 'Its volume is a three-way mirror: every write goes to three nodes.'),
  on(
    ['2025'],
    'Storage Spaces Direct, since Windows Server 2016, makes every node a part of the storage. A node that was away has a stale copy until a storage job has brought it up to date. The longer it was away, the longer that takes.',
    (begin) => {
      const repairAfter = (awayMs: number) => {
        const learner = begin().act(drain('HVNODE02')).wait(awayMs).act(resume(true)).wait(HOUR);
        return timesOf(learner, 305)[0] - awayMs;
      };
      expect(repairAfter(5 * MINUTE)).toBeGreaterThan(MINUTE);
      expect(repairAfter(20 * MINUTE)).toBeGreaterThan(3 * repairAfter(5 * MINUTE));
    },
  ),
  on(
    ['2025'],
    'In 2025, a drain is refused while a volume is degraded, and Cluster-Aware Updating waits.',
    (begin) => {
      const stale = drained(begin())
        .act(resume(true))
        .wait(30 * SECOND);
      expect(() => stale.act(drain('HVNODE03'))).toThrow('refused');
      const turn = ['nodePaused', 'poolVolumeHealthy'];
      expect(
        kindsOf(
          begin()
            .act(UPDATE)
            .wait(3 * HOUR),
          turn,
        ),
      ).toEqual([...turn, ...turn, ...turn]);
    },
  ),
  on(
    ['2025'],
    'But nothing refuses a restart. If the last current copy leaves, the volume goes offline, and all its machines stop.',
    (begin) =>
      hastily(begin(slowly), 'HVNODE01', 'HVNODE02', 'HVNODE03')
        .sees({ fact: 'poolVolumeDetached', count: 0 })
        .wait(3 * MINUTE)
        .sees({ fact: 'poolVolumeDetached' }, { all: true, unavailable: 6 }),
  ),
  here(
    'So before each node, check that Get-VirtualDisk shows every volume as Healthy, and that Get-StorageJob shows no job at work.',
    async (begin) => {
      const learner = drained(begin()).act(resume(true)).wait(SECOND);
      const state = '(Get-VirtualDisk).HealthStatus; @(Get-StorageJob).Count';
      expect(await learner.type(state)).toMatch(/^Warning\s+1\s*$/);
      expect(await learner.wait(HOUR).type(state)).toMatch(/^Healthy\s+0\s*$/);
    },
  ),
  on(
    ['2025'],
    [
      'The only current copy has left. No data is lost, but all machines stop.',
      'A stale copy lacks writes, so it is not used.',
      'Windows refuses a drain, but not a restart.',
    ],
    (begin) => {
      const learner = hastily(begin(withTwoNodes), 'HVNODE01').wait(7 * MINUTE);
      expect(() => learner.act(drain('HVNODE02'))).toThrow('refused');
      learner
        .act(restart('HVNODE02'))
        .wait(3 * MINUTE)
        .sees({ all: true, unavailable: 4 })
        // The volume has failed after a minute, and is tried again 15 min later (R-1660).
        .wait(12 * MINUTE)
        .sees({ host: 'HVNODE02', node: 'Up' }, { all: true, unavailable: 4 })
        .wait(3 * MINUTE)
        .sees({ all: true, unavailable: 0 }, { fact: 'poolVolumeLost', count: 0 });
    },
  ),
]);
