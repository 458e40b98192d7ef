/** What the console says while a virtual machine moves with its files, and when that ends. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { outagePhases } from '../outages/outage-phases.ts';
import { tileAppearance } from '../picture/tile-appearance.ts';
import { openDatacenter } from '../testing/datacenter.ts';

const CASE = new URL('../../../../scenarios/a-move-is-interrupted/case.json', import.meta.url);
const file = JSON.parse(readFileSync(CASE, 'utf8')) as object;

/** WEB01 is saved in 13 s, and its 11,000 MB take 137.5 s from NODE1 to ALONE. */
const copying = () => {
  const lab = openDatacenter('two-node', { guestClusters: [], ...file, orders: [], expect: [] });
  lab.engine.order('moveVm', { vm: 'vm:1', to: 'host:3', transfer: 'network', lun: null, newLunMB: null });
  lab.after(MINUTE);
  return lab;
};

describe('given a virtual machine whose files are being copied', () => {
  it('then the headline, the list, the Map and the bar of its outage say so, and nothing is a problem', () => {
    const lab = copying();
    const state = lab.state();
    const vm = state.tables.vms.get('vm:1')!;
    expect(lab.headline()).toMatchObject({
      tone: 'busy',
      sentence: 'WEB01 is moving to ALONE.',
      detail: 'It is transferring its files.',
    });
    expect(lab.vms()[0].status).toBe('Under Migration');
    expect(tileAppearance(vm, state)).toMatchObject({ tone: 'busy', word: 'Moving' });
    expect(outagePhases(vm, vm.outage!, state).map(({ label }) => label)).toEqual([
      'Save memory',
      'Copy files',
    ]);
    expect(lab.troubles()).toEqual([]);
    expect(lab.advice('vm:1')).toEqual([expect.stringContaining('A SAN transfer copies nothing')]);
  });

  it('when it has arrived, then the headline says that it cannot fail over any more', () => {
    const lab = copying();
    lab.after(110 * SECOND);
    expect(lab.headline()).toMatchObject({
      tone: 'good',
      sentence: 'WEB01 has moved.',
      detail: 'WEB01 was moved to LUN WEB01 on ALONE, and is no longer highly available.',
    });
  });

  it('when the network fails, then the headline says so, and the list gives the reason', () => {
    const lab = copying();
    for (const network of ['network:1', 'network:2'] as const)
      lab.inject({ kind: 'nicFailure', host: 'host:3', network, adapter: 'all' });
    lab.after(30 * SECOND);
    expect(lab.headline()).toMatchObject({
      sentence: 'WEB01 did not move.',
      tone: 'warning',
    });
    expect(lab.explanations()).toContain(
      'WEB01 could not be moved to ALONE and stays whole on LUN1: the network between NODE1 and ALONE failed',
    );
  });
});
