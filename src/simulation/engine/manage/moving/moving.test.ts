import { describe, expect, it } from 'vitest';
import type { Scenario, ScenarioVm } from '../../../domain/scenario.ts';
import { MINUTE } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { MoveChoice, MoveForecast } from '../../../domain/machines/vm-move.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, eventsOf, firstAt, inject, kill } from '../../testing/run.ts';
import { forecastMove } from '../../answers/forecast/move.ts';

/** VM01 and VM02 run in a cluster of two nodes, on lun:2 and lun:3. NODE3 is a single host with VM03 on lun:4. */
const opened = (vm: Partial<ScenarioVm> = {}, change?: (scenario: Scenario) => void): Engine => {
  const scenario = datacenter({ nodes: 3, vmsPerNode: 1, vm: (i) => (i === 0 ? vm : {}) });
  scenario.clusters[0].nodes.pop();
  change?.(scenario);
  return createEngine(scenario);
};

const choice = (more: Partial<MoveChoice> = {}): MoveChoice => ({
  vm: 'vm:1',
  to: null,
  transfer: null,
  lun: null,
  newLunMB: null,
  ...more,
});
const COPY = choice({ to: 'host:3', transfer: 'network' });
/** The disk and the memory file, at the 80 MB/s of one iSCSI path. */
const FILES_MB = 40_960 + 2_048;
const COPY_MS = Math.ceil(FILES_MB / 0.08);

const runTo = (engine: Engine, at: number): void => {
  engine.runUntil(at);
  expect(checkInvariants(engine.world)).toEqual([]);
};

describe('a move with the files', () => {
  it.each([COPY, choice({ to: 'host:3' }), choice()])(
    'given %o, then its forecast is its one planned outage',
    (asked) => {
      const engine = opened();
      const { duration } = runToCompletion(forecastMove(engine.world, asked)) as MoveForecast;
      accepted(engine, 'moveVm', asked);
      runTo(engine, 15 * MINUTE);
      expect(engine.world.vms['vm:1'].pastOutages).toMatchObject([
        { from: 0, to: duration!.ms, planned: true },
      ]);
    },
  );

  it('given a copy, then it takes its size over its rate, and the space moves from one LUN to the other', () => {
    const engine = opened();
    accepted(engine, 'moveVm', COPY);
    runTo(engine, 15 * MINUTE);
    expect(firstAt(engine, 'vmMoved') - firstAt(engine, 'moveCopying')).toBe(COPY_MS);
    expect(engine.world.luns['lun:2']).toMatchObject({ usedMB: 0, vms: [], cluster: 'cluster:1' });
    expect(engine.world.luns['lun:4']).toMatchObject({ usedMB: 2 * FILES_MB, incoming: [] });
  });

  it('given another LUN, then it keeps the settings of its group and of its resource', () => {
    const settings = { antiAffinity: ['web'], autoStart: false, failoverThreshold: 5 };
    const engine = opened({ ...settings, preferredOwners: ['NODE2'], possibleOwners: ['NODE1'] });
    accepted(engine, 'moveVm', choice());
    runTo(engine, 15 * MINUTE);
    const { group, resource, luns } = engine.world.vms['vm:1'];
    expect(engine.world.luns[luns[0]].name).toBe('LUN VM01');
    expect(engine.world.groups[group!]).toMatchObject({ ...settings, preferredOwners: ['node:2'] });
    expect(engine.world.resources[resource!].possibleOwners).toEqual(['node:1']);
  });

  it('given a target whose controller fails over, then the copy waits for those 30 s and continues', () => {
    const engine = opened();
    accepted(engine, 'moveVm', choice({ to: 'host:3', newLunMB: 61_440 }));
    engine.runUntil(MINUTE);
    // The source is on controller B, and the new fifth LUN on A.
    inject(engine, { kind: 'controllerFailover', array: 'array:1', controller: 'A' });
    runTo(engine, 15 * MINUTE);
    expect(firstAt(engine, 'vmMoved') - firstAt(engine, 'moveCopying')).toBe(COPY_MS + 30_000);
  });

  it('given Cancel while it is being saved, then it is restored, and the space is free again', () => {
    const engine = opened();
    const { job } = accepted(engine, 'moveVm', COPY);
    engine.runUntil(2_000);
    accepted(engine, 'cancelJob', { job });
    runTo(engine, 2 * MINUTE);
    expect(engine.world.vms['vm:1']).toMatchObject({ luns: ['lun:2'], move: null, outage: null });
    expect(engine.world.luns['lun:4'].usedMB).toBe(FILES_MB);
  });

  it('given Cancel while it is being saved, then its target cannot be removed before the move is undone', () => {
    const engine = opened({}, ({ vms }) => vms.pop());
    accepted(engine, 'cancelJob', accepted(engine, 'moveVm', COPY));
    expect(engine.order('removeHost', { host: 'host:3' })).toMatchObject({ because: 'host-is-busy' });
    runTo(engine, 2 * MINUTE);
    accepted(engine, 'removeHost', { host: 'host:3' });
  });

  it('given a target that has no memory left at the end, then it stays and runs at its source', () => {
    const engine = opened({ ramMB: 16_384 }, ({ vms }) =>
      Object.assign(vms[2], { ramMB: 20_480, state: 'off' }),
    );
    accepted(engine, 'moveVm', choice({ to: 'host:3' }));
    accepted(engine, 'startVm', { vm: 'vm:3' });
    runTo(engine, 15 * MINUTE);
    expect(eventsOf(engine, 'moveFailed')[0].data!.why).toMatch(
      /^VM01 needs \d+ MB, but NODE3 has only \d+ MB free$/,
    );
    expect(isServing(engine.world.vms['vm:1']) && engine.world.vms['vm:1'].lastHost).toBe('host:1');
  });

  it('given a move from a single host into a cluster, then it survives the death of its node', () => {
    const engine = opened();
    accepted(engine, 'moveVm', choice({ vm: 'vm:3', to: 'host:1' }));
    engine.runUntil(5 * MINUTE);
    kill(engine, 'NODE1');
    runTo(engine, 15 * MINUTE);
    expect(engine.world.vms['vm:3']).toMatchObject({ lastHost: 'host:2', outage: null });
  });

  it('given one that failed to start for lack of space, when it moves to a larger LUN, then it starts there', () => {
    const engine = opened({ state: 'off' });
    inject(engine, { kind: 'lunFill', lun: 'lun:2', freeMB: 1_024 });
    accepted(engine, 'startVm', { vm: 'vm:1' });
    engine.runUntil(5 * MINUTE);
    accepted(engine, 'moveVm', choice());
    runTo(engine, 20 * MINUTE);
    expect(isServing(engine.world.vms['vm:1'])).toBe(true);
  });

  it('given a single host that dies as the source, then the downtime becomes unplanned', () => {
    const engine = opened();
    accepted(engine, 'moveVm', choice({ vm: 'vm:3', to: 'host:1', transfer: 'network' }));
    engine.runUntil(MINUTE);
    kill(engine, 'NODE3');
    runTo(engine, 2 * MINUTE);
    expect(engine.world.vms['vm:3']).toMatchObject({ phase: { kind: 'saved' }, outage: { planned: false } });
  });
});
