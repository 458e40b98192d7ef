import { expect } from 'vitest';
import { kill } from '../model/lessons/how-to.ts';
import type { Ratings } from '../../simulation/domain/load/placement.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Learner } from './testing/learner.ts';
import { ALL_AVAILABLE, DOWN, fault, LATER, NOBODY_NOTICED, UP, withoutWitness } from './testing/moves.ts';

const host = 'HVNODE03';
const maintain = (machines: 'migrate' | 'save') => ({ do: 'startMaintenanceMode', host, machines }) as const;
const emptied = { host, node: 'Paused', machines: 0 };

checkClaims('maintenance-and-patching', [
  here(
    'HVNODE03 runs four virtual machines, and needs updates and a restart. Each machine pauses for about a second.',
    (begin) =>
      begin()
        .sees({ host, machines: 4 })
        .solve()
        .wait(LATER)
        .sees({ all: true, longest: '>=500ms <=1500ms', lostMemory: 0 }),
  ),
  stated(
    'definition',
    'Three actions sound alike:',
    'Start maintenance mode belongs to Virtual Machine Manager.',
  ),
  always(
    'Pause node lets the machines of a node keep running, but no other machine can fail over to it. A paused node keeps its vote.',
    (begin) => {
      const learner = begin()
        .act(...['HVNODE02', 'HVNODE03'].map((one) => ({ do: 'pauseNode', host: one }) as const))
        .wait(MINUTE);
      learner
        .sees(NOBODY_NOTICED, { ...UP, votes: 5 })
        .act(kill('HVNODE01'))
        .wait(LATER);
      learner.sees(ALL_AVAILABLE, { host: 'HVNODE02', machines: 2 }, { host, machines: 4 });
    },
  ),
  always('Drain roles pauses the node and moves its machines away.', (begin) =>
    begin().solve().wait(LATER).sees(emptied, ALL_AVAILABLE),
  ),
  on(
    ['2012R2', '2025'],
    'Since Windows Server 2012 R2, a host that is shut down drains itself first.',
    (begin) =>
      begin()
        .act({ do: 'shutDownHost', host })
        .wait(LATER)
        .sees({ host, power: 'off' }, { all: true, unavailable: 0, longest: '<=2s' }),
  ),
  stated('advice', 'Drain it yourself anyway, so that you see whether every machine has left.'),
  stated(
    'pointer',
    'This console also calls that Evacuate node: in jobs and Search, and in the menus of 2008 and 2008 R2.',
  ),
  on(
    ['2008R2', '2025'],
    'Since 2008 R2, it moves the machines by live migration, or saves them.',
    (begin) => {
      begin()
        .act(maintain('migrate'))
        .wait(LATER)
        .sees({ host, machines: 0 }, { fact: 'liveMigrationCompleted', count: 4 });
      begin().act(maintain('save')).wait(LATER).sees({ all: true, unavailable: 4 });
    },
  ),
  on(['2012R2', '2025'], 'Since 2012 R2, it also pauses the node.', (begin) => {
    begin().act(maintain('migrate')).wait(LATER).sees(emptied, ALL_AVAILABLE);
    begin().act(maintain('save')).wait(LATER).sees(emptied, { all: true, unavailable: 4 });
  }),
  on(['2008'], 'In 2008, it can only save the machines, so they are unavailable.', (begin) => {
    expect(() => begin().act(maintain('migrate'))).toThrow('refused');
    begin().act(maintain('save')).wait(LATER).sees({ all: true, unavailable: 4 });
  }),
  stated(
    'advice',
    'To patch a cluster, take one host at a time: drain, install, restart, check the event log, resume. Continue only when the node is Up again.',
  ),
  always(
    'A node stays paused until you resume it. Until then, it cannot take over any machine. A node is still paused after a restart. It is empty already, and would stay paused.',
    (begin) => {
      const learner = begin()
        .solve()
        .wait(LATER)
        .act({ do: 'restartHost', host })
        .wait(LATER)
        .sees({ ...emptied, restarted: 1 });
      learner.solve().act(kill('HVNODE04')).wait(LATER).sees(emptied);
      learner.act({ do: 'resumeNode', host }).wait(SECOND).sees({ host, node: 'Up' });
    },
  ),
]);

const starsIn = ({ run: { engine } }: Learner) => {
  const planned = { ramMB: 4_096, vcpus: 2, diskMB: 40_960, highlyAvailable: true };
  const { items } = answer(engine, 'ratings', { planned }) as Ratings;
  return items.toSorted((a, b) => a.host.localeCompare(b.host));
};
const create = (more: object) => ({ do: 'createVm', name: 'NEW', host, start: true, ...more }) as const;

