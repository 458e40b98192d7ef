import { expect, it } from 'vitest';
import type { LessonAction } from '../model/lesson.ts';
import { kill } from '../model/lessons/how-to.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import { Learner } from './testing/learner.ts';
import { ALL_AVAILABLE, fault, LATER, withVm } from './testing/moves.ts';

const period = (seconds: number) =>
  ({ do: 'configureHeartbeat', cluster: 'HVCLUSTER01', resiliencyPeriodSeconds: seconds }) as const;

const cutOffBriefly = (learner: Learner) =>
  learner
    .act(fault('partition', { host: 'HVNODE02' }))
    .wait(45 * SECOND)
    .act({ do: 'healEverything' })
    .wait(LATER);

const stays = { vm: 'VM-SQL01', available: true, on: 'HVNODE02', lostMemory: 0 };

checkClaims('what-a-failover-costs', [
  shown('About five minutes.'),
  always(
    'A cluster does not keep a virtual machine running. It starts the machine again on another node, and everything in its memory is lost.',
    (begin) =>
      begin()
        .act(kill('HVNODE02'))
        .wait(LATER)
        .sees({ vm: 'VM-SQL01', available: true, lostMemory: 1 }, { host: 'HVNODE02', machines: 0 }),
  ),
  stated('definition', 'This is a failover.'),
  stated('reason', 'A silent node may be dead, or only cut off for a moment.'),
  here('For four minutes, the cluster only waited.', (begin) =>
    expect(begin().solve().next().outages[0].phases).toContainEqual({
      label: 'Unmonitored',
      ms: 4 * MINUTE,
      tone: 'error',
    }),
  ),
  on(
    ['2016', '2025'],
    'So since Windows Server 2016, the cluster waits for 240 seconds, the resiliency period. Meanwhile the node is Isolated, and its machines are Unmonitored. If contact returns in time, they continue without a restart.',
    (begin) => {
      const learner = begin()
        .act(kill('HVNODE02'))
        .wait(4 * MINUTE);
      learner.sees(
        { host: 'HVNODE02', node: 'Isolated' },
        { group: 'VM-SQL01', owner: 'HVNODE02' },
        { fact: 'groupUnmonitored', count: 2 },
      );
      learner.wait(30 * SECOND).sees({ vm: 'VM-SQL01', state: 'Running' });
      cutOffBriefly(begin()).sees(stays);
    },
  ),
  on(['2008'], 'Windows Server 2008 never waits.', (begin) =>
    begin()
      .act(kill('HVNODE02'))
      .wait(30 * SECOND)
      .sees({ vm: 'VM-SQL01', state: 'Running' }),
  ),
  on(['2016', '2025'], 'Since 2016, a machine can also have its own period.', (begin) =>
    begin()
      .act({ do: 'configureGroup', group: 'VM-SQL01', resiliencyPeriodSeconds: 30 }, kill('HVNODE02'))
      .wait(4 * MINUTE)
      .sees({ vm: 'VM-SQL01', available: true }, { vm: 'VM-WEB01', available: false }),
  ),
  stated('pointer', 'You find it in its Failover and failback settings.'),
  stated('advice', 'Make it longer than the network outages that you expect.'),
  on(
    ['2025'],
    'After 45 seconds without a network, they would have booted on another node instead of continuing.',
    (begin) =>
      cutOffBriefly(begin().act(period(0))).sees(
        { vm: 'VM-SQL01', lostMemory: 1 },
        { host: 'HVNODE02', machines: 0 },
      ),
  ),
  on(
    ['2025'],
    'With 0, they fail over as soon as the loss is noticed. They lose it with any period.',
    (begin) => {
      begin()
        .act(period(0), kill('HVNODE02'))
        .wait(30 * SECOND)
        .sees({ vm: 'VM-SQL01', state: 'Running', lostMemory: 1 });
      begin()
        .act(period(900), kill('HVNODE02'))
        .wait(2 * LATER)
        .sees({ vm: 'VM-SQL01', available: true, lostMemory: 1 });
    },
  ),
]);

const move = (way: 'liveMigrate' | 'quickMigrate') => ({ do: way, vm: 'VM-SQL01', to: 'HVNODE03' }) as const;
const moved = { vm: 'VM-SQL01', on: 'HVNODE03', available: true, lostMemory: 0 };

