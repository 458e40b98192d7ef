/** Compare with the keyboard alone, read through the roles and names that a screen reader gets. */
import { expect, test, type Locator } from '@playwright/test';
import { compareIn, openTwoBranches } from '../compare.ts';
import { Lab } from '../console.ts';
import { focus } from '../keys.ts';

test('given two branches, when they and a change are compared by keyboard, then results and both sides are announced', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const { dialog, sentence, offers, fold, time, left, right, table } = compareIn(lab);
  const { keyboard } = page;
  const reach = async (target: Locator, key = 'Tab') => {
    for (let i = 0; i < 12 && !(await target.evaluate((it) => it === document.activeElement)); i += 1) {
      await keyboard.press(key);
      // The key waits while the Map is loading.
      await focus(page);
    }
    await expect(target).toBeFocused();
  };
  const heard = (side: Locator) => side.locator('[aria-live=polite]').first();
  await openTwoBranches(lab);
  const hash = await lab.hash();

  await keyboard.press('Control+k');
  await lab.search.pressSequentially('what if');
  await expect(page.getByRole('option', { name: /^Compare/, selected: true })).toBeVisible();
  await keyboard.press('Enter');
  await expect(sentence).toHaveText(/^People wait .* longer, and the outage costs \$\d+ more/);
  await expect(offers).toHaveCount(3);
  await reach(fold);
  await keyboard.press('Enter');
  await expect(dialog).toContainText(/In “HVNODE04 fails, too”, .* more downtime/);
  await expect(
    table.getByRole('row', { name: /^VM-WEB03 HVNODE04 on the left, HVNODE0[13] on the right/ }),
  ).toBeVisible();
  await expect(table.getByRole('row', { name: /^VM-DC01/ })).toHaveCount(0);

  await reach(time, 'Shift+Tab');
  await keyboard.press('Home');
  await expect(heard(right)).toContainText('16 of 16 available');
  for (let i = 0; i < 3; i += 1) await keyboard.press('Shift+ArrowRight');
  await expect(time).toHaveAttribute('aria-valuetext', '08:00:30');
  await expect(heard(left)).toContainText('12 of 16 available');
  await expect(heard(right)).toContainText('8 of 16 available');
  await keyboard.press('ArrowLeft');
  await expect(heard(right)).toContainText('12 of 16 available');
  await keyboard.press('Space');
  await expect(right.locator('[aria-live=polite]').last()).toContainText('HVNODE02 and HVNODE04 lost power');

  await reach(offers.last());
  await keyboard.press('ArrowDown');
  await expect(offers.first()).toBeChecked();
  await expect(sentence).toHaveText(/^People wait .* less/);
  await keyboard.press('Escape');

  await lab.ending.getByRole('button', { name: /^Why was .* down/ }).press('Enter');
  const advice = lab.details.getByRole('region', { name: 'What would have helped' });
  await expect(advice).toContainText(/(Saves|Adds) .*With one more node/);
  const show = advice.getByRole('button', { name: /^Show in Compare ?: One more node/ });
  await show.press('Enter');
  await expect(left).toHaveAccessibleName('Left: HVNODE04 fails, too');
  await expect(right).toContainText('HVNODE05');
  await keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(show).toBeFocused();
  expect(await lab.hash()).toBe(hash);
});
