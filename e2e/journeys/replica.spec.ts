/** Hyper-V Replica from the first copy to the way home. */
import { expect, test } from '@playwright/test';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { openDrill, takeTicket } from '../drills.ts';

const MINUTE = 60_000;
const VMS = 'Virtual Machines';

test('given a replicated virtual machine, when its site is lost, then it fails over, and comes home after the repair @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const dialog = page.getByRole('dialog');
  const step = (name: string) =>
    lab.details
      .getByRole('group', { name: 'Replication' })
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .click();
  const confirm = async (name: string) => {
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.waitFor({ state: 'hidden' });
  };
  const expectCell = (column: string, text: RegExp) =>
    expect.poll(() => lab.cell(VMS, 'FS01', column)).toMatch(text);
  const showReplication = async () => {
    await lab.show(VMS);
    await lab.select(VMS, 'FS01');
    await lab.openTab('Replication');
  };

  await test.step('replication is enabled, and the first copy ends', async () => {
    // Actions and pages of the manual have these words, too.
    await page.keyboard.press('Control+k');
    await lab.search.fill('Hyper-V Replica');
    await page.getByRole('option', { name: /^Hyper-V Replica(?!.*Glossary$)/ }).click();
    await page.getByRole('heading', { level: 1, name: 'Hyper-V Replica' }).waitFor();
    await lab.pause();
    const site = async (name: string) =>
      (await page.getByRole('group', { name, exact: true }).boundingBox())!;
    await page.getByRole('img', { name: 'Replication to Site B, Normal' }).waitFor();
    expect((await site('Site B')).y).toBe((await site('Site A')).y);
    await showReplication();
    await step('Remove replication');
    await confirm('Remove the replication of FS01');
    await expectCell('Replication', /^$/);
    await lab.actIn('More actions', 'Backup and replication');
    await page.getByRole('menuitem', { name: 'Enable replication…' }).click();
    await expect(dialog.getByRole('combobox', { name: 'Replica server' })).toContainText('CLUSTER-B');
    await expect(dialog.getByRole('button', { name: 'Replicate FS01' })).toBeEnabled();
    expect(await axeFindings(page)).toEqual([]);
    await confirm('Replicate FS01');
    await expectCell('Replication', /Warning/);
    await lab.advance(8 * 60 * MINUTE);
    await expectCell('Replication', /Normal/);
  });

  await test.step('the site is lost, and the plan offers the failover', async () => {
    await page.keyboard.press('Control+i');
    await lab.injectChosen('lose site', { Site: 'Site A' }, 'Take down Site A');
    await lab.advance(2 * MINUTE);
    await lab.show('Overview');
    const ways = page.getByRole('region', { name: 'Ways out' });
    await expect(ways).toContainText(/Needs no repair.*more.*Return to normal.*Restores Site A.*more/);
    const failOver = async () => {
      await ways.getByRole('button', { name: 'Fail over to the replicas…' }).click();
      await expect(dialog.getByRole('region', { name: 'Forecast' })).toContainText('Work lost');
      await confirm('Fail over 5 virtual machines');
      await expect(page.getByRole('button', { name: /^A\d, .*Former primar/ })).toHaveCount(3);
      await expect(page.getByRole('button', { name: /^\w+ on B\d/ })).toHaveCount(5);
    };
    await failOver();
    await lab.statusBar.getByRole('button', { name: /^Undo/ }).click();
    await expect(page.getByRole('button', { name: /^\w+ on B\d/ })).toHaveCount(0);
    await lab.play();
    await failOver();
    // The clock waits only until the last one is sent.
    await page.getByRole('group', { name: 'Time' }).getByRole('button', { name: 'Pause' }).waitFor();
    await lab.pause();
    const { items } = await lab.read<{ items: { replica: { lastFailover: { at: number } } }[] }>(
      '/virtual-machines',
    );
    expect(new Set(items.map(({ replica }) => replica.lastFailover.at)).size).toBe(1);
    await lab.advance(10 * MINUTE);
    await expect(lab.available).toContainText(/5\s*of\s5/);
  });

  await test.step('the site returns, and replication is reversed', async () => {
    await lab.chooseCommand('Heal everything');
    await confirm('Heal everything');
    await lab.advance(15 * MINUTE);
    await showReplication();
    await expect(lab.details).toContainText('The former primary is running, too.');
    expect(await axeFindings(page)).toEqual([]);
    await lab.ordered(() => step('Turn off former primary'));
    await step('Mark as replica');
    await confirm('Give up the former primary of FS01');
    await step('Reverse replication');
    await confirm('Reverse the replication of FS01');
    await lab.advance(3 * 60 * MINUTE);
    await expectCell('Replication', /Normal/);
  });

  await test.step('a planned failover goes home without losing work', async () => {
    await expectCell('Host', /^B/);
    await step('Planned failover');
    await expect(dialog).toContainText(/Everyone works again about .* loses no work/);
    await confirm('Shut down and fail over FS01');
    await lab.advance(10 * MINUTE);
    await expectCell('Host', /^A/);
    await expectCell('Replication', /Normal/);
  });

  await test.step('the plan takes the others home', async () => {
    await lab.show('Overview');
    await page.getByRole('button', { name: 'Return to normal…' }).click();
    const plan = page.getByRole('dialog', { name: 'Recovery plan' });
    await expect(plan).toContainText(/fails back.*, with about .* This loses /i);
    await lab.ordered(() => plan.getByRole('button', { name: 'Return to normal and risk data' }).click());
    await lab.advance(8 * 60 * MINUTE);
    await expect(page.getByRole('button', { name: /^\w+ on A\d/ })).toHaveCount(5);
    await page.getByRole('img', { name: 'Replication to Site B, Normal' }).waitFor();
  });

  await test.step('in the drill, the time of the last copy can be read, and the forecast is hidden', async () => {
    const panel = await openDrill(page, 'Fail over, and back');
    await takeTicket(panel);
    await lab.pause();
    await lab.show(VMS);
    await lab.select(VMS, 'VM-SQL01');
    await lab.openTab('Replication');
    await expect(lab.details).toContainText(/Last copy\s*07:00/);
    await expect(lab.details).toContainText('Forecasts are hidden');
    await lab.show('Hosts');
    await page.getByRole('link', { name: 'Sites' }).click();
    const sites = page.getByRole('region', { name: 'Sites', exact: true });
    await expect(sites).toContainText('Forecasts are hidden');
    await expect(sites).not.toContainText('fails now');
  });
});
