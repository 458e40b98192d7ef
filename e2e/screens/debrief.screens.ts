import { expect, type Page } from '@playwright/test';
import { DRILLS } from '../../src/learn/model/drills.ts';
import type { DrillAction, ShownDrill } from '../../src/simulation/domain/exercise/exercise.ts';
import { closeDebrief, debriefOf } from '../debrief.ts';
import { openDrill } from '../drills.ts';
import { settled } from '../layout.ts';
import { countIn } from '../plan.ts';
import { tour } from './tour.ts';
import { PHONE, WINDOWS } from './windows.ts';

const post = (page: Page, path: string, body: object) =>
  page.evaluate(
    async ([below, text]) => {
      const headers = { 'Content-Type': 'application/json' };
      const response = await fetch(`./api/v1${below}`, { method: 'POST', headers, body: text });
      if (!response.ok) throw new Error(await response.text());
    },
    [path, JSON.stringify(body)],
  );

const request = (page: Page, action: DrillAction) => post(page, '/exercise', action);

for (const [name, size] of [
  ['debrief', WINDOWS.small],
  ['phone-debrief', PHONE],
] as const)
  tour(`debrief: ${name}`, async ({ page, lab, look }) => {
    await openDrill(page, 'Users cannot reach SQL Server');
    await page.setViewportSize(size);
    const { exercise } = await lab.read<{ exercise: ShownDrill }>('/exercise');
    const at = async (seconds: number) =>
      lab.advance(exercise.takeoverMs + 1000 * seconds - (await lab.read<{ at: number }>('/time')).at);
    await request(page, { kind: 'start' });
    await lab.pause();
    for (const [seconds, action] of [
      [20, { kind: 'evidence', evidence: 'ping', of: 'VM-SQL01' }],
      [40, { kind: 'evidence', evidence: 'ping', of: 'VM-WEB01' }],
      [65, { kind: 'evidence', evidence: 'controller', of: 'HVNODE02' }],
      [90, { kind: 'repair', repair: 'application:VM-SQL01' }],
    ] as const) {
      await at(seconds);
      await request(page, action);
    }
    await at(280);
    await post(page, '/virtual-machines/vm:2/reset', {});
    await request(page, { kind: 'finish' });
    const debrief = debriefOf(page);
    await expect(
      debrief.getByRole('heading', { name: 'You requested a repair that was not needed.' }),
    ).toBeFocused();
    await look(name);
    await debrief.getByRole('button', { name: 'All points and answers' }).click();
    await look(`${name}-details`);
    await debrief.getByRole('button', { name: 'Back' }).click();
    await debrief.getByRole('button', { name: /This failed the drill/ }).press('Enter');
    await page.getByRole('button', { name: /^Back to now/ }).waitFor();
    await page.getByRole('button', { name: 'Show the debrief' }).click();
    await debrief.getByRole('button', { name: 'Try again from 09:02:29' }).click();
    await page.getByRole('button', { name: /^Finish/ }).waitFor();
  });

tour('debrief: every drill fits, after requests for its first repairs', async ({ page, lab }) => {
  await page.setViewportSize(WINDOWS.small);
  for (const { title } of DRILLS) {
    await openDrill(page, title);
    const { exercise } = await lab.read<{ exercise: ShownDrill }>('/exercise');
    await request(page, { kind: 'start' });
    for (const { id } of exercise.repairs.slice(0, 3)) await request(page, { kind: 'repair', repair: id });
    await request(page, { kind: 'finish' });
    await debriefOf(page).waitFor();
    await settled(page);
    const { words, scrolling } = await debriefOf(page).evaluate(countIn);
    expect.soft(words.length, title).toBeLessThanOrEqual(200);
    expect.soft(scrolling, title).toEqual([]);
    await closeDebrief(page);
  }
});