checkClaims('quick-and-live-migration', [
  here(
    'To empty a whole host, right-click it, and choose Drain roles or Start maintenance mode. Its machines are live migrated, and the node stays Paused, so that no others arrive.',
    (begin) => {
      for (const action of [
        { do: 'evacuateNode' },
        { do: 'startMaintenanceMode', machines: 'migrate' },
      ] as const) {
        const learner = begin()
          .act({ ...action, host: 'HVNODE01' })
          .wait(LATER)
          .sees({ host: 'HVNODE01', node: 'Paused', machines: 0 }, { vm: 'VM-SQL01', downtime: '<=3s' });
        expect(() => learner.act({ do: 'liveMigrate', vm: 'VM-SQL01', to: 'HVNODE01' })).toThrow('refused');
      }
    },
  ),
  here('To see that, choose Kill below the screen: your unsaved line is gone.', (begin) =>
    begin()
      .act({ do: 'writeNote', vm: 'VM-SQL01', note: 'Unsaved' })
      .act(kill('HVNODE01'))
      .wait(LATER)
      .sees({ vm: 'VM-SQL01', note: '' }),
  ),
  here('VM-SQL01 has 64 GB of memory. Move VM-SQL02, which is just as large, in the older way.', (begin) =>
    begin().sees({ vm: 'VM-SQL01', assignedMB: 65_536 }, { vm: 'VM-SQL02', assignedMB: 65_536 }),
  ),
  on(
    ['2008R2', '2025'],
    'Live migration, since Windows Server 2008 R2, copies the memory over the network while the guest keeps running. Only at the end does the guest pause, for about a second.',
    (begin) =>
      begin()
        .act(move('liveMigrate'))
        .wait(LATER)
        .sees({ ...moved, downtime: '>=500ms <=1500ms' }),
  ),
  on(['2008'], 'Windows Server 2008 has only quick migration.', (begin) =>
    expect(() => begin().act(move('liveMigrate'))).toThrow('refused'),
  ),
  always(
    [
      'It has to reach the other host, one way or another.',
      'Quick migration stops the machine, saves its memory to the array, and restores it on the other node. The guest continues where it left off, but users cannot reach it in between. More memory means more downtime.',
    ],
    (begin) => {
      const [small, large] = [begin(withVm('VM-SQL01', { ramMB: 8_192 })), begin()].map((one) =>
        one.act(move('quickMigrate')).wait(LATER),
      );
      small.sees({ ...moved, outage: '>=5s <=30s' });
      large.sees({ ...moved, outage: '>=50s' }, { fact: 'vmSaved' }, { fact: 'vmRestored' });
    },
  ),
  stated('advice', 'Both are for planned moves.'),
  always(
    [
      'When a host has lost power, there is no memory left to move. Their memory is lost, so there is nothing to migrate.',
      'A live migration copies the memory from a host that is still running. A quick migration saves the memory first. A host without power cannot do that.',
    ],
    (begin) => {
      const learner = begin().act(kill('HVNODE01')).wait(SECOND);
      for (const way of ['liveMigrate', 'quickMigrate'] as const)
        expect(() => learner.act(move(way))).toThrow('refused');
      learner.wait(LATER).sees({ vm: 'VM-SQL01', available: true, lostMemory: 1 });
    },
  ),
]);

// One run in ten is outside of the range. The seed of the lesson must not be such a run, because every learner gets it.
it.each(['host:1', 'host:3'] as const)(
  'given the quick migration of the lesson to %s, then it takes as long as its dialog says',
  (to) => {
    const learner = new Learner('quick-and-live-migration');
    learner.solve().next();
    const { engine } = learner.run;
    const { downtime } = answer(engine, 'migrationForecast', { way: 'quick', moves: [{ vm: 'vm:2', to }] })
      .machines[0];
    learner.act({ do: 'quickMigrate', vm: 'VM-SQL02', to: engine.world.hosts[to].name }).next();
    const [outage] = learner.run.engine.world.vms['vm:2'].pastOutages;
    expect(outage.to! - outage.from).toBeGreaterThanOrEqual(downtime!.leastMs);
    expect(outage.to! - outage.from).toBeLessThanOrEqual(downtime!.mostMs);
  },
);

