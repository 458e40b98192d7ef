/** The PowerShell drawer, with its real worker. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';
import { settled } from '../layout.ts';

test('given the drawer, when commands are typed and a script is run, then they act on the datacenter and can be stopped', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const drawer = page.getByRole('region', { name: 'PowerShell', exact: true });
  const [field, output] = [drawer.getByRole('textbox', { name: 'Command' }), drawer.getByRole('log')];
  const { keyboard } = page;
  await lab.pause();

  await test.step('a completed command waits for the paused simulation', async () => {
    await keyboard.press('Alt+p');
    await field.pressSequentially('move-clusterg');
    await keyboard.press('Tab');
    await expect(field).toHaveValue('Move-ClusterGroup');
    await keyboard.insertText(' VM-WEB01 -Node hvnode03');
    await keyboard.press('Enter');
    await expect(drawer).toContainText('The simulation is paused.');
    await lab.setSpeed('100');
    await drawer.getByRole('button', { name: 'Play the simulation' }).click();
    await expect(output).toContainText(/VM-WEB01\s+HVNODE03\s+Online/);
    await expect(field).toBeFocused();
    await lab.pause();
  });

  await test.step('a script with a line that is not simulated can be run anyway', async () => {
    await field.fill("if ($false) { Send-MailMessage }; 'it ran'.ToUpper()");
    await field.press('Enter');
    await expect(output).toContainText('Nothing was run.');
    await output.getByRole('button', { name: 'Run anyway' }).click();
    await expect(output).toContainText('IT RAN');
    await expect(field).toBeFocused();
  });

  await test.step('an endless loop leaves the page working, and Ctrl+C ends it', async () => {
    // It fills the scrollback once. Drawing that again and again would take most of the journey's time.
    await field.fill("$kept = 'still here'; $n = 0; while ($true) { if ($n++ -lt 11000) { 'again' } }");
    await keyboard.press('Enter');
    await expect(output).toContainText('again\nagain');
    await lab.select('Virtual Machines', 'VM-STATIC01');
    await field.press('Control+c');
    await drawer.getByRole('button', { name: 'Clear' }).click();
    await field.fill('$kept.ToUpper()');
    await field.press('Enter');
    await expect(output).toContainText('STILL HERE');
  });

  await test.step('Run starts the action of a dialog once', async () => {
    await drawer.getByRole('button', { name: 'Close PowerShell' }).click();
    await lab.act(/^Migrate/);
    await page.getByRole('radio').first().waitFor();
    await page.getByRole('button', { name: 'View Script' }).click();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(output).toContainText(/STILL HERE[^]*Move-VM/);
    await expect(field).toBeFocused();
    await expect(output).toContainText('UnderMigration');
    await lab.advance(300_000);
    await expect
      .poll(async () => (await lab.read<{ items: unknown[] }>('/jobs')).items)
      .toMatchObject([{ state: 'completed' }, { kind: 'quickMigrate', state: 'completed' }]);
  });

  await test.step('one Undo takes back a script, and stops it', async () => {
    const before = await lab.hash();
    await field.fill("'VM-WEB01', 'VM-WEB02' | % { $null = Stop-VM $_ -TurnOff -AsJob }; Start-Sleep 60");
    await field.press('Enter');
    await expect(drawer).toContainText('Start-Sleep. The simulation is paused.');
    await lab.statusBar.getByRole('button', { name: 'Undo' }).click();
    await expect(page.getByText(/^The script was stopped\..* these 2\sactions/)).toBeVisible();
    await expect(output).toContainText('Undo stopped the command.');
    expect(await lab.hash()).toBe(before);
  });

  await test.step('the history outlives a reload, and Tab leaves an empty line', async () => {
    await page.reload();
    await page.getByRole('button', { name: 'PowerShell' }).click();
    await field.press('ArrowUp');
    await field.press('ArrowUp');
    await field.press('ArrowUp');
    await expect(field).toHaveValue('$kept.ToUpper()');
    // The drawer takes the focus once more, two frames after it has opened.
    await settled(page);
    await keyboard.press('Escape');
    await keyboard.press('Tab');
    await expect(field).not.toBeFocused();
  });
});
