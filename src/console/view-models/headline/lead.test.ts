import { expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { consoleOf, openDatacenter, type Opened } from '../testing/datacenter.ts';
import { headlineOf } from './headline.ts';

const leadIn = (lab: Opened) => headlineOf(lab.state(), lab.outage(), lab.troubles());

it('given a recovery, then its result leads until the next action, and the warning is left to the list', () => {
  const lab = openDatacenter('reference');
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(2 * MINUTE);
  expect(leadIn(lab).importance).toBe('stillDown');
  lab.engine.order('healEverything', {});
  lab.after(3 * HOUR);
  expect(leadIn(lab).sentence).toMatch(/^16 machines are available again/);
  expect(leadIn(lab).detail).toBe('MD3000i went down, and 16 machines restarted without their unsaved work.');
  expect(lab.explanations()).toContain('16 roles have few failovers left');
  lab.engine.order('pauseNode', { host: 'host:1' });
  lab.after(MINUTE);
  expect(leadIn(lab).importance).toBe('lostProtection');
});

it('given a failover to old replicas, then the lost work leads, and later one button turns off all former primaries', () => {
  const lab = consoleOf(createEngine(productDatacenter('replica')));
  const vms = Object.values(lab.engine.world.vms).map(({ id }) => id);
  lab.after(7 * MINUTE);
  lab.inject({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  lab.after(3 * HOUR);
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(2 * MINUTE);
  for (const vm of vms) lab.engine.order('failOverVm', { vm, point: 0, start: true });
  lab.after(HOUR);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'warning',
    importance: 'workLost',
    detail: expect.stringMatching(
      /^5 replicas took over in Site B, and up to 3 h.* of saved work was lost\.$/,
    ),
  });
  lab.engine.order('healEverything', {});
  lab.after(20 * MINUTE);
  expect(lab.troubles().map(({ remedy }) => remedy)).toContainEqual({ name: 'turnOffReplica', vms });
});

it('given a filled LUN that was extended, then only its paused machine is a problem', () => {
  const lab = openDatacenter('reference');
  const { id: lun, sizeMB } = lab.engine.world.luns[lab.engine.world.vms['vm:3'].luns[0]];
  lab.inject({ kind: 'lunFill', lun, freeMB: 100 });
  lab.after(2 * MINUTE);
  expect(lab.engine.order('extendLun', { lun, sizeMB: sizeMB + 10_240 }).ok).toBe(true);
  lab.after(5 * MINUTE);
  expect(lab.troubles().map(({ remedy }) => remedy?.name)).toEqual(['resumeVm']);
});

it('given a restored checkpoint, then the lost work leads', () => {
  const lab = openDatacenter('reference');
  const args = { vm: 'vm:3', checkpoint: 'A' } as const;
  lab.engine.order('createCheckpoint', { ...args, description: '' });
  lab.after(HOUR);
  lab.engine.order('restoreCheckpoint', args);
  lab.after(MINUTE);
  lab.engine.order('startVm', { vm: args.vm });
  lab.after(10 * MINUTE);
  expect(lab.overviewHeadline().detail).toBe(
    'VM-EX01 went back to a checkpoint, and 1 h of saved work was lost.',
  );
});

it('given space that was freed a moment ago, then the volume is no problem', () => {
  const lab = openDatacenter('three-nodes');
  lab.inject({ kind: 'lunFill', lun: lab.engine.world.vms['vm:1'].luns[0], freeMB: 100 });
  lab.after(MINUTE + 1_000);
  expect(lab.troubles()).toHaveLength(1);
  lab.engine.order('healEverything', {});
  lab.after(1_000);
  expect(lab.troubles()).toEqual([]);
});