const partnerHasIt = { guestCluster: 'SQLCLUSTER01', application: 'online', active: 'VM-SQL02' };
const hang = fault('guestHang', { vm: 'VM-SQL01' });

checkClaims('guest-clusters', [
  here(
    'A host loses its virtual network. Users cannot reach its machines until these move to another host.',
    (begin) =>
      begin()
        .act(fault('virtualNetworkMissing', { host: 'HVNODE01' }))
        .wait(SECOND)
        .sees({ vm: 'VM-ERP01', on: 'HVNODE01', available: false })
        .wait(LATER)
        .sees({ vm: 'VM-ERP01', on: 'HVNODE02', available: true }),
  ),
  here('A host or the array is slow. Nothing fails over.', (begin) =>
    begin()
      .act(
        fault('hostSlow', { host: 'HVNODE01', percent: 10 }),
        fault('arraySlow', { array: 'FLASH01', percent: 10 }),
      )
      .wait(LATER)
      .sees({ vm: 'VM-ERP01', on: 'HVNODE01' }, { all: true, downtime: '0s' }),
  ),
  stated('advice', 'To find the slow part, compare the charts of two hosts.'),
  always(
    'The second virtual machine is already running, and does not have to boot. A host fails. The partner takes over, and the hosts restart the lost machine.',
    (begin) =>
      begin()
        .act(kill('HVNODE01'))
        .wait(MINUTE)
        .sees(partnerHasIt, { vm: 'VM-ERP01', available: false })
        .wait(LATER)
        .sees(ALL_AVAILABLE, { vm: 'VM-SQL02', lostMemory: 0 }),
  ),
  stated(
    'definition',
    'The hosts watch virtual machines from outside. A guest cluster watches the application from inside.',
    'The virtual machine that runs the application is its active node, and the other one waits as its partner.',
  ),
  always('A guest hangs. The partner takes over.', (begin) =>
    begin().act(hang).wait(MINUTE).sees(partnerHasIt),
  ),
  on(
    ['2012R2', '2025'],
    'Since Windows Server 2012 R2, the hosts also restart the guest after a minute.',
    (begin) =>
      begin()
        .act(hang)
        .wait(59 * SECOND)
        .sees({ fact: 'vmStarting', count: 0 })
        .wait(10 * SECOND)
        .sees({ fact: 'vmStarting', count: 1 }),
  ),
  on(['2008'], 'In 2008, they do nothing.', (begin) =>
    begin().act(hang).wait(LATER).sees({ vm: 'VM-SQL01', available: false, on: 'HVNODE01' }),
  ),
  always(
    [
      'The application crashes. By default, the hosts do nothing. The guest cluster restarts it.',
      'It watches SQL Server itself, and starts it again. To the hosts, the virtual machine is healthy. The guest cluster notices the crash.',
    ],
    (begin) =>
      begin()
        .act(fault('appCrash', { vm: 'VM-SQL01' }), fault('appCrash', { vm: 'VM-ERP01' }))
        .wait(LATER)
        .sees(
          { ...partnerHasIt, active: 'VM-SQL01', outage: '>=1s' },
          { vm: 'VM-ERP01', available: false },
          { group: 'VM-ERP01', state: 'Online' },
        ),
  ),
  always('Keep the two virtual machines on different hosts, or one failure takes both.', (begin) =>
    begin(withVm('VM-SQL02', { on: 'HVNODE01' }))
      .act(kill('HVNODE01'))
      .wait(LATER)
      .sees({ guestCluster: 'SQLCLUSTER01', longest: '>=80s' }),
  ),
  stated(
    'advice',
    'Use a guest cluster for an application that supports one. Before you work on the host of the active node, choose Fail over application.',
  ),
  always('Such a planned move is quicker than a failure.', (begin) => {
    const outageAfter = (order: LessonAction) => {
      const { world } = begin().act(order).wait(LATER).sees(partnerHasIt).run.engine;
      const [{ from, to }] = Object.values(world.guestClusters)[0].pastOutages;
      return to! - from;
    };
    expect(outageAfter({ do: 'failOverApplication', guestCluster: 'SQLCLUSTER01' })).toBeLessThan(
      outageAfter(kill('HVNODE01')),
    );
  }),
]);
