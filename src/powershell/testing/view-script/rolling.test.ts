/** The scripts of a rolling update and upgrade when something is in their way. */
import { describe, expect, it } from 'vitest';
import { DEFAULT_UPDATE } from '../../../simulation/domain/hosts/updates.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import { datacenter, type Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { ROLE_IN_USE } from '../../view-script/rolling-tasks.ts';
import { openShell } from '../shell-lab.ts';
import { bothWays, textOf } from './both-ways.ts';
import { openSample } from './sample-cases.ts';

const UPGRADE = { name: 'upgradeCluster', args: { cluster: 'cluster:1', installMinutes: 5 } } as const;
const UPDATE = { name: 'updateCluster', args: { cluster: 'cluster:1', ...DEFAULT_UPDATE } } as const;

const small = (shape: Partial<Shape>) => createEngine(datacenter({ nodes: 3, vmsPerNode: 1, ...shape }));
const kinds = ({ world }: Engine) => Object.values(world.jobs).map(({ kind }) => kind);
const paused = ({ world }: Engine) => Object.values(world.nodes).filter((node) => node.paused);

/** Returns the engine with a fault that happens just before the first action of a name. */
const before = (engine: Engine, name: string, fault: () => void): Engine => {
  let isDue = true;
  const order: Engine['order'] = (its, args) => {
    if (its === name && isDue) fault();
    isDue &&= its !== name;
    return engine.order(its, args);
  };
  return { ...engine, order };
};

describe('the script of Upgrade cluster', () => {
  it('given a pool, then it prints the steps of the job, and installs in storage maintenance mode', async () => {
    const engine = openSample('windows-server-2016');
    const job = fork(engine);
    accepted(job, UPGRADE.name, UPGRADE.args);
    const modes: unknown[] = [];
    const noting: Engine['order'] = (name, args) => {
      const { servers } = engine.world.arrays['array:1'].pool!;
      if (name === 'upgradeHost') modes.push(servers.filter((it) => it.maintenance !== null).length);
      return engine.order(name, args);
    };
    const text = textOf(engine, UPGRADE)!;
    const printed = await openShell({ ...engine, order: noting }).run(text);
    const titles = printed.split('\n').filter((line) => !line.startsWith('WARNING'));
    expect(titles).toEqual(job.world.jobs['job:1'].steps.map(({ name }) => name));
    expect(modes).toEqual([1, 1, 1, 1]);
    expect(engine.world.arrays['array:1'].pool!.gaps).toEqual([]);
    expect(text).toMatch(
      /cannot be undone.*\n *# Update-ClusterFunctionalLevel .*\n *# .*Update-StoragePool/,
    );
  });

  it('given a node that has joined, then it stays paused for a minute, as in the job', async () => {
    const engine = small({ os: '2019' });
    const first = engine.world.nextFact;
    await openShell(engine).run(textOf(engine, UPGRADE)!);
    const events = eventsSince(engine.world.history, first);
    const at = (name: string) => events.find(({ kind }) => kind === name)!.at;
    expect(at('nodeResumed') - at('nodeJoined')).toBeGreaterThanOrEqual(MINUTE);
  });

  it('given a drain that fails, then it stops before Setup and resumes the node', async () => {
    const engine = small({ os: '2019', nodes: 2, ramMB: 20_480 });
    const { outcome, text } = await openShell(engine).result(textOf(engine, UPGRADE)!);
    expect([outcome, text]).toEqual(['failed', expect.stringContaining('could not be moved')]);
    expect(kinds(engine)).toEqual(['evacuateNode', 'resumeNode']);
    expect(paused(engine)).toEqual([]);
  });

  it('given a stopped role that no other node may own, then it warns and upgrades all nodes', async () => {
    const engine = small({ os: '2019' });
    accepted(engine, 'turnOffVm', { vm: 'vm:1' });
    engine.runUntil(MINUTE);
    engine.world.resources[engine.world.vms['vm:1'].resource!].possibleOwners = ['node:1'];
    expect(await bothWays({ title: 'stopped role', engine, ...UPGRADE })).toBe('');
    expect(await openShell(engine).run(textOf(engine, UPGRADE)!)).toMatch(
      /WARNING: .*VM01 could not be moved/,
    );
    expect(kinds(engine).filter((kind) => kind === 'upgradeHost')).toHaveLength(3);
  });

  it('given a node before its drain, then the roles in use are its virtual machines, its volumes and the Cluster Group', async () => {
    const names = "$Cluster = 'HVCLUSTER01'; $Node = 'HVNODE01'; $Nodes = (Get-ClusterNode).Name";
    const script = [names, ...ROLE_IN_USE, '(Get-RoleInUse).Name'].join('\n');
    const printed = await openShell(openSample('windows-server-2016')).run(script);
    expect(printed.split('\n')).toEqual(['VM-DC01', 'VM-WEB01', 'Cluster Group', 'Disk Volume1']);
  });

  it('given another node that fails during the drain, then it stops before Setup', async () => {
    const engine = small({ os: '2019', nodes: 4 });
    const failing = before(engine, 'evacuateNode', () => kill(engine, 'NODE4'));
    const { outcome, text } = await openShell(failing).result(textOf(engine, UPGRADE)!);
    expect([outcome, text]).toEqual(['failed', expect.stringContaining('NODE4 is not Up.')]);
    expect(kinds(engine)).not.toContain('upgradeHost');
  });

  it.each<[string, (engine: Engine) => unknown, RegExp]>([
    ['a paused node', (it) => accepted(it, 'pauseNode', { host: 'host:3' }), /HVNODE03 is not Up/],
    ['stale drives', (it) => accepted(it, 'startStorageMaintenance', { host: 'host:3' }), /is not healthy/],
    ['a backup', (it) => accepted(it, 'backUpVm', { vm: 'vm:1' }), /A backup is running/],
    ['an updating run', (it) => accepted(it, UPDATE.name, UPDATE.args), /updating run is in progress/],
  ])('given %s, then it changes nothing', async (_, prepare, error) => {
    const engine = openSample('windows-server-2016');
    const text = textOf(engine, UPGRADE)!;
    prepare(engine);
    engine.runUntil(MINUTE);
    const jobs = kinds(engine);
    expect(await openShell(engine).run(text)).toMatch(error);
    expect(kinds(engine)).toEqual(jobs);
  });

  it('given a virtual machine that the next version cannot run, then it changes nothing', async () => {
    const engine = small({ os: '2019', vm: (i) => (i === 2 ? { configurationVersion: '5.0' } : {}) });
    expect(await openShell(engine).run(textOf(engine, UPGRADE)!)).toMatch(/VM03 needs .* version 8\.0/);
    expect(kinds(engine)).toEqual([]);
  });

  it('given that it has stopped, when it is run again, then it skips the upgraded nodes', async () => {
    const engine = small({ os: '2019' });
    const text = textOf(engine, UPGRADE)!;
    const pausing = before(engine, 'resumeNode', () => accepted(engine, 'pauseNode', { host: 'host:3' }));
    expect((await openShell(pausing).result(text)).outcome).toBe('failed');
    accepted(engine, 'resumeNode', { host: 'host:3' });
    engine.runUntil(engine.world.now + HOUR);
    expect((await openShell(engine).result(text)).outcome).toBe('succeeded');
    expect(kinds(engine).filter((kind) => kind === 'upgradeHost')).toHaveLength(3);
  });
});

