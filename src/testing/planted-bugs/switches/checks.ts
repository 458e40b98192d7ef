/**
 * Rules that a test covers but no scenario does. Each is disabled by replacing a function, with a check like that
 * test's.
 */
import type { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import type { createEngine, Engine } from '../../../simulation/engine/engine.ts';
import { allEvents } from '../../../simulation/engine/kernel/history.ts';
import type { contentionIn } from '../../../simulation/engine/load/contention.ts';
import type { answer } from '../../../simulation/engine/answers/queries.ts';
import type { playDisaster } from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import type { checkInvariants } from '../../../simulation/engine/invariants.ts';
import type { validate } from '../../../simulation/engine/manage/validation/report.ts';
import type { parseScenario } from '../../../simulation/scenario/parse.ts';
import { DATA_PROTECTION_CHECKS } from './data-protection.ts';
import { DISASTER_CHECKS } from './disasters.ts';
import { LOAD_CHECKS } from './load.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';
import { QUIET_CHECKS } from './quiet.ts';
import { REPLICA_CHECKS } from './replicas.ts';
import { VALIDATION_CHECKS } from './validation.ts';

/** The engine under test, in which some functions are replaced. */
export type Lab = {
  answer: typeof answer;
  contentionIn: typeof contentionIn;
  createEngine: typeof createEngine;
  checkInvariants: typeof checkInvariants;
  datacenter: typeof datacenter;
  parseScenario: typeof parseScenario;
  playDisaster: typeof playDisaster;
  validate: typeof validate;
};

/** A disabled rule with its check. `sees` is the check's result while every rule is enabled. */
export type Checked = SwitchedOff & { check: (lab: Lab) => unknown; sees: unknown };

const countEvents = (engine: Engine, kind: string) =>
  allEvents(engine.world.history).filter((event) => event.kind === kind).length;

const opened = (lab: Lab, shape: Partial<Parameters<typeof datacenter>[0]> = {}): Engine =>
  lab.createEngine(lab.datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM', ...shape }));

const lose = (engine: Engine, ...hosts: number[]) => {
  for (const n of hosts) engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: `host:${n}` } });
};

/** Applies `act`, then runs until `ms`. */
const later = (engine: Engine, act: (engine: Engine) => void, ms = 60_000): Engine => {
  act(engine);
  engine.runUntil(ms);
  return engine;
};

const crashed = (lab: Lab) =>
  later(opened(lab), (engine) =>
    engine.order('injectFault', { fault: { kind: 'vmWorkerCrash', vm: 'vm:1' } }),
  );

const wrongIn = (lab: Lab, engine: Engine) =>
  lab.checkInvariants(engine.world).map((text) => text.slice(0, 4));

const evicted = (lab: Lab) =>
  later(opened(lab), (engine) => {
    lose(engine, 3);
    engine.runUntil(30_000);
    engine.order('evictNode', { host: 'host:3' });
  });

const guests = (lab: Lab) =>
  later(opened(lab, { quorumModel: 'NFSM', nodes: 2, guests: {} }), (engine) =>
    engine.order('turnOffVm', { vm: 'vm:1' }),
  );

/** Returns the trace of a node loss, or the error that stopped the run. */
const trace = (lab: Lab): string => {
  try {
    const { world } = later(opened(lab), (engine) => lose(engine, 1));
    return allEvents(world.history)
      .map(({ at, kind }) => `${at} ${kind}`)
      .join();
  } catch (broken) {
    return String(broken);
  }
};

/** The trace with every rule enabled, which is computed first. */
let baseline: string | undefined;

const halves = (real: (...args: unknown[]) => unknown) => (heap: unknown, due: unknown, index: unknown) =>
  real(heap, { ...(due as { at: number }), at: (due as { at: number }).at + 0.5 }, index);
const backwards = (real: (...args: unknown[]) => unknown) => (heap: unknown, due: unknown, index: unknown) =>
  real(heap, { ...(due as { class: number }), class: 9 - (due as { class: number }).class }, index);

const REPLAY = 'src/simulation/engine/kernel/replay.test.ts';

