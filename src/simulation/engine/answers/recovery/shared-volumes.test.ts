import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { forecastAction } from '../forecast/actions.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, inject } from '../../testing/run.ts';
import { describeDiagnosis } from './describe.ts';

const lun = 'lun:2';

/** VM01 and VM02 are on one volume, which NODE1 coordinates. VM02 can run only on NODE2. */
const onOneVolume = (): Engine => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
  const volume = Object.assign(scenario.arrays[0].luns[1], { kind: 'csv', sizeMB: 500_000, letter: null });
  scenario.clusters[0].os = '2008R2';
  for (const vm of scenario.vms) vm.luns = [volume.name];
  scenario.vms[1].possibleOwners = ['NODE2'];
  return createEngine(scenario);
};

const stagesOf = ({ world }: Engine) => describeDiagnosis(world).plan.stages.map(({ text }) => text);
const blockersOf = ({ world }: Engine) => diagnose(world).machines.map(({ blocker }) => blocker);

describe('file and printer sharing that is off', () => {
  const obstacle = { kind: 'fileSharing', network: 'network:2' };
  const after = (ms: number) => {
    const engine = onOneVolume();
    inject(engine, { kind: 'fileSharingOff', network: 'network:2' });
    engine.runUntil(ms);
    return engine;
  };

  it('while I/O waits, then the diagnosis names it, and does not promise redirection', () => {
    expect(diagnose(after(10 * SECOND).world).stalled).toMatchObject([
      { vms: ['vm:2'], blocker: { obstacle }, mayRedirect: false },
    ]);
  });

  it('once the virtual machine is down, then it is the obstacle, and the plan turns sharing on', () => {
    const engine = after(5 * MINUTE);
    expect(blockersOf(engine)).toMatchObject([{ obstacle, hosts: ['host:2'] }]);
    expect(stagesOf(engine)).toEqual(['Turn on file and printer sharing on the Private network']);
  });
});

describe('maintenance of a shared volume', () => {
  const inMaintenance = () => {
    const engine = onOneVolume();
    accepted(engine, 'startVolumeMaintenance', { lun });
    engine.runUntil(2 * MINUTE);
    return engine;
  };

  it('before it begins, then its forecast names every virtual machine on the volume', () => {
    const { machines } = runToCompletion(
      forecastAction(onOneVolume().world, { action: 'startVolumeMaintenance', lun }),
    );
    expect(machines.map(({ vm }) => vm)).toEqual(['vm:1', 'vm:2']);
  });

  it('while it lasts, then its virtual machines are stopped on purpose, and no plan disturbs it', () => {
    const engine = inMaintenance();
    expect(blockersOf(engine)).toEqual([{ kind: 'stopped', state: 'saved' }]);
    expect(stagesOf(engine)).toEqual([]);
  });

  it('when it has ended, then they are reported as not started, and the plan starts them', () => {
    const engine = inMaintenance();
    accepted(engine, 'stopVolumeMaintenance', { lun });
    engine.runUntil(10 * MINUTE);
    expect(blockersOf(engine)).toEqual([{ kind: 'idle', why: 'volumeMaintenance' }]);
    expect(stagesOf(engine)).toEqual(['Start VM01 and VM02']);
  });

  it('given a virtual machine that is started meanwhile, then it fails, and the plan ends the maintenance', () => {
    const engine = inMaintenance();
    accepted(engine, 'startVm', { vm: 'vm:1' });
    engine.runUntil(10 * MINUTE);
    expect(blockersOf(engine)[0]).toMatchObject({ obstacle: { kind: 'lun', why: 'maintenance' } });
    expect(stagesOf(engine)[0]).toBe('Turn off maintenance for LUN01');
  });
});
