import { expect } from '@playwright/test';
import { sample } from '../datacenters.ts';
import { tour } from './tour.ts';

tour(
  'continuity: the table, a purchase, and a runbook with a step of the user',
  async ({ page, lab, look }) => {
    const button = (name: string | RegExp) => page.getByRole('button', { name });
    await lab.runFile(sample('wholesaler'), 3_000);
    await lab.show('Continuity');
    await expect(button('Present this plan')).toBeEnabled();
    await look('continuity');
    await button(/immutable cloud backup/).focus();
    await look('continuity-purchase');
    await button(/^Fire/).click();
    await button(/Add a step/).click();
    await page.getByLabel('Step', { exact: true }).fill('Call the insurer');
    await look('continuity-own-step');
    await button('Add step').click();
    await button(/Call the insurer/).waitFor();
    await look('continuity-runbook');
  },
);
