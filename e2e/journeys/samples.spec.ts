/** The blue button of a sample plays what its card promises. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { PHONE } from '../screens/windows.ts';

test('given samples, when their buttons are pressed, then each is one gesture, and returns with the start @weekly', async ({
  page,
}) => {
  test.slow();
  const lab = await Lab.open(page);
  const blue = page.locator('.ui-primary');
  const speed = page.getByRole('combobox', { name: 'Speed' });
  const faults = async () => (await lab.read<{ items: unknown[] }>('/faults')).items.length;

  await test.step('two hosts lose power with one press, and one Undo takes both back', async () => {
    const label = 'Cut the power to 2 hosts';
    await lab.openDatacenter('One server and a cluster');
    await page.getByRole('button', { name: label }).click();
    await expect.poll(faults).toBe(2);
    await page.keyboard.press('Control+z');
    await expect.poll(faults).toBe(0);
    await expect(blue).toHaveText([label]);
    await page.reload();
    await expect(blue).toHaveText([label]);
  });

  await test.step('the button and its welcome move along into the layout of a phone', async () => {
    const size = page.viewportSize()!;
    await page.setViewportSize(PHONE);
    await expect(page.locator('.overview-foot .ui-primary')).toBeVisible();
    await expect(page.locator('.headline .ui-primary')).toBeHidden();
    await expect(page.locator('.headline h3')).toHaveText('One server and a cluster. Break both.');
    await page.setViewportSize(size);
  });

  await test.step('an event of the file plays as a film, and the button then offers the next', async () => {
    await lab.openDatacenter('Half of the nodes fail');
    await page.getByRole('button', { name: 'Play the next event' }).click();
    await expect.poll(faults).toBe(1);
    await expect(speed).toHaveValue('film');
    await expect(page.getByRole('button', { name: 'Play the next event' })).toBeHidden();
    await expect(blue).toHaveText(['Play the next event'], { timeout: 40_000 });
    expect(await faults()).toBe(1);
  });
});
