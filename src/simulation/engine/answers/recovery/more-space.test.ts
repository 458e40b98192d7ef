import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../domain/units.ts';
import { createEngine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, inject } from '../../testing/run.ts';
import { describeDiagnosis } from './describe.ts';

/** The checkpoint of VM01 grows by 6,000 MB an hour, on a LUN that has 2,944 MB left for it. */
const filled = (capacityMB?: number) => {
  const vm = () => ({ changesMBPerHour: 6_000 });
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1, vm, array: { capacityMB } });
  scenario.arrays[0].luns[1].sizeMB = 48_000;
  const engine = createEngine(scenario);
  accepted(engine, 'createCheckpoint', { vm: 'vm:1', checkpoint: 'Forgotten', description: '' });
  engine.runUntil(HOUR);
  return engine;
};

describe('the recovery plan', () => {
  it('given a LUN that no repair makes room on, then it extends the LUN by a tenth, in whole GB, and resumes', () => {
    const { plan, orders } = describeDiagnosis(filled().world);
    expect(orders).toMatchObject([
      { do: 'extendLun', lun: 'LUN01', sizeMB: 52 * 1_024 },
      { do: 'resumeVm', vm: 'VM01' },
    ]);
    expect(plan.stages[0].text).toBe('Extend LUN01 to 52 GB');
    expect(plan.back).toEqual(['vm:1']);
  });

  it('given that the array is full too, then it promises nothing', () => {
    const { plan } = describeDiagnosis(filled(512 + 48_000 + 102_400).world);
    expect(plan).toMatchObject({ stages: [], lost: ['vm:1'] });
  });

  it('given a LUN that a fault has filled, then it frees the space instead', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
    inject(engine, { kind: 'lunFill', lun: 'lun:2', freeMB: 100 });
    engine.runUntil(MINUTE);
    expect(describeDiagnosis(engine.world).orders.map((action) => action.do)).toEqual([
      'healFault',
      'resumeVm',
    ]);
  });

  it('given a copy that takes longer than a plan usually waits, then its virtual machine is expected back', () => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 1, vm: () => ({ diskMB: 500_000 }) });
    for (const lun of scenario.arrays[0].luns.slice(1)) lun.sizeMB = 600_000;
    const engine = createEngine(scenario);
    accepted(engine, 'moveVm', { vm: 'vm:1', to: null, transfer: null, lun: null, newLunMB: null });
    engine.runUntil(MINUTE);
    expect(describeDiagnosis(engine.world).plan).toMatchObject({ stages: [], back: ['vm:1'], lost: [] });
  });
});
