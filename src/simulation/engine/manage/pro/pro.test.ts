/** PRO tips over the real engine. Thresholds and times are those of docs/rules/pro-tips.md. */
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { answer } from '../../answers/queries.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { accepted, eventsOf, hostNamed, inject, kill, vmNamed } from '../../testing/run.ts';

const ANY = { tip: null, vm: null, host: null, array: null };
const tips = (engine: Engine) => answer(engine, 'proTips', {});
const states = (engine: Engine) => tips(engine).map(({ id, state }) => `${id} ${state}`);
const after = (engine: Engine, ms: number) => (engine.runUntil(engine.world.now + ms), states(engine));

/** Hosts of four processors; VM01 and VM03 run on NODE1. */
const small = (shape: Partial<Shape> = {}, change: (scenario: Scenario) => void = () => {}) => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 2, ...shape });
  for (const host of scenario.hosts) host.logicalCpus = 4;
  change(scenario);
  return createEngine(scenario);
};

const overloaded = (shape: Partial<Shape> = {}) => {
  const engine = small({ vm: (i) => (i === 2 ? { ramMB: 1_024 } : {}), ...shape });
  const [fault] = (['vm:1', 'vm:3'] as const).map((vm) => inject(engine, { kind: 'cpuSurge', vm }));
  return { engine, fault };
};

describe('the reference datacenter', () => {
  it('given a normal week with noise, then there is no tip at any hour, and nothing is pending', () => {
    const engine = referenceAt('2008-11-03T00:30:00', { timing: { profile: 'calibrated', jitter: true } });
    expect(Array.from({ length: 7 * 24 }, () => after(engine, HOUR)).flat()).toEqual([]);
    expect(engine.nextAt()).toBeNull();
  });

  it.each([
    ['cpuSurge', 'vmCpu', { vcpus: 3, ramMB: 2_048 }],
    ['memorySurge', 'vmMemory', { vcpus: 2, ramMB: 2_560 }],
  ] as const)(
    'given %s, when its tip is implemented, then the jobs have its id, and it is Resolved',
    (kind, tip, size) => {
      const engine = referenceAt();
      const vm = vmNamed(engine, 'VM-WEB01');
      const id = `${tip}/${vm}`;
      inject(engine, { kind, vm });
      expect([after(engine, 15 * MINUTE - 1), after(engine, 1)]).toEqual([[], [`${id} Active`]]);
      accepted(engine, 'implementTip', ANY);
      expect([after(engine, SECOND), after(engine, 30 * MINUTE)]).toEqual([
        [`${id} Running`],
        [`${id} Resolved`],
      ]);
      const jobs = Object.values(engine.world.jobs).map(({ proTipId, state }) => [proTipId, state]);
      expect(jobs).toEqual(Array.from({ length: 4 }, () => [id, 'completed']));
      expect(engine.world.vms[vm]).toMatchObject(size);
      expect([isServing(engine.world.vms[vm]), after(engine, HOUR)]).toEqual([true, []]);
    },
  );

  it('given a virtual machine on a paused node, then its tip does not shut it down, since it could not start again', () => {
    const engine = referenceAt();
    const vm = vmNamed(engine, 'VM-WEB01');
    inject(engine, { kind: 'cpuSurge', vm });
    accepted(engine, 'pauseNode', { host: engine.world.vms[vm].lastHost });
    expect(after(engine, 15 * MINUTE)).toEqual([`vmCpu/${vm} Active`]);
    expect(engine.order('implementTip', ANY)).toMatchObject({ because: 'tip-without-action' });
    accepted(engine, 'resumeNode', { host: engine.world.vms[vm].lastHost });
    accepted(engine, 'implementTip', ANY);
  });

  it('given a checkpoint with memory, then the tip asks to remove it instead of shutting down in vain', () => {
    const engine = referenceAt();
    const vm = vmNamed(engine, 'VM-WEB01');
    accepted(engine, 'createCheckpoint', { vm, checkpoint: 'Tested', description: '' });
    inject(engine, { kind: 'cpuSurge', vm });
    after(engine, 20 * MINUTE);
    expect(tips(engine)).toMatchObject([
      { remedy: null, advice: 'Remove the checkpoints of VM-WEB01, then give it more processors.' },
    ]);
  });

  it('given both domain controllers on one node, when the tip is implemented, then one moves without being saved', () => {
    const engine = referenceAt();
    const vm = vmNamed(engine, 'VM-DC02');
    accepted(engine, 'moveGroup', { group: engine.world.vms[vm].group!, to: hostNamed(engine, 'HVNODE01') });
    expect(after(engine, 10 * MINUTE)).toEqual(['controllers/host:1 Active']);
    accepted(engine, 'implementTip', ANY);
    expect(after(engine, 10 * MINUTE)).toEqual(['controllers/host:1 Resolved']);
    expect(engine.world.vms[vm].lastHost).not.toBe('host:1');
    expect([isServing(engine.world.vms[vm]), eventsOf(engine, 'vmSaving')]).toEqual([true, []]);
  });
});

