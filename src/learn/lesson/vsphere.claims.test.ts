import { expect } from 'vitest';
import { kill } from '../model/lessons/how-to.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import {
  ALL_AVAILABLE,
  DOWN,
  fault,
  LATER,
  NOBODY_NOTICED,
  UP,
  withNode,
  withoutWitness,
  withVm,
} from './testing/moves.ts';

const GB = 1_024;
const PAIRS = [
  ['HVNODE01', 'HVNODE02'],
  ['HVNODE03', 'HVNODE04'],
];
const fourWithoutWitness: Change = (file) => (withNode('HVNODE04')(file), withoutWitness(file));

checkClaims('coming-from-vsphere', [
  shown('About five minutes. One host loses power.'),
  stated(
    'definition',
    'That is a Cluster Shared Volume: the datastore of Hyper-V, which all hosts use at once.',
  ),
  stated(
    'definition',
    'Votes. Dynamic quorum. The wait. Memory. Each machine. That is a setting of each machine.',
  ),
  stated('advice', 'Do not wait for DRS to do that. So give every cluster a witness.'),
  stated(
    'reason',
    'vSphere HA elects a primary host, which uses heartbeats on the datastores to tell a dead host from one that is cut off.',
    'vSphere HA restarts machines once it has declared their host failed.',
    'ESXi can overcommit memory, and admission control can keep a reserve for failover.',
  ),
  stated(
    'pointer',
    "vSAN corresponds to Storage Spaces Direct, which has its own lesson. The search knows the counterparts of vSphere's main words, such as DRS.",
    "Today's vSphere is not simulated here. What this lesson says about it comes from VMware's documentation. The manual links to each source.",
  ),
  here('The machines need 152 GB in all, and a host has 128 GB.', (begin) => {
    const { vms, hosts } = begin().history.scenario;
    expect([vms.reduce((all, { ramMB }) => all + ramMB, 0), hosts[0].ramMB]).toEqual([152 * GB, 128 * GB]);
  }),
  on(
    ['2025'],
    'Windows Server 2025 has load balancing, but by default it only relieves a node that is more than 80 % busy.',
    (begin) => {
      const withFileServer = (size: number) => begin(withVm('VM-FS01', { ramMB: size * GB })).wait(HOUR);
      withFileServer(64).sees({ fact: 'nodeBalanced', count: 0 });
      withFileServer(90).sees({ fact: 'nodeBalanced' });
    },
  ),
  always(
    'A failover cluster counts votes instead, and stops wherever half of them or more are missing at once.',
    (begin) => begin(withoutWitness).act(kill('HVNODE02'), kill('HVNODE03')).wait(LATER).sees(DOWN),
  ),
  always('While all hosts are up, losing the witness stops nothing.', (begin) =>
    begin()
      .act(fault('witnessDiskFail', { cluster: 'HVCLUSTER01' }))
      .wait(LATER)
      .sees(UP, NOBODY_NOTICED),
  ),
  on(
    ['2025'],
    'Since Windows Server 2012 R2, the cluster gives out its votes anew after each change. Of two hosts without a witness, only one has a vote, so only that one can continue alone.',
    (begin) => {
      const stops = ['HVNODE01', 'HVNODE02'].map((host) =>
        begin(withoutWitness)
          .act(kill('HVNODE03'))
          .wait(LATER)
          .act(kill(host))
          .wait(LATER)
          .run.events.some(({ kind }) => kind === 'quorumLost'),
      );
      expect(stops.toSorted((a, b) => Number(a) - Number(b))).toEqual([false, true]);
    },
  ),
  on(
    ['2025'],
    'Since Windows Server 2016, a cluster first waits four minutes, so a short network outage restarts nothing. Meanwhile the machines of the silent host are paused if they are on a shared volume, whereas vSphere leaves them running by default. You can shorten this resiliency period.',
    (begin) => {
      const cut = { fault: 'partition', host: 'HVNODE03' } as const;
      begin()
        .act({ do: 'injectFault', ...cut })
        .wait(MINUTE)
        .sees({ vm: 'VM-APP02', available: false })
        .act({ do: 'healFault', ...cut })
        .wait(LATER)
        .sees(ALL_AVAILABLE, { all: true, lostMemory: 0 });
      begin()
        .act(
          { do: 'configureHeartbeat', cluster: 'HVCLUSTER01', resiliencyPeriodSeconds: 30 },
          kill('HVNODE03'),
        )
        .wait(3 * MINUTE)
        .sees(ALL_AVAILABLE);
    },
  ),
  here(
    'Hyper-V starts a machine only if its startup memory is free, and the cluster keeps no memory in reserve.',
    (begin) =>
      begin(withVm('VM-APP02', { ramMB: 100 * GB }))
        .act({ do: 'turnOffVm', vm: 'VM-APP02' })
        .wait(MINUTE)
        .act({ do: 'startVm', vm: 'VM-APP02' })
        .wait(LATER)
        .sees(ALL_AVAILABLE)
        .act(kill('HVNODE03'))
        .wait(LATER)
        .sees(UP, { vm: 'VM-APP02', available: false }),
  ),
  always('A cluster restarts only the machines that you have made highly available.', (begin) =>
    begin(withVm('VM-WEB02', { highlyAvailable: false }))
      .act(kill('HVNODE03'))
      .wait(LATER)
      .sees({ vm: 'VM-APP02', available: true }, { vm: 'VM-WEB02', available: false }),
  ),
  here(
    [
      'That happens if the two that are left have no majority of the votes. With a witness, they would have three of five.',
      'That needs quorum. Without a witness, it depends on which two nodes fail.',
      'Storage has a vote only if you have made one of its disks the witness.',
    ],
    (begin) => {
      const stopsIn = (change: Change) =>
        PAIRS.filter((pair) => {
          const { run } = begin(change)
            .act(...pair.map(kill))
            .wait(LATER);
          return run.events.some(({ kind }) => kind === 'quorumLost');
        }).length;
      expect([stopsIn(fourWithoutWitness), stopsIn(withNode('HVNODE04'))]).toEqual([1, 0]);
    },
  ),
]);
