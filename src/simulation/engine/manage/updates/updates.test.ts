/** Rolling updates, in the reference datacenter and under faults. Expected figures follow from docs/rules/updates.md. */
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../domain/faults.ts';
import { refusalText, type Refusal } from '../../../domain/refusals.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { DEFAULT_UPDATE, type UpdateSettings } from '../../../domain/hosts/updates.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { createEngine, reopenEngine, type Engine } from '../../engine.ts';
import { countOf } from '../../answers/forecast/quorum-forecast.ts';
import { checkInvariants } from '../../invariants.ts';
import { stateHash } from '../../kernel/hash.ts';
import { answer } from '../../answers/queries.ts';
import { storedForm } from '../../stored/form.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { referenceAt } from '../../../../testing/datacenters/reference.ts';
import { accepted, eventsOf, inject, vmNamed } from '../../testing/run.ts';
import { neededBy, offeredIn } from './wsus.ts';

const cluster = 'cluster:1';
const small = (shape: Partial<Shape> = {}) => createEngine(datacenter({ nodes: 3, vmsPerNode: 1, ...shape }));
const update = (engine: Engine, settings: Partial<UpdateSettings> = {}) =>
  accepted(engine, 'updateCluster', { cluster, ...DEFAULT_UPDATE, ...settings }).job;

const finish = (engine: Engine, watch = () => {}): void => {
  while (engine.world.clusters[cluster].updateRun !== null) {
    engine.runUntil(engine.nextAt()!);
    watch();
  }
};

const levels = ({ world }: Engine) => Object.values(world.hosts).map(({ updateLevel }) => updateLevel);
const paused = ({ world }: Engine) => Object.values(world.nodes).filter((node) => node.paused);
const places = ({ world }: Engine) => Object.values(world.vms).map(({ lastHost }) => lastHost);

const levelsResult = (engine: Engine) =>
  answer(engine, 'validation', { cluster })!.tests.find(
    ({ name }) => name === 'Validate Software Update Levels',
  )!.result;

describe('the update of the reference datacenter, before the virtual machines are spread again', () => {
  const engine = referenceAt();
  const { world } = engine;
  const controllers = Object.values(world.vms).filter(({ app }) => app === 'domain-controller');
  const forecast = answer(engine, 'updateForecast', { cluster, updates: 'next', afterward: 'stay' });
  const job = update(engine, { afterward: 'stay' });
  const worst = { out: 0, votes: Infinity, controllers: Infinity };
  finish(engine, () => {
    const out = Object.values(world.nodes).filter((node) => node.paused || node.phase.kind !== 'active');
    worst.out = Math.max(worst.out, out.length);
    worst.votes = Math.min(worst.votes, countOf(world, cluster)!.votes);
    worst.controllers = Math.min(worst.controllers, controllers.filter(isServing).length);
  });
  const outagesOf = (name: string) =>
    world.outages.past.filter(({ vm }) => vm === vmNamed(engine, name)).map(({ from, to }) => to - from);
  const downtimeMs = world.outages.past.reduce((sum, { from, to }) => sum + to - from, 0);

  it('given four nodes, then 20 moves and 77 minutes are needed, with one node out at most and 4 of 5 votes', () => {
    expect(world.jobs[job].state).toBe('completed');
    const moves = eventsOf(engine, 'groupOwnerChanged').filter(
      ({ ids }) => world.groups[ids.group!].kind === 'vm',
    );
    expect(moves).toHaveLength(20);
    expect(Math.abs(world.now / (77 * MINUTE) - 1)).toBeLessThan(0.1);
    expect(worst).toMatchObject({ out: 1, votes: 4 });
  });

  it('given quick migration, then mail is down twice for 86 s, the smallest once for 17 s, and all for 15 minutes', () => {
    const near = (seconds: number) =>
      expect.toSatisfy((ms: number) => Math.abs(ms / SECOND / seconds - 1) < 0.05);
    expect(outagesOf('VM-EX01')).toEqual([near(86), near(86)]);
    expect(outagesOf('VM-LGY01')).toEqual([near(17)]);
    expect(downtimeMs).toEqual(near(15 * 60));
    expect(world.outages.past.filter(({ planned }) => !planned)).toEqual([]);
  });

  it('given two domain controllers, then neither is ever saved, and one is always available', () => {
    const saved = eventsOf(engine, 'vmSaving').filter(({ ids }) =>
      controllers.some(({ id }) => id === ids.vm),
    );
    expect([saved, worst.controllers]).toEqual([[], 1]);
  });

  it('given the end of the job, then all nodes have the same level, and validation agrees', () => {
    expect([levels(engine).slice(0, 4), levelsResult(engine)]).toEqual([[1, 1, 1, 1], 'Success']);
  });

  it('given its forecast, then time, moves and downtime were as predicted', () => {
    expect([forecast.ms, forecast.moves.length, forecast.downtimeMs, forecast.stops]).toEqual([
      world.now,
      20,
      downtimeMs,
      null,
    ]);
    expect(forecast.nodes.reduce((sum, { ms }) => sum + ms!, 0)).toBe(world.now);
  });
});

