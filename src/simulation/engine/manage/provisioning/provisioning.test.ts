import { describe, expect, it } from 'vitest';
import type { PlannedDeployment } from '../../../domain/machines/deployment.ts';
import type { Scenario, TimedAction } from '../../../domain/scenario.ts';
import { HOUR, MINUTE, SECOND } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { diagnose } from '../../answers/diagnosis/diagnose.ts';
import { createEngine, reopenEngine, type Engine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import { stateHash } from '../../kernel/hash.ts';
import { named } from '../../checks/names.ts';
import { runTimedAction } from '../../wiring/by-name.ts';
import { storedForm } from '../../stored/form.ts';
import { datacenter, type Shape } from '../../testing/datacenters.ts';
import { eventsOf, firstAt, kill } from '../../testing/run.ts';
import { forecastDeployment } from '../../answers/forecast/deployment.ts';

const THREE: Shape = { nodes: 3, vmsPerNode: 1, fabric: 'fc-4g' };
const engineOf = (shape: Partial<Shape> = {}) => createEngine(datacenter({ ...THREE, ...shape }));

const give = (engine: Engine, order: object) =>
  expect(runTimedAction(engine, { at: 0, start: true, ...order } as TimedAction)).toMatchObject({ ok: true });
const create = (engine: Engine, name: string, more: object = {}) =>
  give(engine, { do: 'createVm', name, source: 'Windows Server 2008', ...more });
const vmOf = ({ world }: Engine, name: string) => named(world, 'vms', name)!;

/** The 9,216 MB of the template over one port of 110 MB/s. */
const COPY_MS = Math.ceil(9_216_000 / 110);

describe('a new virtual machine', () => {
  it.each([
    ['one copy', ['NODE1'], COPY_MS],
    ['two to the same host', ['NODE1', 'NODE1'], 2 * COPY_MS],
    ['three that share the 220 MB/s of the library', ['NODE1', 'NODE2', 'NODE3'], 1.5 * COPY_MS],
  ])('given %s, then the files take as long as the narrowest link allows', (_, hosts, ms) => {
    const engine = engineOf();
    hosts.forEach((host, i) => create(engine, `NEW${i}`, { host }));
    engine.runUntil(10 * MINUTE);
    expect(firstAt(engine, 'vmSettingUp')).toBeCloseTo(ms, -1);
    expect(firstAt(engine, 'vmCreated')).toBeCloseTo(ms + 90 * SECOND, -1);
  });

  it('given its files are being copied, then the diagnosis says that it is being created', () => {
    const engine = engineOf();
    create(engine, 'NEW');
    engine.runUntil(10 * SECOND);
    expect(diagnose(engine.world).machines).toMatchObject([
      { blocker: { kind: 'stopped', state: 'being created' } },
    ]);
  });

  it('given several in the same instant, then they are spread over the hosts', () => {
    const engine = engineOf();
    for (const name of ['A', 'B', 'C']) create(engine, name);
    expect(new Set(['A', 'B', 'C'].map((name) => vmOf(engine, name).lastHost)).size).toBe(3);
  });

  it('given the forecast while another copy runs, then it is available at that time, on that host and LUN', () => {
    const engine = engineOf({ profile: 'calibrated' });
    give(engine, { do: 'cloneVm', vm: 'VM01', name: 'FIRST', host: 'NODE2' });
    const anywhere = { host: null, lun: null, newLun: null, highlyAvailable: null, start: true };
    const args = { vm: 'vm:1', name: 'SECOND', ...anywhere } as const;
    const hash = stateHash(engine.world);
    const { plan } = runToCompletion(
      forecastDeployment(engine.world, {
        action: 'cloneVm',
        ...args,
      } satisfies PlannedDeployment),
    );
    expect(stateHash(engine.world)).toBe(hash);
    const { copyMs, setupMs, startMs } = plan!.times!;
    engine.order('cloneVm', args);
    engine.runUntil(copyMs + setupMs + startMs - 1);
    expect(isServing(vmOf(engine, 'SECOND'))).toBe(false);
    engine.runUntil(copyMs + setupMs + startMs);
    const vm = vmOf(engine, 'SECOND');
    expect([isServing(vm), vm.lastHost, engine.world.luns[vm.luns[0]].name]).toEqual([
      true,
      plan!.host,
      plan!.lun.name,
    ]);
  });

  it('given the same settings as one from a file, when their host dies, then both have the same outage', () => {
    const settings = { guest: 'windows-2008-full', app: 'file-server', ramMB: 2_048, vcpus: 2 };
    const created = engineOf();
    give(created, { do: 'createVm', name: 'VM04', host: 'NODE1', ...settings });
    const scenario = datacenter({ ...THREE, vmsPerNode: 2 });
    const fromFile = createEngine({ ...scenario, vms: scenario.vms.slice(0, 4) });
    const [one, other] = [created, fromFile].map((engine) => {
      engine.runUntil(HOUR);
      kill(engine, 'NODE1');
      engine.runUntil(2 * HOUR);
      const { pastOutages, lastHost, usedMB, subnet, diskMB } = vmOf(engine, 'VM04');
      return {
        outages: pastOutages.map(({ from, to, memory }) => [from, to, memory]),
        lastHost,
        usedMB,
        subnet,
        diskMB,
      };
    });
    expect(one.outages).toHaveLength(1);
    expect(one).toEqual(other);
  });

  it.each([30 * SECOND, 2 * MINUTE])(
    'given a state that is stored after %i ms, when it is opened, then it ends the same',
    (at) => {
      const engine = engineOf();
      create(engine, 'NEW');
      engine.runUntil(at);
      const opened = reopenEngine(
        JSON.parse(JSON.stringify(storedForm(engine.world))) as { version: number },
        null,
      );
      for (const one of [engine, opened]) one.runUntil(10 * MINUTE);
      expect(isServing(vmOf(opened, 'NEW'))).toBe(true);
      expect(stateHash(opened.world)).toBe(stateHash(engine.world));
    },
  );

  it.each([30 * SECOND, 2 * MINUTE])(
    'given a job that is canceled after %i ms, then nothing is left of it',
    (at) => {
      const engine = engineOf();
      const contents = ({ world }: Engine) => [
        Object.keys(world.vms),
        Object.keys(world.luns),
        Object.keys(world.flows),
      ];
      const before = contents(engine);
      create(engine, 'NEW');
      engine.runUntil(at);
      engine.order('cancelJob', { job: 'job:1' });
      expect(contents(engine)).toEqual(before);
      expect(eventsOf(engine, 'vmNotCreated')).toMatchObject([{ data: { why: 'the job was canceled' } }]);
      expect(checkInvariants(engine.world)).toEqual([]);
    },
  );

  it('given a host that entered maintenance mode meanwhile, then it is complete but stays off', () => {
    const engine = engineOf();
    create(engine, 'NEW', { host: 'NODE1' });
    give(engine, { do: 'startMaintenanceMode', host: 'NODE1', machines: 'save' });
    engine.runUntil(10 * MINUTE);
    expect(vmOf(engine, 'NEW')).toMatchObject({ fileWork: null, phase: { kind: 'off' } });
    expect(eventsOf(engine, 'newVmLeftOff')).toHaveLength(1);
  });

  it('given a node that was paused meanwhile, then it starts on another one', () => {
    const engine = engineOf();
    create(engine, 'NEW', { host: 'NODE1' });
    engine.order('pauseNode', { host: 'host:1' });
    engine.runUntil(10 * MINUTE);
    expect(isServing(vmOf(engine, 'NEW'))).toBe(true);
    expect(vmOf(engine, 'NEW').lastHost).not.toBe('host:1');
  });
});

describe('a clone', () => {
  it.each(PRODUCT_DATACENTERS.map((it): [string, Scenario] => [it.name, it]))(
    'given %s and nothing but a name, then it is created like its source, and nothing has an outage',
    (_, scenario) => {
      const engine = createEngine({ ...scenario, orders: [] });
      const { name, guest, app, ramMB, diskMB, group } = engine.world.vms['vm:1'];
      give(engine, { do: 'cloneVm', vm: name, name: 'COPY', start: false });
      engine.runUntil(HOUR);
      expect(vmOf(engine, 'COPY')).toMatchObject({
        guest,
        app,
        ramMB,
        diskMB,
        fileWork: null,
        phase: { kind: 'off' },
      });
      expect(vmOf(engine, 'COPY').group === null).toBe(group === null);
      expect(
        Object.values(engine.world.vms).flatMap((vm) => [vm.outage ?? [], vm.pastOutages].flat()),
      ).toEqual([]);
      expect(checkInvariants(engine.world)).toEqual([]);
    },
  );

  it('given a cluster with shared volumes, then it needs no new LUN', () => {
    const luns = [1, 2, 3].map((n) => ({
      name: `LUN0${n}`,
      sizeMB: n * 102_400,
      letter: null,
      kind: 'csv' as const,
    }));
    const engine = engineOf({ os: '2008R2', quorumModel: 'NM', array: { luns } });
    give(engine, { do: 'cloneVm', vm: 'VM01', name: 'COPY' });
    expect(vmOf(engine, 'COPY').luns).toEqual([named(engine.world, 'luns', 'LUN03')!.id]);
  });

  it('given a source that is deleted, when its host is removed at once, then that waits for the copy to end', () => {
    const engine = engineOf({ vm: () => ({ state: 'off', highlyAvailable: false }) });
    give(engine, { do: 'evictNode', host: 'NODE3' });
    engine.runUntil(MINUTE);
    give(engine, { do: 'cloneVm', vm: 'VM03', name: 'COPY', host: 'NODE1' });
    give(engine, { do: 'deleteVm', vm: 'VM03', keepLuns: false });
    expect(engine.order('removeHost', { host: 'host:3' })).toMatchObject({ because: 'host-is-busy' });
  });

  it('given a source that is deleted meanwhile, then the job fails and says so', () => {
    const engine = engineOf({ vm: () => ({ state: 'off' }) });
    give(engine, { do: 'cloneVm', vm: 'VM01', name: 'COPY' });
    give(engine, { do: 'deleteVm', vm: 'VM01', keepLuns: false });
    engine.runUntil(MINUTE);
    expect(engine.world.jobs['job:1'].state).toBe('failed');
    expect(eventsOf(engine, 'vmNotCreated')).toMatchObject([
      { data: { why: 'its source no longer exists' } },
    ]);
  });
});

describe('a virtual machine in the library', () => {
  const settingsOf = (engine: Engine) => {
    const { guest, app, ramMB, vcpus, diskMB, offlineAction, integration, group } = vmOf(engine, 'VM01');
    return { guest, app, ramMB, vcpus, diskMB, offlineAction, integration, isClustered: group !== null };
  };
  const stopped = () =>
    engineOf({
      vm: () => ({ state: 'off', offlineAction: 'shutDown', integrationServices: { timeSync: false } }),
    });

  it('given one that is stored and deployed, then it has its settings again and has left the library', () => {
    const engine = stopped();
    const before = settingsOf(engine);
    give(engine, { do: 'storeVm', vm: 'VM01' });
    engine.runUntil(HOUR);
    give(engine, { do: 'deployVm', libraryItem: 'VM01' });
    engine.runUntil(2 * HOUR);
    expect(settingsOf(engine)).toEqual(before);
    expect(named(engine.world, 'library', 'VM01')).toBeUndefined();
  });

  it('given a host that dies during the copy, then the job fails and the virtual machine stays', () => {
    const engine = stopped();
    give(engine, { do: 'storeVm', vm: 'VM01' });
    engine.runUntil(MINUTE);
    kill(engine, 'NODE1');
    engine.runUntil(HOUR);
    expect([engine.world.jobs['job:1'].state, vmOf(engine, 'VM01').fileWork]).toEqual(['failed', null]);
    expect(named(engine.world, 'library', 'VM01')).toBeUndefined();
  });
});