checkClaims('a-new-virtual-machine', [
  always(
    [
      'HVNODE03. All resources count.',
      'Intelligent Placement rates each host with up to five stars, by the processor, memory, disk and network that it would have left. A host that cannot run the machine gets none, and the list says why.',
    ],
    (begin) => {
      for (const wait of [0, 3 * HOUR, 14 * HOUR]) {
        const [busy, full, best] = starsIn(begin().wait(wait));
        expect(full).toMatchObject({ stars: 0, reasons: [expect.anything()] });
        expect(best.stars).toBeGreaterThan(busy.stars);
      }
    },
  ),
  shown('It is highly available: it is a role of the cluster, and can fail over.'),
  stated(
    'definition',
    'A template in the library is a disk with Windows already installed, together with settings for the hardware. Virtual Machine Manager copies it, and gives the copy its own name and identity.',
  ),
  always('That is much faster than an installation.', (begin) => {
    begin()
      .act(create({ source: 'Windows Server 2008' }))
      .wait(LATER)
      .sees({ vm: 'NEW', available: true });
    begin()
      .act(create({}))
      .wait(2 * LATER)
      .sees({ vm: 'NEW', available: false });
  }),
  always('The rating is only advice, and moves nothing later. That is turned off here.', (begin) =>
    begin()
      .act(create({ source: 'Windows Server 2008', host: 'HVNODE01' }))
      .wait(2 * HOUR)
      .sees({ vm: 'NEW', on: 'HVNODE01' }, { host, machines: 2 }),
  ),
  on(
    ['2016', '2025'],
    'Since Windows Server 2016, the cluster itself moves machines off a node that is too busy.',
    (begin) =>
      begin(({ clusters }) => delete clusters![0].roleSettings)
        .wait(2 * HOUR)
        .sees({ host: 'HVNODE02', machines: 1 }),
  ),
  stated(
    'advice',
    'After you add machines, check that the cluster still has room for the loss of a node. Validation tests that only in this lab, not in Windows.',
  ),
  always(
    [
      'The cluster restarts only the machines that are its roles. Running on a node is not enough. The cluster does not know this machine.',
      'Ratings help you to choose a host. They restart nothing.',
    ],
    (begin) =>
      begin()
        .act(create({ source: 'Windows Server 2008', highlyAvailable: false }))
        .wait(LATER)
        .sees({ vm: 'NEW', available: true }, { group: 'NEW', state: 'none' })
        .act(kill(host))
        .wait(HOUR)
        .sees({ vm: 'NEW', available: false }, { all: true, unavailable: 1 }),
  ),
]);

const validationOf = ({ run: { engine } }: Learner, ...nodes: `host:${number}`[]) =>
  (answer(engine, 'clusterProposal', { nodes }) as { validation: { result: string } }).validation.result;

/** A lesson whose cluster has three nodes and a witness. */
const THREE = 'two-of-everything';

checkClaims('building-a-cluster', [
  always(
    [
      'Not before their networks and storage have been tested together. A host can look healthy and still be of no use in a failover.',
      'Read the validation: one host fails it. As a node, it could not have started any machine of the others.',
    ],
    (begin) => {
      const learner = begin().wait(SECOND).sees({ host, power: 'on' });
      expect(validationOf(learner, 'host:1', 'host:2', 'host:3')).toBe('Failed');
      expect(validationOf(learner, 'host:1', 'host:2')).not.toBe('Failed');
    },
  ),
  always(
    'Validation tests what a failover needs: every node reaches every disk, reservations work, the nodes have two networks between them, and their software is the same.',
    (begin) => {
      const findings = (learner: Learner) =>
        answer(learner.wait(MINUTE).run.engine, 'validation', { cluster: 'cluster:1' })!.tests.filter(
          ({ result }) => ['Warning', 'Failed'].includes(result),
        ).length;
      for (const flaw of [
        fault('hostStorageLoss', { host }),
        fault('prUnsupported', { array: 'FLASH01' }),
        fault('networkDown', { network: 'Heartbeat' }),
        fault('patchDrift', { host }),
      ])
        expect(findings(begin(undefined, THREE).act(flaw))).toBeGreaterThan(
          findings(begin(undefined, THREE)),
        );
    },
  ),
  stated(
    'definition',
    'Failed means that the cluster will not work as it should. Warning means that it works, but has a weakness that you should know.',
  ),
  stated('advice', 'Repair the cause, and validate again. Validate again after every change of hardware.'),
  always('A host that was left out can join later, with Add node.', (begin) =>
    begin()
      .wait(SECOND)
      .solve()
      .wait(LATER)
      .act({ do: 'healEverything' })
      .wait(MINUTE)
      .act({ do: 'addNode', cluster: 'HVCLUSTER01', host })
      .wait(LATER)
      .sees({ host, node: 'Up' }),
  ),
  here(
    'A new cluster does not protect the virtual machines that its hosts already have. From then on, it is a role of the cluster, and can fail over.',
    (begin) => {
      const vm = { name: 'OLD', guest: 'windows-2025', ramMB: 4_096, vcpus: 2, diskMB: 40_960 };
      const clustered = () =>
        begin((file) => void (file.vms = [{ ...vm, luns: ['LUN-01'], on: 'HVNODE01' }]))
          .wait(SECOND)
          .solve()
          .wait(LATER);
      const afterLoss = (learner: Learner) => learner.wait(MINUTE).act(kill('HVNODE01')).wait(LATER);
      afterLoss(clustered()).sees({ vm: 'OLD', available: false });
      afterLoss(clustered().act({ do: 'makeHighlyAvailable', vm: 'OLD' })).sees({
        vm: 'OLD',
        available: true,
        on: 'HVNODE02',
      });
    },
  ),
  stated(
    'pointer',
    'Open Virtual Machines, right-click each one in the list, and choose Settings, then Make highly available.',
  ),
  stated('definition', 'A cluster has one witness at most.'),
  on(
    ['2012R2', '2025'],
    [
      'Since Windows Server 2012 R2, the cluster counts the vote of the witness only when it is needed.',
      'That was the advice for 2008. With 2025, the witness lets three nodes survive any two losses, one after the other.',
    ],
    (begin) => {
      const twoLosses = (learner: Learner) =>
        learner
          .sees({ ...UP, votes: 3 })
          .act(kill(host))
          .wait(LATER)
          .act(kill('HVNODE01'))
          .wait(LATER);
      twoLosses(begin(undefined, THREE)).sees(UP);
      twoLosses(begin(withoutWitness, THREE)).sees(DOWN);
    },
  ),
]);