describe('what keeps a node from its turn', () => {
  it('given 16 GB in each node, then HVNODE01 is not paused, because VM-EX01 fits on no other node', () => {
    const engine = referenceAt();
    for (const host of Object.values(engine.world.hosts)) host.ramMB = 16_384;
    const reply = engine.order('updateCluster', { cluster, ...DEFAULT_UPDATE });
    expect(refusalText(reply as Refusal).reason).toMatch(
      /^HVNODE01 .* VM-EX01 cannot move: .* enough memory/,
    );
    expect(paused(engine)).toEqual([]);
  });

  it('given a later node that cannot be emptied, then the forecast and the job name its virtual machine', () => {
    const engine = small({ vm: (i) => (i === 1 ? { possibleOwners: ['NODE2'] } : {}) });
    const { stops } = answer(engine, 'updateForecast', { cluster, ...DEFAULT_UPDATE });
    update(engine);
    finish(engine);
    expect(stops).toMatch(/^VM02 cannot move/);
    expect(eventsOf(engine, 'updateStopped').map(({ data }) => data!.reason)).toEqual([stops]);
    expect([levels(engine), eventsOf(engine, 'nodePaused').length]).toEqual([[1, 0, 0], 1]);
  });

  it('given that the other domain controller is off, then the last one is not shut down', () => {
    const engine = small({ vm: (i) => ({ app: 'domain-controller', state: i === 0 ? 'running' : 'off' }) });
    const reply = engine.order('updateCluster', { cluster, ...DEFAULT_UPDATE });
    expect(refusalText(reply as Refusal).reason).toContain('VM01 is the only domain controller');
  });

  it('given a guest cluster, then its application moves before its member is saved, and never fails', () => {
    const engine = small({ guests: {} });
    const job = update(engine);
    finish(engine);
    expect(engine.world.jobs[job].state).toBe('completed');
    expect(eventsOf(engine, 'applicationMoves')).not.toEqual([]);
    expect(eventsOf(engine, 'applicationFailsOver')).toEqual([]);
  });
});

describe('the end of an update', () => {
  it.each([
    ['stay', ['host:2', 'host:1', 'host:2']],
    ['spread', ['host:2', 'host:1', 'host:3']],
    ['return', ['host:1', 'host:2', 'host:3']],
  ] as const)('given %s, then the virtual machines are on %j', (afterward, expected) => {
    const engine = small();
    update(engine, { afterward });
    finish(engine);
    expect(places(engine)).toEqual(expected);
    engine.runUntil(engine.world.now + HOUR);
    expect(engine.nextAt()).toBeNull();
  });

  it('given a node with updates of its own, then the others get them too, and the fault is over', () => {
    const engine = small();
    inject(engine, { kind: 'patchDrift', host: 'host:2' });
    expect(levelsResult(engine)).toBe('Warning');
    update(engine);
    finish(engine);
    expect(eventsOf(engine, 'updatesInstalling').map(({ data }) => data!.count)).toEqual([2, 1, 2]);
    expect([engine.world.faults, levelsResult(engine)]).toEqual([{}, 'Success']);
  });

  it('given a stored datacenter in the middle of an update, then it ends like the one that went on', () => {
    const engine = small();
    update(engine);
    engine.runUntil(20 * MINUTE);
    const reopened = reopenEngine(storedForm(engine.world), null);
    for (const one of [engine, reopened]) finish(one);
    expect(stateHash(reopened.world)).toBe(stateHash(engine.world));
  });
});

