/** What is said of a replication in each of its states, on the sample. */
import { expect, it } from 'vitest';
import type { Fault } from '../../../domain/faults.ts';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import type { ReplicaReport } from '../../../domain/replica/replica.ts';
import { DAY, HOUR, MINUTE } from '../../../domain/units.ts';
import { parseScenarioText } from '../../../scenario/parse.ts';
import { readFileSync } from 'node:fs';
import { answer } from '../../answers/queries.ts';
import { createEngine } from '../../engine.ts';
import { accepted } from '../../testing/run.ts';

const vm = 'vm:1';
/** The disk of SQL01, in millions of bytes. */
const DISK_MB = (60 * 2 ** 30) / 1e6;

const opened = () => {
  const read = parseScenarioText(readFileSync('public/datacenters/replica.json', 'utf8'));
  if (!read.ok) throw new Error('The sample cannot be read.');
  const engine = createEngine(read.scenario);
  const wait = (ms: number) => engine.runUntil(engine.world.now + ms);
  return {
    engine,
    wait,
    report: () => answer(engine, 'replica', { vm }) as ReplicaReport,
    suffer: (fault: Fault, ms: number) => {
      accepted(engine, 'injectFault', { fault });
      wait(ms);
    },
    nextStep: () =>
      refusalText(
        engine.order('plannedFailover', { vm, shutDown: true, reverse: true, start: true }) as Refusal,
      ).next,
  };
};

it('given a first copy, then the whole disk is unsent before it, and it ends when it says', () => {
  const { engine, wait, report, nextStep } = opened();
  accepted(engine, 'removeVmReplication', { vm });
  accepted(engine, 'enableReplication', { vm, to: null, lun: null, excludedDisks: [], start: false });
  wait(10 * MINUTE);
  expect(report().pendingMB).toBeCloseTo(DISK_MB);
  expect(nextStep()).toBe('Start the first copy.');
  accepted(engine, 'startInitialReplication', { vm });
  expect(report().summary).toContain('the rest is sent in');
  const [warning] = answer(engine, 'diagnosis', {}).diagnosis.warnings;
  engine.runUntil((warning as { until: number }).until - 1_000);
  expect(report().state).toBe('InitialReplicationInProgress');
  wait(2_000);
  expect(report().state).toBe('Replicating');
});

it('given a resynchronization that is required for days, then no more than the disk is unsent, and it is the next step', () => {
  const { engine, wait, report, suffer, nextStep } = opened();
  accepted(engine, 'configureVmReplication', { vm, autoResynchronize: false });
  suffer({ kind: 'nodePowerLoss', host: 'host:1' }, 5 * DAY);
  expect(report().pendingMB).toBeCloseTo(DISK_MB);
  expect(nextStep()).toBe('Resynchronize the replica.');
  accepted(engine, 'resyncVmReplication', { vm });
  wait(MINUTE);
  expect(report().summary).toContain('The comparison of all blocks ends in');
  expect(nextStep()).toMatch(/^Wait until/);
});

it('given a disk that outgrew its replica, then each step names only what is left to do', () => {
  const { engine, wait, report, nextStep } = opened();
  accepted(engine, 'shutDownVm', { vm });
  wait(5 * MINUTE);
  const disk = engine.world.vms[vm].disks[0].name ?? 'SQL01';
  accepted(engine, 'expandDisk', { vm, disk, sizeMB: 81_920 });
  wait(HOUR);
  expect(report().summary).toContain('Expand the replica, then resume replication.');
  accepted(engine, 'expandReplica', { vm });
  expect(report().summary).not.toContain('Expand');
  expect(nextStep()).toBe('Resume replication.');
});

it.each([
  [{ kind: 'siteLoss', site: 'site:1' }, 'the host A1 does not respond'],
  [{ kind: 'arrayDown', array: 'array:1' }, 'A1 cannot read the files of SQL01'],
  [{ kind: 'vmmsStop', host: 'host:1' }, 'the Virtual Machine Management service is not running on A1'],
] as [Fault, string][])('given %o, then the obstacle is that %s', (fault, text) => {
  const { report, suffer, nextStep } = opened();
  suffer(fault, 30_000);
  expect(report().obstacle).toBe(text);
  expect(nextStep()).not.toMatch(/Resynchronize/);
});

it('given a volume of replicas that was filled, then the warning has that cause, and the plan ends it', () => {
  const { engine, suffer } = opened();
  suffer({ kind: 'lunFill', lun: engine.world.vms[vm].replica!.machine.luns[0], freeMB: 100 }, 20 * MINUTE);
  const { diagnosis, plan } = answer(engine, 'diagnosis', {});
  expect(diagnosis.warnings.find(({ kind }) => kind === 'replica')!.causes).toHaveLength(1);
  expect(plan.stages.map(({ text }) => text)).toEqual(['Delete the files that fill CSV-B']);
});

it('given primaries that are paused without their array, then the plan offers to turn them off and fail over', () => {
  const { engine, wait, suffer } = opened();
  wait(8 * MINUTE);
  suffer({ kind: 'arrayDown', array: 'array:1' }, 2 * MINUTE);
  const all = Object.keys(engine.world.vms);
  const way = answer(engine, 'recoveryPlan', {}).replicaFailover!;
  // The last log closed after 5 of the 8 minutes.
  expect([way.back.toSorted(), way.turnOff.toSorted(), way.workLostMs]).toEqual([all, all, 3 * MINUTE]);
  expect(way.text).toContain('loses all data in memory');
  expect(answer(engine, 'replicaForecast', { vms: [vm], kind: 'unplanned', point: 0 })).toMatchObject({
    machines: [{ refusal: { because: 'primary-is-running' } }],
  });
});