it.each([
  ['2019', UPGRADE],
  ['2008', UPDATE],
  ['2008R2', UPDATE],
] as const)(
  'given virtual machines without a role on %s, then they stop and start as in the job',
  async (os, action) => {
    const engine = small({
      os,
      vmsPerNode: 2,
      vm: (i) => ({ highlyAvailable: i > 2, ...(i % 3 === 0 && { app: 'domain-controller' }) }),
    });
    expect(await bothWays({ title: os, engine, ...action })).toBe('');
  },
);

it.each([
  ['is set to be turned off', { offlineAction: 'turnOff' }],
  ['has no integration components', { offlineAction: 'shutDown', integrationServices: false }],
] as const)(
  'given a virtual machine without a role that %s, then the upgrade turns it off',
  async (_, vm) => {
    const engine = small({ os: '2019', vm: (i) => (i === 0 ? { highlyAvailable: false, ...vm } : {}) });
    const actions: string[] = [];
    const noting: Engine['order'] = (name, args) => (actions.push(name), engine.order(name, args));
    const { outcome } = await openShell({ ...engine, order: noting }).result(textOf(engine, UPGRADE)!);
    expect([outcome, actions.filter((name) => name.endsWith('Vm'))]).toEqual([
      'succeeded',
      ['turnOffVm', 'startVm'],
    ]);
  },
);

describe('the script of Upgrade Windows', () => {
  const SETUP = { name: 'upgradeHost', args: { host: 'host:1', installMinutes: 5 } } as const;

  /** Returns a cluster whose first node is drained, and whose other nodes have lost power. */
  const alone = (): Engine => {
    const engine = small({ os: '2019' });
    accepted(engine, 'evacuateNode', { host: 'host:1' });
    engine.runUntil(HOUR);
    for (const name of ['NODE2', 'NODE3']) kill(engine, name);
    engine.runUntil(2 * HOUR);
    expect(engine.world.clusters['cluster:1'].component).toBeNull();
    return engine;
  };

  it('given a stopped cluster, then it upgrades the node as the dialog does', async () => {
    expect(await bothWays({ title: 'stopped', engine: alone(), ...SETUP })).toBe('');
  });

  it('given that the cluster has started since it was written, then it changes nothing', async () => {
    const engine = alone();
    const text = textOf(engine, SETUP)!;
    accepted(engine, 'forceQuorum', { host: 'host:1' });
    engine.runUntil(3 * HOUR);
    expect(await openShell(engine).run(text)).toContain('The cluster is running again.');
    expect(kinds(engine)).not.toContain('upgradeHost');
  });
});

it.each(['2008', '2008R2'] as const)(
  'given a virtual machine that came to a node of %s later, then the script of Update cluster does not restart it',
  async (os) => {
    const engine = small({ os });
    const text = textOf(engine, UPDATE)!;
    accepted(engine, 'quickMigrate', { vm: 'vm:2', to: 'host:1' });
    engine.runUntil(HOUR);
    const shell = openShell(engine);
    shell.user.reply = () => '';
    expect(await shell.run(text)).toContain('NODE1 is not empty.');
    expect(kinds(engine)).not.toContain('restartHost');
    expect(paused(engine)).toEqual([]);
  },
);
