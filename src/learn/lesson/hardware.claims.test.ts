import { expect } from 'vitest';
import { kill } from '../model/lessons/how-to.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { always, checkClaims, here, on, stated } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import { ALL_AVAILABLE, DOWN, fault, LATER, NOBODY_NOTICED, UP, withNode } from './testing/moves.ts';

const GB = 1_024;

/** Puts the virtual machines of HVNODE02 on one ordinary LUN. */
const onOneLun: Change = ({ arrays, vms }) => {
  arrays![0].luns.push({ name: 'Both', sizeMB: 1_024 * GB });
  for (const vm of vms!) if (vm.on === 'HVNODE02') vm.luns = ['Both'];
};
const migrate = { do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE03' } as const;
const crash = fault('vmWorkerCrash', { vm: 'VM-SQL01' });

checkClaims('one-disk-one-owner', [
  here('Nothing. Both nodes use the volume at the same time.', (begin) => {
    const learner = begin().act(migrate).wait(LATER);
    expect(new Set(learner.history.scenario.vms.flatMap(({ luns }) => luns))).toEqual(new Set(['Volume1']));
    learner.sees(ALL_AVAILABLE, { vm: 'VM-WEB01', on: 'HVNODE02', downtime: '<=0s' });
  }),
  stated(
    'definition',
    'What the array presents as one disk is a LUN. What the cluster does about a failure is a policy.',
    'Preferred owners are the nodes that are tried first, and possible owners the only ones that are allowed.',
  ),
  always(
    [
      'Each LUN of a cluster has one owner, the node that holds its reservation. On an ordinary LUN, only the owner can run machines, so those that share one move together.',
      'One LUN, one owner: both machines follow it. Its disk would be on the other node. The migration is allowed, and moves both.',
    ],
    (begin) => {
      const learner = begin(onOneLun)
        .act(migrate)
        .wait(LATER)
        .sees({ vm: 'VM-WEB01', on: 'HVNODE03', outage: '>=1s' });
      expect(Object.values(learner.run.engine.world.luns).at(-1)).toMatchObject({
        name: 'Both',
        reservedBy: 'host:3',
      });
    },
  ),
  on(
    ['2008R2', '2025'],
    'Since Windows Server 2008 R2, a LUN can be a Cluster Shared Volume, which all nodes use at once. It still has one owner, the coordinator. If that node fails, another one takes its place.',
    async (begin) => {
      const learner = begin().sees(ALL_AVAILABLE);
      const owner = '(Get-ClusterSharedVolume -Cluster HVCLUSTER01).OwnerNode.Name';
      expect(await learner.type(owner)).toBe('HVNODE01\n');
      learner.act(kill('HVNODE01')).wait(LATER).sees(ALL_AVAILABLE, { vm: 'VM-SQL01', lostMemory: 0 });
      expect(await learner.type(owner)).toMatch(/^HVNODE0[23]\n$/);
    },
  ),
  always(
    'By default, a machine that fails is restarted once where it is. If it fails again within 15 minutes, it moves.',
    (begin) => {
      for (const [minutes, host] of [
        [14, 'HVNODE03'],
        [16, 'HVNODE02'],
      ] as const)
        begin()
          .act(crash)
          .wait(minutes * MINUTE)
          .sees({ vm: 'VM-SQL01', available: true, on: 'HVNODE02' })
          .act(crash)
          .wait(LATER)
          .sees({ vm: 'VM-SQL01', on: host });
    },
  ),
]);

const switchFails = (network: string) => fault('networkDown', { network });
const lastPath = fault('hostStorageLoss', { host: 'HVNODE02' });

checkClaims('two-of-everything', [
  always(
    'If one of the two controllers of an array fails, disks pause until the other has taken over.',
    (begin) =>
      begin()
        .act(fault('controllerFailover', { array: 'FLASH01', controller: 'A' }))
        .wait(LATER)
        .sees(ALL_AVAILABLE, { fact: 'controllerFailedOver' }, { all: true, lostMemory: 0 }),
  ),
  always('The nodes of a cluster send each other a heartbeat every second.', (begin) =>
    expect(begin().history.scenario.clusters[0].heartbeat.delayMs).toBe(SECOND),
  ),
  always(
    [
      'Nothing, if the nodes can reach each other in another way. Either switch may fail.',
      'The network Heartbeat is down, but the heartbeats still arrive over the LAN.',
      'But they must be missing on every network that the cluster may use, so give it at least two.',
    ],
    (begin) => {
      for (const network of ['Heartbeat', 'LAN'])
        begin()
          .act(switchFails(network))
          .wait(LATER)
          .sees(UP, NOBODY_NOTICED, { fact: 'nodeRemoved', count: 0 });
    },
  ),
  always(
    'A node counts as lost after 20 missed heartbeats in a row, or 5 in Windows Server 2008.',
    (begin, os) =>
      begin()
        .act(kill('HVNODE02'))
        .wait((os === '2008' ? 4 : 19) * SECOND)
        .sees({ fact: 'peerDown', count: 0 })
        .wait(2 * SECOND)
        .sees({ fact: 'peerDown' }),
  ),
  always(
    [
      'Storage has its own networks or cables, and Multipath I/O switches from a broken path to a good one.',
      'The danger begins afterward: users notice nothing, and the reserve is gone. No virtual machine was restarted. Either path may fail.',
    ],
    (begin) => {
      for (const loss of [
        fault('storagePathLoss', { host: 'HVNODE02', path: 'active' }),
        ...['A', 'B'].map((controller) => fault('controllerFailover', { array: 'FLASH01', controller })),
      ])
        begin().act(loss).wait(LATER).sees(ALL_AVAILABLE, { all: true, lostMemory: 0 });
    },
  ),
  on(
    ['2008R2', '2025'],
    'If a host loses its last storage path, it reaches a shared volume through another node, over the cluster network.',
    (begin) =>
      begin()
        .act(lastPath)
        .wait(LATER)
        .sees({ vm: 'VM-SQL01', available: true, on: 'HVNODE02', lostMemory: 0 }),
  ),
  always(
    'A machine on an ordinary LUN, as all are in Windows Server 2008, restarts on another node.',
    (begin) =>
      begin(onOneLun)
        .act(lastPath)
        .wait(LATER)
        .sees({ vm: 'VM-SQL01', available: true, lostMemory: 1 }, { host: 'HVNODE02', machines: 0 }),
  ),
  stated('advice', 'So repair the first failure, even though nothing is down.'),
  always('When the switch fails, every node loses both networks, and the whole cluster stops.', (begin) =>
    begin()
      .act(switchFails('Heartbeat'), switchFails('LAN'))
      .wait(LATER)
      .sees(DOWN, { all: true, unavailable: 3 }),
  ),
]);

/** The cluster of the last question: 40 machines of 8 GB on four hosts of 128 GB. */
const evenlyFilled: Change = (file) => {
  withNode('HVNODE04')(file);
  const names = Array.from({ length: 40 }, (_, n) => `VM-${n}`);
  file.arrays![0].luns.push(...names.map((name) => ({ name: `LUN-${name}`, sizeMB: 100 * GB })));
  const defaults = { guest: 'windows-2008-core', ramMB: 8 * GB, vcpus: 1, diskMB: 20 * GB };
  file.vms = names.map((name, n) => ({
    ...defaults,
    name,
    luns: [`LUN-${name}`],
    on: `HVNODE0${(n % 4) + 1}`,
  }));
};

checkClaims('how-many-nodes-may-fail', [
  here(
    'Three hosts with 128 GB each run eight virtual machines. Every host has more than 50 GB to spare. VM-SQL01 on HVNODE03 needs 64 GB, and no other node has that much free.',
    async (begin) => {
      const { hosts, vms } = begin().history.scenario;
      expect([hosts.map(({ ramMB }) => ramMB / GB), vms.length]).toEqual([[128, 128, 128], 8]);
      expect(vms.find(({ name }) => name === 'VM-SQL01')!.ramMB).toBe(64 * GB);
      for (const { name, ramMB } of hosts) {
        const spareMB = vms.reduce((left, vm) => left - (vm.on === name ? vm.ramMB : 0), ramMB);
        expect(spareMB).toSatisfy((amount: number) => amount > 52 * GB && amount < 64 * GB);
      }
      expect(await begin().type('Test-Cluster')).toMatch(
        /Room for the loss of a node \(only in Failover Lab\): If HVNODE03 is lost/,
      );
    },
  ),
  stated('pointer', 'Find the warning Room for the loss of a node.'),
  always(
    [
      'That depends on the largest virtual machine. Is there enough memory, on single nodes and not just in total?',
      'A machine that fits nowhere stays down. Make room on one node, by moving or stopping other machines, and then start it.',
    ],
    (begin) =>
      begin()
        .act(kill('HVNODE03'))
        .wait(HOUR / 2)
        .sees(UP, { vm: 'VM-SQL01', available: false }, { all: true, unavailable: 1 })
        .act({ do: 'turnOffVm', vm: 'VM-EX01' }, { do: 'turnOffVm', vm: 'VM-SP01' })
        .wait(MINUTE)
        .act({ do: 'onlineGroup', group: 'VM-SQL01' })
        .wait(LATER)
        .sees({ vm: 'VM-SQL01', available: true }),
  ),
  always(
    [
      'Two questions decide how many nodes may fail, and the smaller answer counts. Are there enough votes?',
      'Three hosts have room for 360 GB, but two for only 240 GB. Three hosts have room for 360 GB.',
      'Two nodes and the witness have enough votes. But two hosts have room for only 240 GB.',
    ],
    (begin) =>
      begin(evenlyFilled)
        .act(kill('HVNODE04'))
        .wait(LATER)
        .sees(ALL_AVAILABLE)
        .act(kill('HVNODE03'))
        .wait(LATER)
        .sees(UP, { all: true, unavailable: 10 }),
  ),
  stated(
    'advice',
    'Before you buy, make sure of these as well:',
    'The hosts have the same processors and updates. The storage supports persistent reservations.',
    'There are two storage paths, two switches and two power circuits. The cluster has a witness.',
    'A domain controller and a DNS server run outside the cluster. You have measured what your servers really use.',
  ),
]);
