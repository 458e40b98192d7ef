import { expect, it } from 'vitest';
import { PRESETS } from '../../../domain/targets/targets.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { createEngine, reopenEngine } from '../../engine.ts';
import { storedForm } from '../../stored/form.ts';
import { accepted } from '../../testing/run.ts';
import { targetsIn } from './targets.ts';

const opened = (name: string) => createEngine(productDatacenter(name));

it('given no targets, when they are set and one is changed, then the others stay, also in the stored state', () => {
  const engine = opened('two-node');
  accepted(engine, 'setTargets', { alreadyOwned: true });
  expect(targetsIn(engine.world).targets).toBeNull();
  accepted(engine, 'setTargets', PRESETS.critical.targets);
  accepted(engine, 'setTargets', { siteMinutes: null });
  expect(targetsIn(reopenEngine(storedForm(engine.world), null).world)).toMatchObject({
    targets: { ...PRESETS.critical.targets, siteMinutes: null },
    alreadyOwned: true,
  });
});

it.each([-1, NaN, Infinity, 43_201])(
  'given a target of %d minutes, then it is refused by its field, and nothing changes',
  (storageMinutes) => {
    const engine = opened('two-node');
    expect(engine.order('setTargets', { hostMinutes: 5, storageMinutes, alreadyOwned: true })).toMatchObject({
      because: 'bad-figure',
      field: 'storageMinutes',
    });
    expect(targetsIn(engine.world)).toMatchObject({ targets: null, alreadyOwned: false });
  },
);

it.each(['fuel-company', 'software-company'])(
  'given %s, then its targets are our assumption until one is changed',
  (name) => {
    const engine = opened(name);
    accepted(engine, 'setTargets', { alreadyOwned: true });
    expect(targetsIn(engine.world).targetsAssumed).toBe(true);
    accepted(engine, 'setTargets', { hostMinutes: 60 });
    expect(targetsIn(engine.world).targetsAssumed).toBe(false);
  },
);

it('given targets that were stored without what stays, then they open whole, and keep a later choice', () => {
  const engine = opened('fuel-company');
  const reopened = () => targetsIn(reopenEngine(storedForm(engine.world), null).world);
  expect(Object.keys(storedForm(engine.world)).filter((key) => key.startsWith('keeps'))).toEqual([]);
  const before = reopened();
  expect(before).toMatchObject({ targets: engine.world.targets, keepsStorage: null, keepsPlatform: false });
  accepted(engine, 'setTargets', { keepsStorage: false, keepsPlatform: true });
  expect(reopened()).toEqual({ ...before, keepsStorage: false, keepsPlatform: true });
});

it('given only services with their own targets, then nothing more is asked, and every other risk is accepted', () => {
  expect(Object.values(targetsIn(opened('wholesaler').world).targets!)).toEqual(Array(7).fill(null));
});
