/** The way back to a clean copy after ransomware. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { sample, withOrders } from '../datacenters.ts';

const MINUTE = 60_000;
const VMS = 'Virtual Machines';

test('given encrypted data, then the console guards the clean recovery point, and a click fails over to it @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const dialog = page.getByRole('dialog');
  const replication = lab.details.getByRole('group', { name: 'Replication' });
  await lab.runFile(
    withOrders(
      { ...(sample('replica') as object), until: '3h' },
      { at: '61m', do: 'backUpVm', vm: 'FS01' },
      { at: '80m', do: 'injectFault', fault: 'dataEncrypted', vm: 'SQL01' },
      { at: '90m', do: 'injectFault', fault: 'dataEncrypted', vm: 'FS01' },
      { at: '95m', do: 'suspendVmReplication', vm: 'SQL01' },
    ),
    100 * MINUTE,
  );
  await lab.show(VMS);
  await lab.select(VMS, 'SQL01');

  await test.step('resuming the replication asks first', async () => {
    await lab.openTab('Replication');
    await replication.getByRole('button', { name: 'Resume replication' }).click();
    await expect(dialog).toContainText(
      /destroys the \w+ clean copy of SQL01.*the recovery point of 10:00:00/,
    );
    await dialog.getByRole('button', { name: 'Keep the copy' }).click();
    await expect(lab.details).toContainText('Replication is paused.');
  });

  await test.step('the axis shows the encryption, and a click shows the loss', async () => {
    await lab.openTab('Copies');
    const axis = lab.details.getByRole('group', { name: /^Copies of SQL01/ });
    await expect(axis).toContainText('10:20:00 Encryption');
    await expect(axis.getByRole('button').first()).toContainText('Encrypted');
    expect(await axeFindings(page)).toEqual([]);
    await axis.getByRole('button', { name: /^10:00:00 Recovery point Clean/ }).click();
    await expect(dialog).toContainText(/SQL01 loses 20\smin of work/);
    await dialog.getByRole('button', { name: 'Fail over SQL01' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(10 * MINUTE);
    await lab.openTab('Replication');
    await expect(lab.details).toContainText(/ago lost 20\smin of work/);
  });

  await test.step('beside a slow restore, the Overview offers the quicker recovery point', async () => {
    await lab.show('Overview');
    await page.getByRole('button', { name: 'Go back to the recovery point of 10:00:00…' }).click();
    await expect(dialog).toContainText(/FS01 loses 30\smin of work/);
    await expect(dialog.getByRole('button', { name: 'Fail over FS01' })).toBeEnabled();
  });
});
