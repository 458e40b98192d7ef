/** The one journey of `npm test`: the built app starts, and its console, API and simulation work together. */
import { expect, test } from '@playwright/test';
import { MINUTE } from '../../src/simulation/domain/units.ts';
import { Lab } from '../console.ts';

test.use({ reducedMotion: 'no-preference' });

test('given a migrated virtual machine, when its new node is killed, then it boots on another one', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const host = () => lab.cell('Virtual Machines', 'VM-DC02', 'Host');
  expect(await host()).toBe('HVNODE02');

  await lab.quickMigrate('VM-DC02', 'HVNODE03');
  await lab.advance(2 * MINUTE);
  await expect.poll(host).toBe('HVNODE03');
  await expect(lab.details).not.toContainText('memory lost');

  await lab.killNode('HVNODE03');
  await lab.advance(5 * MINUTE);
  await expect.poll(host).toMatch(/^HVNODE0[124]$/);
  await expect(lab.details).toContainText('Cold boot, memory lost');
  await expect(lab.available).toContainText(/16\s*of\s16/);
});