export const CHECKED_OFF: readonly Checked[] = [
  ...VALIDATION_CHECKS,
  ...LOAD_CHECKS,
  ...DATA_PROTECTION_CHECKS,
  ...DISASTER_CHECKS,
  ...REPLICA_CHECKS,
  ...QUIET_CHECKS,
  {
    ...off('R-01', 'things happen between two milliseconds', REPLAY, ['kernel/queue.ts', 'push'], halves),
    check: (lab) =>
      trace(lab)
        .split(',')
        .every((line) => /^\d+ /.test(line)),
    sees: true,
  },
  {
    ...off('R-02', 'one instant goes backwards', REPLAY, ['kernel/queue.ts', 'push'], backwards),
    check: (lab) => trace(lab) === (baseline ??= trace(lab)),
    sees: true,
  },
  {
    ...off(
      'R-05',
      'nothing is refused',
      'src/testing/actions/refused-actions.test.ts',
      ['checks/command-rule.ts', 'checkInOrder'],
      always(null),
    ),
    check: (lab) => opened(lab).order('resumeNode', { host: 'host:1' }).ok,
    sees: false,
  },
  {
    ...off(
      'R-1683',
      'planned downtime stays planned',
      'src/testing/sweep/checks/services.test.ts',
      ['cluster/groups/overtaken.ts', 'overtake'],
      idle,
    ),
    check: (lab) =>
      later(opened(lab), (engine) => {
        engine.order('evacuateNode', { host: 'host:1' });
        engine.runUntil(20_000);
        lose(engine, 2, 3);
      }).world.vms['vm:1'].outage?.planned,
    sees: false,
  },
  {
    ...off(
      'R-207',
      'nobody writes the database',
      'src/simulation/engine/cluster/quorum/database.test.ts',
      ['cluster/quorum/database.ts', 'writeDatabase'],
      idle,
    ),
    check: (lab) => {
      const engine = later(opened(lab, { quorumModel: 'NFSM' }), (it) =>
        it.order('injectFault', { fault: { kind: 'witnessShareDown', cluster: 'cluster:1' } }),
      );
      engine.order('pauseNode', { host: 'host:2' });
      return countEvents(engine, 'witnessNotUpdated');
    },
    sees: 1,
  },
  {
    ...off(
      'I-34',
      'an evicted node stays in the lists',
      'src/simulation/engine/testing/random-runs.test.ts',
      ['cluster/membership/evict.ts', 'removeEvictedNode'],
      idle,
    ),
    check: (lab) => Object.keys(evicted(lab).world.nodes).length,
    sees: 2,
  },
  {
    ...off(
      'R-505',
      'a host runs whatever has room',
      'src/simulation/engine/hyperv/limits.test.ts',
      ['../domain/versions/limits.ts', 'maxRunningVms'],
      always(1_000),
    ),
    check: (lab) => {
      const engine = opened(lab, {
        nodes: 2,
        vmsPerNode: 65,
        ramMB: 64,
        hostRamMB: 65_536,
        quorumModel: 'NDM',
      });
      return (
        countEvents(
          later(engine, (it) => lose(it, 1), 200_000),
          'vmTooMany',
        ) > 0
      );
    },
    sees: true,
  },
  {
    ...off(
      'R-616',
      'an array has a port for every host',
      'src/simulation/scenario/testing/bad-hardware.ts',
      ['../scenario/checks/check-hardware.ts', 'checkArrays'],
      idle,
    ),
    check: (lab) => {
      const hosts = ['NODE1', 'NODE2', 'NODE3'].map((name) => ({ name, ramMB: 16_384, fabric: 'sas-3g' }));
      const luns = [{ name: 'Witness', sizeMB: 512 }];
      const array = { model: 'PowerVault MD3000', disks: 15, raid: 'RAID-10' };
      const read = lab.parseScenario({
        format: 'failover-lab/1',
        name: 'SAS',
        networks: [],
        hosts,
        arrays: [{ ...array, name: 'MD3000', writeMBs: 350, readMBs: 700, iops: 2_500, luns }],
        clusters: [
          { name: 'CLUSTER1', quorumModel: 'NDM', witness: 'Witness', nodes: hosts.map(({ name }) => name) },
        ],
        vms: [],
      });
      return read.ok;
    },
    sees: false,
  },
  {
    ...off(
      'R-506',
      'every edition is clustered',
      'src/simulation/scenario/testing/bad-limits.ts',
      ['../scenario/checks/check-limits.ts', 'checkLimits'],
      idle,
    ),
    check: (lab) => {
      const host = { name: 'NODE1', ramMB: 16_384, edition: 'Standard' };
      const read = lab.parseScenario({
        format: 'failover-lab/1',
        name: 'Standard',
        networks: [],
        hosts: [host],
        arrays: [],
        clusters: [{ name: 'CLUSTER1', quorumModel: 'NM', nodes: ['NODE1'] }],
        vms: [],
      });
      return read.ok;
    },
    sees: false,
  },
  {
    ...off(
      'I-21',
      'nobody looks at a machine that failed',
      'src/simulation/engine/faults/guest-faults.test.ts',
      ['hyperv/health.ts', 'looksAlive'],
      idle,
    ),
    check: (lab) => wrongIn(lab, crashed(lab)),
    sees: [],
  },
  {
    ...off(
      'R-408',
      'everybody looks every five seconds',
      'src/simulation/engine/cluster/groups/policies.test.ts',
      ['cluster/resources/health.ts', 'untilLooksAlive'],
      always(60_000),
    ),
    check: (lab) =>
      countEvents(
        later(
          opened(lab),
          (it) => it.order('injectFault', { fault: { kind: 'vmWorkerCrash', vm: 'vm:1' } }),
          10_000,
        ),
        'resourceFailed',
      ),
    sees: 1,
  },
  {
    ...off(
      'G-01',
      'guests miss nobody',
      'src/simulation/engine/invariants/guest-clusters.ts',
      ['guests/membership.ts', 'updateGuestMember'],
      idle,
    ),
    check: (lab) => wrongIn(lab, guests(lab)),
    sees: [],
  },
  {
    ...off(
      'R-312',
      'leaving a host is told to take no time',
      'src/simulation/engine/manage/hosts/evacuation.test.ts',
      ['answers/forecast/play.ts', 'estimateOf'],
      always({ ms: 0, leastMs: 0, mostMs: 0 }),
    ),
    check: (lab) => {
      const engine = opened(lab, { os: '2008R2' });
      const host = 'host:1';
      const [first] = lab.answer(engine, 'departures', { host, machines: 'migrate' })!.items;
      later(engine, (it) => it.order('startMaintenanceMode', { host, machines: 'migrate' }), first!.afterMs!);
      return countEvents(engine, 'liveMigrationCompleted');
    },
    sees: 1,
  },
];
