import { describe, expect, it } from 'vitest';
import { mismatchInAction } from '../../domain/actions/shape-check.ts';
import { KINDS } from '../../domain/records.ts';
import { createEngine } from '../../engine/engine.ts';
import { storedForm } from '../../engine/stored/form.ts';
import kept from '../../engine/stored/shape.json' with { type: 'json' };
import { randomRun } from '../../engine/testing/random-run.ts';
import { randomScenario } from '../../engine/testing/random-scenario.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createShapeCheck } from './shape-check.ts';

const checkShape = createShapeCheck(kept.shape);
const { shape } = kept as { shape: Record<string, string> };

describe('values and the types that they are stored as', () => {
  it('given what random datacenters have become, when it is looked at, then all of it fits', () => {
    for (let i = 0; i < sampleSize(3, 25); i += 1) {
      const seed = `fits-${i}`;
      const engine = createEngine(randomScenario(seed), { seed });
      for (const { at, name, args } of randomRun(seed).journal) {
        engine.runUntil(at);
        engine.order(name, args as never);
        expect([name, mismatchInAction({ name, args })]).toEqual([name, null]);
        const state = storedForm(engine.world);
        expect(checkShape('StoredWorld', state)).toBeNull();
        for (const kind of KINDS)
          for (const record of state.records[kind])
            expect([kind, checkShape(shape[`Entities.${kind}`], record)]).toEqual([kind, null]);
      }
    }
  });

  type Plain = Record<string, never>;
  it.each<[string, (vm: Plain) => unknown, string]>([
    ['a number that is text', (vm) => ({ ...vm, ramMB: '2048' }), '.ramMB'],
    ['a number that is none', (vm) => ({ ...vm, ramMB: Number.NaN }), '.ramMB'],
    ['a field that is missing', (vm) => ({ ...vm, vcpus: undefined }), '.vcpus'],
    ['an id of another kind', (vm) => ({ ...vm, lastHost: 'vm:1' }), '.lastHost'],
    ['a list that is an object', (vm) => ({ ...vm, luns: {} }), '.luns'],
    ['an unknown word', (vm) => ({ ...vm, offlineAction: 'explode' }), '.offlineAction'],
    ['an unknown phase', (vm) => ({ ...vm, phase: { kind: 'gone', since: 0 } }), '.phase.kind'],
    ['a phase without its host', (vm) => ({ ...vm, phase: { kind: 'running', since: 0 } }), '.phase.on'],
    [
      'a disk without its size',
      (vm) => ({ ...vm, disks: [{ lun: 'lun:1', type: 'fixed' }] }),
      '.disks[0].sizeMB',
    ],
    ['nothing at all', () => null, ''],
  ])('given a virtual machine with %s, when it is looked at, then the place is named', (_, change, path) => {
    const [vm] = storedForm(createEngine(randomScenario('misfit')).world).records.vms;
    expect(checkShape('Vm', change(vm as unknown as Plain))).toBe(path);
  });
});
