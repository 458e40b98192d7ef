/** How a person uses New datacenter. */
import type { Locator, Page } from '@playwright/test';
import type { Lab } from './console.ts';

type Choices = { design?: string; hosts?: number; machines?: number; version?: string };

/** Makes some of the four choices in the open dialog. */
export const chooseDatacenter = async (
  dialog: Locator,
  { design, hosts, machines, version }: Choices,
): Promise<void> => {
  if (version) await dialog.getByRole('radio', { name: version, exact: true }).check();
  if (hosts) await dialog.getByRole('spinbutton', { name: /^Hosts/ }).fill(String(hosts));
  if (machines) await dialog.getByRole('spinbutton', { name: 'Virtual machines' }).fill(String(machines));
  if (design) await dialog.getByRole('radio', { name: design }).check();
};

/** Opens the dialog and makes the choices. */
export const newDatacenter = async (lab: Lab, choices: Choices = {}): Promise<Locator> => {
  await lab.choose('File', /^New…/);
  const dialog = lab.page.getByRole('dialog', { name: 'New datacenter' });
  await dialog.getByRole('radiogroup', { name: 'Design' }).waitFor();
  await chooseDatacenter(dialog, choices);
  return dialog;
};

/** Goes on from the first page of New datacenter, and returns Setup. */
export const toSetup = async (dialog: Locator): Promise<Locator> => {
  await dialog.getByRole('button', { name: /^Next/ }).click();
  const setup = dialog.page().getByRole('dialog', { name: 'Setup' });
  await setup.getByRole('textbox', { name: 'Name', exact: true }).waitFor();
  return setup;
};

/** Pastes text where the focus is, as from a spreadsheet. */
export const pasteText = (page: Page, text: string): Promise<void> =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.activeElement!.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);

/** Returns a cell of Setup by the title of its table, the name of its row, and its place in the row. */
export const setupCell = (setup: Locator, table: string, row: string, index = 0): Locator =>
  setup
    .getByRole('grid', { name: table, exact: true })
    .getByRole('row')
    .filter({ has: setup.page().locator(`td:nth-child(2) > [title="${row}"]`) })
    .getByRole('gridcell')
    .nth(index);

/** Types at the focus. A tab or a line break stands for its key. */
export const typeKeys = async ({ keyboard }: Page, keys: string): Promise<void> => {
  for (const part of keys.split(/([\t\n])/))
    await (part === '\t' ? keyboard.press('Tab') : keyboard.type(part));
};
