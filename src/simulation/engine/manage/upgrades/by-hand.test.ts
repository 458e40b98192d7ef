import { describe, expect, it } from 'vitest';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import { reasonAndNext } from '../../../domain/refusals/refusal-info.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { scenarioIn } from '../../../../testing/random-runs/case-file.ts';
import { poolFile } from '../../../../testing/datacenters/pool-files.ts';
import { answer } from '../../answers/queries.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';
import { preparationsOf } from './preparations.ts';

const cluster = 'cluster:1';
const JOB = { cluster, installMinutes: 60 } as const;

/** Four servers of a pool with 2019, each with one virtual machine. */
const pool = (change?: (scenario: Scenario) => unknown): Engine => {
  const scenario = scenarioIn({ ...poolFile({ servers: 4, cluster: { os: '2019' } }), orders: [] });
  change?.(scenario);
  const engine = createEngine(scenario);
  engine.runUntil(0);
  return engine;
};

/** VM1 on NODE1 has version 5.0, and the last `newer` nodes run 2022. */
const withOldVm = (newer: number) =>
  pool(({ hosts, vms }) => {
    vms[0].configurationVersion = '5.0';
    for (const host of hosts.slice(4 - newer)) host.os = '2022';
  });

const wait = (engine: Engine, ms: number) => engine.runUntil(engine.world.now + ms);
const textOf = (reply: { ok: true } | Refusal) => (reply.ok ? '' : reasonAndNext(refusalText(reply)));
const reasonsOf = ({ world }: Engine, name: string) =>
  allEvents(world.history).flatMap(({ kind, data }) => (kind === name ? data!.reason : []));

describe('the preparations', () => {
  it('given version 5.0, a backup and no updates, then the job is refused, and Setup by hand warns of the same', () => {
    const engine = withOldVm(0);
    engine.order('shutDownVm', { vm: 'vm:4' });
    wait(engine, 2 * MINUTE);
    engine.order('backUpVm', { vm: 'vm:2' });
    const problems = preparationsOf(engine.world, { cluster }).flatMap(({ problem }) => problem ?? []);
    expect(problems).toEqual([
      expect.stringContaining('cannot run VM1, with configuration version 5.0'),
      expect.stringContaining('The backup of VM2 has not finished'),
      expect.stringContaining('lack the current updates'),
    ]);
    expect(textOf(engine.order('upgradeCluster', JOB))).toBe(problems[0]);
    engine.order('pauseNode', { host: 'host:4' });
    const reply = engine.order('upgradeHost', { host: 'host:4', installMinutes: 60 });
    expect(reply).toMatchObject({ ok: true, value: { warnings: problems } });
    expect(reasonsOf(engine, 'upgradeUnprepared')).toHaveLength(3);
  });

  it('given an updated cluster, then all are met, and the job warns of nothing', () => {
    const engine = pool();
    engine.order('updateCluster', { cluster, updates: 'all', afterward: 'spread' });
    expect(preparationsOf(engine.world, { cluster })[0].problem).toContain(
      'An update of CLUSTER1 is in progress',
    );
    wait(engine, 24 * HOUR);
    expect(preparationsOf(engine.world, { cluster }).map(({ problem }) => problem)).toEqual(
      Array(7).fill(null),
    );
    expect(engine.order('upgradeCluster', JOB)).toEqual({ ok: true, value: { job: 'job:2' } });
  });
});

describe('a virtual machine of version 5.0 in mixed mode', () => {
  it('given one older node, then the diagnosis, the drain and each refusal name the version or the way back', () => {
    const engine = withOldVm(3);
    expect(JSON.stringify(answer(engine, 'diagnosis', {}))).toContain('VM1 cannot fail over');
    const replies = [
      engine.order('liveMigrate', { vm: 'vm:1', to: 'host:2' }),
      engine.order('updateVmVersion', { vm: 'vm:1' }),
      engine.order('upgradeCluster', JOB),
      engine.order('upgradeHost', { host: 'host:1', installMinutes: 60 }),
    ];
    for (const reply of replies)
      expect(textOf(reply)).toContain('Replace NODE2, NODE3 and NODE4 by nodes with Windows Server 2019');
    engine.order('evacuateNode', { host: 'host:1' });
    wait(engine, 5 * MINUTE);
    expect(reasonsOf(engine, 'vmStaysOnHost')[0]).toContain(
      'NODE2 is unable to run its configuration version',
    );
  });

  it('given that no node can run it, then the functional level warns, and its version cannot be upgraded afterward', () => {
    const engine = withOldVm(3);
    engine.order('shutDownVm', { vm: 'vm:1' });
    wait(engine, 5 * MINUTE);
    engine.order('evictNode', { host: 'host:1' });
    wait(engine, 5 * MINUTE);
    expect(engine.order('updateFunctionalLevel', { cluster })).toMatchObject({
      value: { warnings: [expect.stringContaining('cannot run VM1')] },
    });
    expect(engine.order('updateVmVersion', { vm: 'vm:1' })).toMatchObject({ because: 'vm-version-not-run' });
  });
});

describe('Setup on a server of a pool', () => {
  it('given another server that dies meanwhile, then the rehearsal and the job name that one', () => {
    const engine = pool();
    engine.order('upgradeCluster', JOB);
    wait(engine, 30 * MINUTE);
    const { id: host, name } = Object.values(engine.world.hosts).findLast(({ upgrade }) => !upgrade)!;
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
    wait(engine, MINUTE);
    const [{ blocker }] = answer(engine, 'upgradeForecast', JOB).rounds;
    wait(engine, 3 * HOUR);
    for (const text of [blocker, reasonsOf(engine, 'upgradeStopped')[0]])
      expect(text).toContain(`a current copy on ${name}, which is off`);
  });

  it('given the job, then only the forecast for the installing node says that Setup is lost and the job fails', () => {
    const engine = pool();
    engine.order('upgradeCluster', JOB);
    wait(engine, 30 * MINUTE);
    for (const { id: host, upgrade } of Object.values(engine.world.hosts).slice(0, 2))
      expect(
        answer(engine, 'actionForecast', { action: 'nodePowerLoss', host, mayBeRough: true }).endsSetup,
      ).toEqual(upgrade && { hosts: [host], failsJob: true });
    expect(engine.world.hosts['host:1'].upgrade).toBeDefined();
  });

  it('given storage maintenance mode by hand, then the diagnosis offers to stop it only after Setup', () => {
    const engine = pool();
    const host = 'host:1';
    const isOffered = () =>
      JSON.stringify(answer(engine, 'diagnosis', {})).includes('stopStorageMaintenance');
    engine.order('evacuateNode', { host });
    wait(engine, 5 * MINUTE);
    engine.order('startStorageMaintenance', { host });
    engine.order('upgradeHost', { host, installMinutes: 60 });
    wait(engine, 30 * MINUTE);
    expect(isOffered()).toBe(false);
    wait(engine, HOUR);
    expect(isOffered()).toBe(true);
  });
});