describe('an update that is disturbed at any moment', () => {
  // Every stage of the first two turns, which take about 12 minutes each.
  const MOMENTS = [1, 30, 200, 470, 486, 600, 690, 750, 800, 1_300].map((seconds) => seconds * SECOND);
  const FAULTS: Fault[] = [
    { kind: 'nodePowerLoss', host: 'host:1' },
    { kind: 'nodePowerLoss', host: 'host:3' },
    { kind: 'arrayDown', array: 'array:1' },
  ];

  it.each(MOMENTS)(
    'given Cancel after %d ms, then all nodes are Up, and a new job completes the update',
    (at) => {
      const engine = small();
      const job = update(engine);
      engine.runUntil(at);
      accepted(engine, 'cancelJob', { job });
      engine.runUntil(at + 10 * MINUTE);
      expect([paused(engine), Object.values(engine.world.vms).every(isServing)]).toEqual([[], true]);
      update(engine);
      finish(engine);
      expect(levels(engine)).toEqual([1, 1, 1]);
      expect(eventsOf(engine, 'updatesInstalled')).toHaveLength(3);
    },
  );

  it.each(FAULTS)(
    'given $kind, then the job fails with a reason, and a paused node is explained',
    (fault) => {
      for (const at of MOMENTS) {
        const engine = small();
        const job = update(engine);
        engine.runUntil(at);
        inject(engine, fault);
        finish(engine);
        expect([engine.world.jobs[job].error, checkInvariants(engine.world)]).toEqual([
          eventsOf(engine, 'updateStopped')[0].id,
          [],
        ]);
        const pausedHosts = eventsOf(engine, 'nodeLeftPaused').map(({ ids }) => ids.host);
        expect(paused(engine).map(({ host }) => host)).toEqual(pausedHosts);
      }
    },
  );
});

describe('what WSUS offers', () => {
  const at = (now: number) =>
    offeredIn({ datacenter: { name: '', description: '', startsAt: '2008-11-03T08:00:00' }, now });

  it('given 3 November 2008, then three updates wait, and the next one comes on Tuesday the 11th', () => {
    const patchDay = 8 * DAY + 2 * HOUR;
    expect([at(0).updates.length, at(0).nextPatchDayAt, at(patchDay).updates.length]).toEqual([
      3,
      patchDay,
      4,
    ]);
  });

  it.each([
    ['Core', 17, 9],
    ['Full', 22, 11],
  ] as const)('given a year, then %s needs %d updates and %d restarts', (install, count, restarts) => {
    const needed = neededBy({ updateLevel: 3, install }, at(365 * DAY).updates);
    const days = new Set(needed.flatMap((one) => (one.needsRestart ? one.publishedAt : [])));
    expect([needed.length, days.size]).toEqual([count, restarts]);
  });

  it('given Server Core and only updates without a restart, then no node is paused', () => {
    const engine = small({ install: 'Core' });
    engine.runUntil(110 * DAY);
    update(engine, { updates: 'all' });
    // The updates of March: time zones, and Internet Explorer.
    engine.runUntil(130 * DAY);
    const job = update(engine, { updates: 'all' });
    finish(engine);
    expect([engine.world.jobs[job].state, eventsOf(engine, 'nodePaused').length]).toEqual(['completed', 3]);
    expect(engine.world.now - 130 * DAY).toBe(3 * 7 * MINUTE);
  });
});
