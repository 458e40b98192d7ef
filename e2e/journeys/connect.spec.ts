/** A planned move keeps unsaved work, and a power loss does not. */
import { expect, test } from '@playwright/test';
import { noteOf, paneOf, SAVED, UNSAVED } from '../connect.ts';
import { Lab } from '../console.ts';
import { tabTo } from '../keys.ts';
import { countIn } from '../plan.ts';

test('given only a keyboard, when a user types into a guest, migrates it, kills its host and reloads, then only the failover loses the unsaved line @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines?selected=vm:4');
  const [pane, note, { keyboard }] = [paneOf(page), noteOf(page), page];
  const press = async (button: RegExp) => {
    await page.getByRole('button', { name: button }).first().waitFor();
    await tabTo(page, ({ text, role }) => role === 'BUTTON' && button.test(text));
    await keyboard.press('Enter');
  };
  const confirm = async (button: RegExp) => {
    await expect(page.getByRole('dialog').getByRole('button', { name: button })).toBeEnabled();
    await press(button);
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  };
  await lab.advance(1_000);

  await test.step('a migration keeps the last keystroke', async () => {
    await press(/^Connect$/);
    await expect(note).toBeFocused();
    await keyboard.type(SAVED);
    await keyboard.press('Control+s');
    await expect(pane).toContainText('The note is on disk.');
    await keyboard.type(`\n${UNSAVED}`);
    await press(/^Migrate…$/);
    await confirm(/^Migrate to/);
    await lab.advance(120_000);
    await expect(pane).toContainText('Unsaved text was kept');
    await expect(note).toHaveValue(`${SAVED}\n${UNSAVED}`);
  });

  await test.step('a power loss keeps only the saved line, also after a reload', async () => {
    await press(/^Kill \w+…$/);
    await confirm(/^Kill \w+$/);
    await lab.advance(5_000);
    await expect(pane).toContainText('Connection lost');
    await lab.advance(120_000);
    await page.reload();
    await expect(note).toHaveValue(SAVED);
    await expect(pane).toContainText(`Unsaved text was lost ${UNSAVED}`);
  });

  await test.step('the pane stays within its limits', async () => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const { words, controls, scrolling } = await pane.evaluate(countIn);
    expect(words.length, words.join(' ')).toBeLessThanOrEqual(65);
    expect(controls.length).toBeLessThanOrEqual(10);
    expect(scrolling).toEqual([]);
  });

  await test.step('continuous typing is one Undo', async () => {
    for (const word of ['<b>one</b> ', 'two ']) await lab.ordered(() => note.pressSequentially(word));
    await press(/^Undo$/);
    await expect(note).toHaveValue(SAVED);
    await expect(pane).toContainText('Unsaved text was lost');
  });

  await test.step('too long a text stays in the field, and does not reach the guest', async () => {
    await note.fill('x'.repeat(203));
    await expect(pane).toContainText('Remove 3 characters.');
    await expect(note).toHaveValue('x'.repeat(203));
    expect(await lab.read('/virtual-machines/vm:4/guest')).toMatchObject({ note: { text: SAVED } });
  });
});
