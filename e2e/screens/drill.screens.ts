import { finishDrill, openDrill } from '../drills.ts';
import { tour } from './tour.ts';
import { PHONE, WINDOWS } from './windows.ts';

for (const [name, size] of [
  ['drill', WINDOWS.small],
  ['phone-drill', PHONE],
] as const)
  tour(`drill: ${name}`, async ({ page, lab, look }) => {
    const panel = await openDrill(page, 'The file server froze for a moment');
    const press = (label: string | RegExp) => panel.getByRole('button', { name: label }).click();
    await page.setViewportSize(size);
    await look(`${name}-briefing`);
    await press('Start');
    await panel.getByRole('group', { name: 'Task' }).waitFor();
    await lab.advance(60_000);
    await look(`${name}-running`);
    await panel.getByRole('radio').first().check();
    await press(/^Request .* HVNODE01/);
    await press(/^Show hint 1/);
    await panel.getByRole('button', { name: /^Show hint 2/ }).scrollIntoViewIfNeeded();
    await look(`${name}-hint`);
    await press('Finish');
    await look(`${name}-finish`);
    await page.getByRole('button', { name: 'Keep working' }).click();
    await finishDrill(panel);
    await look(`${name}-debrief`);
    await press('Show me');
    await page.getByRole('button', { name: /^Back to now/ }).waitFor();
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await look(`${name}-moment`);
    await press('Play the solution');
    await press('Skip to the end');
    await panel.getByText('The solution has ended.').waitFor();
    await look(`${name}-solution`);
  });

for (const [name, size] of [
  ['drill-evidence', WINDOWS.small],
  ['phone-drill-evidence', PHONE],
] as const)
  tour(`drill: ${name}`, async ({ page, lab, look }) => {
    const panel = await openDrill(page, 'Site A is silent');
    await page.setViewportSize(size);
    await panel.getByRole('button', { name: 'Start', exact: true }).click();
    await panel.getByRole('combobox', { name: 'Evidence' }).selectOption('call');
    await panel.getByRole('button', { name: 'Request evidence' }).click();
    await lab.advance(300_000);
    await panel.getByRole('button', { name: 'Evidence', exact: true }).click();
    await look(name);
  });
