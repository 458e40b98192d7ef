/** Switches that disable the rules of Hyper-V Replica. */
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import type { Checked, Lab } from './checks.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Ctx } from '../../../simulation/engine/kernel/context.ts';

export const REPLICA_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-1821',
    'any copy can be deleted',
    'the-last-copy-outlives-its-replication',
    ['manage/replica/checks.ts', 'checkNotLastCopy'],
    always(null),
  ),
  off(
    'R-1822',
    'logs take no space',
    'waiting-logs-fill-the-volume',
    ['manage/replica/waiting-logs.ts', 'countWaitingLogs'],
    idle,
  ),
  off(
    'R-1823',
    'no error stops it',
    'replication-stops-until-it-is-resumed',
    ['manage/replica/stages.ts', 'stopWithError'],
    idle,
  ),
  off(
    'R-1800',
    'no host accepts replicas',
    'a-replica-is-refused',
    ['manage/replica/ends.ts', 'replicaServerOf'],
    always(undefined),
  ),
  off(
    'R-1801',
    'no broker finds the copies',
    'the-brokers-follow-both-copies',
    ['manage/replica/ends.ts', 'replicaObstacleOf'],
    always('broker'),
  ),
  off(
    'R-1802',
    'a replica takes no space',
    'a-replica-is-tested',
    ['hyperv/replica-luns.ts', 'noteCopy'],
    idle,
  ),
  off(
    'R-1803',
    'no log is sent',
    'a-log-arrives-before-the-site-is-lost',
    ['manage/replica/sharing.ts', 'sendRatesOf'],
    always({ get: () => 0 }),
  ),
  off(
    'R-1804',
    'no first copy starts',
    'a-replica-gets-its-first-copy',
    ['manage/replica/stages.ts', 'startFirstCopy'],
    idle,
  ),
  off(
    'R-1805',
    'there is no recovery point',
    'a-failover-goes-to-an-hourly-recovery-point',
    ['manage/copy-loss.ts', 'pointsNow'],
    always([]),
  ),
  off(
    'R-1806',
    'nothing interrupts it',
    'a-replica-catches-up',
    ['manage/replica/ends.ts', 'replicaObstacleOf'],
    always(null),
  ),
  off(
    'R-1807',
    'its health is never judged',
    'a-replica-catches-up',
    ['../domain/replica/status.ts', 'replicaStatusOf'],
    always({}),
  ),
  off(
    'R-1808',
    'a crash spoils no log',
    'a-crash-stops-replication-until-the-night',
    ['manage/replica/stages.ts', 'needResync'],
    idle,
  ),
  off(
    'R-1809',
    'no resynchronization starts',
    'a-crash-stops-replication-until-the-night',
    ['manage/replica/stages.ts', 'advanceStages'],
    (real) => (ctx, id) => {
      (ctx as Ctx).edit('vms', id as VmId).replica!.autoResynchronize = false;
      real(ctx, id);
    },
  ),
  off(
    'R-1810',
    'no disk outgrows its replica',
    'a-replica-is-paused-and-a-disk-outgrows-it',
    ['../domain/replica/disks.ts', 'outgrownDisks'],
    always([]),
  ),
  off(
    'R-1811',
    'a test has no machine',
    'a-replica-is-tested',
    ['../domain/replica/job-names.ts', 'testName'],
    always('Other'),
  ),
  off(
    'R-1812',
    'nothing is prepared',
    'a-planned-failover-loses-nothing',
    ['manage/replica/stages.ts', 'startPreparation'],
    idle,
  ),
  off(
    'R-1813',
    'a failover cannot be canceled',
    'a-failover-goes-to-an-hourly-recovery-point',
    ['manage/replica/cancel.ts', 'revertFailover'],
    idle,
  ),
  off(
    'R-1814',
    'nothing is reversed',
    'a-replica-goes-home',
    ['manage/replica/failover.ts', 'reverseReplica'],
    idle,
  ),
  off(
    'R-1815',
    'no address is given',
    'a-replica-starts-in-another-subnet',
    ['manage/replica/after-failover.ts', 'updateAddress'],
    idle,
  ),
];

const TESTED = 'src/simulation/engine/manage/replica/replica.test.ts';
const ENDS = 'src/simulation/engine/manage/replica/ends.test.ts';

/** Returns an engine in which the site of an old domain controller was lost 100 s after its last log closed. */
const afterLoss = (lab: Lab) => {
  const scenario = productDatacenter('replica');
  Object.assign(scenario.vms[0], { app: 'domain-controller', guest: 'windows-2008-full' });
  const engine = lab.createEngine(scenario);
  engine.runUntil(400_000);
  engine.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  engine.runUntil(700_000);
  return engine;
};

export const REPLICA_CHECKS: readonly Checked[] = [
  {
    ...off(
      'R-1820',
      'every copy is whole',
      ENDS,
      ['../domain/array-replication/loss.ts', 'joinedFlaws'],
      always({}),
    ),
    check: (lab) => {
      const engine = afterLoss(lab);
      engine.order('configureVmReplication', { vm: 'vm:1', connected: false });
      return lab.answer(engine, 'diagnosis', {}).diagnosis.machines[0].replicas?.cutOff;
    },
    sees: ['SQL01'],
  },
  {
    ...off(
      'R-1824',
      'no machine is away',
      ENDS,
      ['../domain/replica/replica.ts', 'needsFailback'],
      always(false),
    ),
    check: (lab) => {
      const engine = lab.createEngine(productDatacenter('replica'));
      engine.order('plannedFailover', { vm: 'vm:1', shutDown: true, reverse: true, start: true });
      engine.runUntil(1_000_000);
      return lab.answer(engine, 'recoveryPlan', {}).stages.length;
    },
    sees: 1,
  },
  {
    ...off(
      'R-1816',
      'every domain controller is safe',
      TESTED,
      ['../domain/machines/guest-abilities.ts', 'isFrom2012'],
      always(true),
    ),
    check: (lab) => {
      const engine = afterLoss(lab);
      engine.order('failOverVm', { vm: 'vm:1', point: 0, start: true });
      return allEvents(engine.world.history).some(({ kind }) => kind === 'replicaRisksRollback');
    },
    sees: true,
  },
  {
    ...off(
      'R-1817',
      'the diagnosis knows no replica',
      TESTED,
      ['answers/diagnosis/warnings/replicas.ts', 'withReplicas'],
      () => (_, blocked) => blocked,
    ),
    check: (lab) => lab.answer(afterLoss(lab), 'recoveryPlan', {}).replicaFailover?.workLostMs,
    sees: 100_000,
  },
  {
    ...off(
      'R-1818',
      'a forecast plays no start',
      TESTED,
      ['manage/moving/ending.ts', 'resumeAfterMove'],
      idle,
    ),
    check: (lab) => {
      const predicted = lab.answer(afterLoss(lab), 'replicaForecast', {
        vms: ['vm:1'],
        kind: 'unplanned',
        point: 0,
      });
      return 'machines' in predicted && predicted.machines[0].failure;
    },
    sees: null,
  },
];
