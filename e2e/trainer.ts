/** The editor of a drill and the grid of results, as a trainer handles them. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import type { Lab } from './console.ts';

export const editorOf = (page: Page, step: string): Locator =>
  page.getByRole('complementary', { name: step });

/** Presses a button with the keyboard. */
export const press = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).press('Enter');

export const forTrainers = async (page: Page, entry: string): Promise<void> => {
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await page.getByRole('button', { name: 'For trainers' }).click();
  await page.getByRole('menuitem', { name: entry }).click();
};

/** Returns the text of the file that a button saves. */
export const savedBy = async (within: Locator, button: string): Promise<string> => {
  const [download] = await Promise.all([within.page().waitForEvent('download'), press(within, button)]);
  return readFile(await download.path(), 'utf8');
};

/** Returns the text of a CSV file of Results. */
export const csvOf = async (dialog: Locator, entry: string): Promise<string> => {
  const page = dialog.page();
  await dialog.getByRole('button', { name: 'Save as CSV' }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: entry }).click(),
  ]);
  return readFile(await download.path(), 'utf8');
};

/** Drops files, given as texts by their names, on the window. */
export const dropFiles = (page: Page, files: Record<string, string>): Promise<void> =>
  page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, files);

/** The same result under another name, and with other fields. */
export const edited = (result: string, changes: object): string =>
  JSON.stringify({ ...(JSON.parse(result) as object), ...changes });

export const healEverything = async (lab: Lab): Promise<void> => {
  await lab.find('active faults');
  await press(lab.page, 'Heal everything');
  // The button goes with the faults, and the dialog then moves the focus.
  const dialog = lab.page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Close', exact: true }).click();
};
