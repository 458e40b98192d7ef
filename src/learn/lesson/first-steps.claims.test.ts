import { MINUTE } from '../../simulation/domain/units.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Learner } from './testing/learner.ts';

const without = (host: string, learner: Learner) =>
  learner.act({ do: 'shutDownHost', host }).wait(20 * MINUTE);

checkClaims('what-a-cluster-is', [
  shown('They move to HVNODE01, and keep running.', 'It runs no machines yet.'),
  stated(
    'definition',
    'A host is a server that runs virtual machines. A host that belongs to a cluster is a node.',
    'A failover cluster is a group of hosts that stand in for each other.',
    'The storage holds only their disks. Processors and memory are in the hosts.',
  ),
  always(
    'Each virtual machine runs on one node at a time. Its disks are on storage that all nodes can reach, so another node can run it, too.',
    (begin) =>
      without(
        'HVNODE02',
        begin().sees({ host: 'HVNODE01', machines: 2 }, { host: 'HVNODE02', machines: 2 }),
      ).sees({ host: 'HVNODE01', machines: 4 }, { all: true, unavailable: 0 }),
  ),
  always('A host that you shut down hands its machines over first.', (begin) =>
    without('HVNODE02', begin()).sees({ host: 'HVNODE01', machines: 4 }, { all: true, lostMemory: 0 }),
  ),
  always(
    'A host that dies cannot: its machines lose their memory, and boot again on another node.',
    (begin) =>
      begin()
        .act({ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE02' })
        .wait(20 * MINUTE)
        .sees({ host: 'HVNODE01', machines: 4 }, { all: true, lostMemory: 2, unavailable: 0 }),
  ),
  always(
    'The nodes keep asking each other whether they are alive. To decide who may continue, they count votes. A cluster runs only while it has more than half of them, which is called quorum.',
    (begin) => {
      const kill = { do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE02' } as const;
      begin()
        .act(kill)
        .wait(MINUTE)
        .sees({ fact: 'nodeRemoved' }, { cluster: 'HVCLUSTER01', up: true, votes: 2 });
      begin()
        .act(kill, { do: 'injectFault', fault: 'witnessDiskFail', cluster: 'HVCLUSTER01' })
        .wait(3 * MINUTE)
        .sees({ cluster: 'HVCLUSTER01', up: false });
    },
  ),
  always(
    'A machine does not return just because its node is back, unless you have set up failback for it.',
    (begin) => {
      const afterReturn = (learner: Learner) =>
        without('HVNODE02', learner)
          .act({ do: 'startHost', host: 'HVNODE02' })
          .wait(90 * MINUTE);
      afterReturn(begin()).sees({ host: 'HVNODE02', node: 'Up', machines: 0 });
      afterReturn(
        begin().act({
          do: 'configureGroup',
          group: 'VM-SQL01',
          preferredOwners: ['HVNODE02'],
          autoFailback: true,
        }),
      ).sees({ vm: 'VM-SQL01', on: 'HVNODE02' });
    },
  ),
  on(
    ['2016', '2025'],
    'Since Windows Server 2016, the cluster also moves machines off a node that is too busy.',
    (begin) =>
      begin(({ clusters }) => delete clusters![0].roleSettings, 'a-new-virtual-machine')
        .wait(120 * MINUTE)
        .sees({ host: 'HVNODE02', machines: 1 }),
  ),
  stated(
    'pointer',
    'To move machines back yourself, open Hosts, right-click the host in the list, and choose Bring machines back. Only this lab has that shortcut: in Windows, you live migrate each machine.',
  ),
  here('The machines need a node that is Up to move to. The witness only votes. It runs nothing.', (begin) =>
    without('HVNODE02', without('HVNODE01', begin())).sees({ all: true, unavailable: 4 }),
  ),
]);