describe('conditions', () => {
  it('given an overloaded host, then its tip needs three samples and ends with the condition', () => {
    const { engine, fault } = overloaded();
    expect([after(engine, 2 * MINUTE - 1), after(engine, 1)]).toEqual([[], ['hostCpu/host:1 Active']]);
    expect(tips(engine)[0].remedy).toEqual({ kind: 'quick', vm: 'vm:3', to: 'host:2' });
    accepted(engine, 'healFault', { fault });
    expect(states(engine)).toEqual([]);
  });

  it('given that the other node would be overloaded too, then nothing is to be migrated', () => {
    const { engine } = overloaded();
    inject(engine, { kind: 'cpuSurge', vm: 'vm:2' });
    after(engine, 3 * MINUTE);
    expect(tips(engine).map(({ id, remedy }) => [id, remedy])).toEqual([['hostCpu/host:1', null]]);
  });

  it('given a host of R2 that is short of memory, then its largest virtual machine is to migrate live', () => {
    const engine = small({ os: '2008R2', vm: (i) => (i === 2 ? { ramMB: 4_096 } : {}) });
    engine.runUntil(10 * MINUTE + SECOND);
    inject(engine, { kind: 'hostMemoryPressure', host: 'host:1', megabytes: 23_000 });
    expect([after(engine, 2 * MINUTE), after(engine, MINUTE)]).toEqual([[], ['hostMemory/host:1 Active']]);
    expect(tips(engine)[0].remedy).toEqual({ kind: 'live', vm: 'vm:3', to: 'host:2' });
  });

  it('given five virtual machines on one port and an array at 90 %, then both tips only advise', () => {
    const load = { curve: 'flat', iops: 153 } as const;
    const engine = small({ vmsPerNode: 5, vm: () => ({ load }) }, ({ hosts }) => {
      hosts[0].nics.push({ name: 'VM', purpose: 'guest', network: 'Public' });
    });
    after(engine, 2 * MINUTE);
    expect(tips(engine).map(({ text, remedy }) => [text, remedy])).toEqual([
      ['NODE1 has only 1 network port for 5 virtual machines.', null],
      ['MD3000i is close to its limit.', null],
    ]);
  });

  it('given five virtual machines on one port of 10 Gbit/s, then there is no tip', () => {
    const engine = small({ vmsPerNode: 5 }, ({ hosts, networks }) => {
      networks.push({ name: 'Fast', role: 0, subnet: '10.9.0.0/24', purpose: 'guest', gbits: 10 });
      hosts[0].nics.push({ name: 'VM', purpose: 'guest', network: 'Fast' });
    });
    after(engine, 2 * MINUTE);
    expect(tips(engine)).toEqual([]);
  });
});

describe('what becomes of a tip', () => {
  it('given a dismissed tip, when its condition begins again, then it is Active', () => {
    const { engine, fault } = overloaded();
    after(engine, 3 * MINUTE);
    accepted(engine, 'dismissTip', ANY);
    expect(after(engine, MINUTE)).toEqual(['hostCpu/host:1 Dismissed']);
    accepted(engine, 'healFault', { fault });
    inject(engine, { kind: 'cpuSurge', vm: 'vm:1' });
    expect(after(engine, 3 * MINUTE)).toEqual(['hostCpu/host:1 Active']);
  });

  it('given a target that dies during the migration, then the tip has Failed, and says why', () => {
    const { engine } = overloaded();
    after(engine, 3 * MINUTE);
    accepted(engine, 'implementTip', ANY);
    after(engine, 5 * SECOND);
    kill(engine, 'NODE2');
    after(engine, 6 * MINUTE);
    expect(tips(engine)[0]).toMatchObject({ state: 'Failed', error: 'the step "Quick migrate" failed' });
    expect(eventsOf(engine, 'tipNotImplemented')).toHaveLength(1);
  });

  it('given a move that is refused after the shutdown, then the virtual machine is started again', () => {
    const engine = small({ vm: (i) => (i % 2 === 0 ? { app: 'domain-controller' } : {}) });
    after(engine, 3 * MINUTE);
    const { job } = accepted(engine, 'implementTip', ANY);
    accepted(engine, 'pauseNode', { host: 'host:2' });
    expect(after(engine, 10 * MINUTE)).toEqual(['controllers/host:1 Failed']);
    expect([engine.world.jobs[job].state, isServing(engine.world.vms['vm:3'])]).toEqual(['failed', true]);
  });

  it.each([
    ['off', 0, 2],
    ['critical', 1, 2],
    ['all', 1, 3],
  ] as const)(
    'given automatic tips: %s, then %d migration follows, and VM01 has %d processors',
    (automatic, moves, vcpus) => {
      const { engine } = overloaded();
      if (automatic !== 'off') accepted(engine, 'configurePro', { cluster: 'cluster:1', automatic });
      engine.runUntil(2 * HOUR);
      expect([eventsOf(engine, 'migrationStarted').length, engine.world.vms['vm:1'].vcpus]).toEqual([
        moves,
        vcpus,
      ]);
    },
  );

  it('given automatic tips that are switched off again, then nothing stays pending', () => {
    const engine = small();
    for (const automatic of ['all', 'off', 'critical', 'off'] as const)
      accepted(engine, 'configurePro', { cluster: 'cluster:1', automatic });
    engine.runUntil(DAY);
    expect(engine.nextAt()).toBeNull();
  });
});
