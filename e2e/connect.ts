/** Connect as a person handles it, and the run of its pictures. */
import type { Locator, Page } from '@playwright/test';
import type { Lab } from './console.ts';
import { sample, withOrders } from './datacenters.ts';

export const paneOf = (page: Page): Locator => page.getByRole('region', { name: 'Connect' });
export const noteOf = (page: Page): Locator => paneOf(page).getByRole('textbox', { name: 'Note' });

export const [SAVED, UNSAVED] = ['Order 41: 2 chairs', 'Order 42: 3 desks'];

/** VM-SQL01 is migrated after 3 minutes, and its new host loses power after 5. */
const RUN = withOrders(
  sample('reference'),
  { at: '3m', do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE03' },
  { at: '5m', do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE03' },
);

/** Pauses a second before the migration. */
export const connectInRun = async (lab: Lab): Promise<void> => {
  await lab.runFile(RUN, 179_000);
  await lab.page.getByRole('button', { name: /^VM-SQL01/ }).click();
  await lab.page.locator('.picture-card, [role=dialog]').getByText('Connect', { exact: true }).click();
  await noteOf(lab.page).waitFor();
};

/** Saves one line, and leaves the second one unsaved. */
export const typeOrders = async ({ page }: Lab): Promise<void> => {
  await noteOf(page).fill(SAVED);
  await noteOf(page).press('Control+s');
  await paneOf(page).getByText('The note is on disk.').waitFor();
  await noteOf(page).fill(`${SAVED}\n${UNSAVED}`);
  await paneOf(page).getByText('Unsaved text is in the guest’s memory.').waitFor();
};
