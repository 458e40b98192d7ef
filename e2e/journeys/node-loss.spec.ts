/** Unplanned: power is lost, the cluster decides, virtual machines boot elsewhere, or it stops. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

const ON_NODE_2 = ['VM-DC02', 'VM-SQL01', 'VM-WEB02', 'VM-LGY01'];

// Four nodes and a witness disk are five votes, three are needed: two losses are survived, the third is not.
test('given four nodes and a witness, when they are killed one by one, then VMs boot elsewhere until the third loss stops the cluster, and the recovery plan brings all back @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page, '#/virtual-machines');
  const cluster = page.getByRole('button', { name: /^Quorum of/ });
  const toDo = page.getByRole('region', { name: 'What to do' });
  const dialog = page.getByRole('dialog', { name: /Kill node/ });
  const expectSurvived = async (votes: string, sentence: string) => {
    await expect(page.getByRole('main').getByText(/^Everyone works again after/)).toBeVisible();
    await expect(page.getByRole('toolbar', { name: 'Map of the datacenter' }).getByText(votes)).toBeVisible();
    await expect(page.getByRole('treeitem', { name: sentence })).toBeVisible();
    await expect(lab.available).toContainText(/16\s*of\s16/);
  };

  await test.step('the VMs of the first node boot elsewhere and show that their memory was lost', async () => {
    await lab.killNode('HVNODE02');
    await lab.advance(300_000);
    for (const vm of ON_NODE_2) {
      await lab.select('Virtual Machines', vm);
      await expect(lab.details).toContainText(new RegExp(`^${vm}.*Cold boot, memory lost`));
      expect(await lab.cell('Virtual Machines', vm, 'Host')).toMatch(/^HVNODE0[134]$/);
      expect(await lab.cell('Virtual Machines', vm, 'Status')).toBe('Running');
    }
    await lab.show('Overview');
    await expectSurvived('4 of 5 votes, 3 needed', 'HVCLUSTER01 has 1 vote to spare');
  });

  await test.step('the chain of causes is shown from its root', async () => {
    await lab.ending.getByRole('button', { name: /^Why was VM-SQL01 down/ }).click();
    const told = lab.details.getByRole('region', { name: 'What took it down' });
    await expect(told).toContainText('A fault was injected on HVNODE02: Node power loss');
    await expect(told).toContainText('VM-SQL01 on HVNODE02 went down');
    await expect(lab.details.getByRole('region', { name: 'What happened next' })).toContainText('1135');
    await expect(lab.details.getByRole('region', { name: 'What would have helped' })).toBeVisible();
  });

  await test.step('the dialog says what the second loss will do', async () => {
    await lab.show('Hosts');
    await lab.actIn('All Hosts', 'Kill a node');
    await expect(dialog.getByRole('button', { name: 'Kill HVNODE02' })).toBeDisabled();
    await expect(dialog.getByText(/it\sneeds\s3\sof\s5\svotes|keeps quorum/).first()).toBeVisible();
    await dialog.getByRole('button', { name: 'Kill HVNODE01' }).click();
    await dialog.waitFor({ state: 'hidden' });
    await lab.advance(300_000);
    await lab.show('Overview');
    await expectSurvived('3 of 5 votes, 3 needed', 'HVCLUSTER01 goes down if it loses one more vote');
  });

  await test.step('the third loss stops the cluster', async () => {
    await lab.killNode('HVNODE03');
    await lab.advance(60_000);
    await expect(page.getByRole('treeitem', { name: /HVCLUSTER01 is down:/ })).toBeVisible();
    await expect(lab.available).toContainText(/(?<!\d)0\s*of\s16/);
    await lab.show('Hosts');
    await page.getByRole('treeitem', { name: /^HVCLUSTER01/ }).click();
    await lab.openTab('Events');
    await lab.details.getByRole('searchbox').fill('1177');
    await expect(lab.details.getByRole('gridcell', { name: '1177' }).first()).toBeVisible();
  });

  await test.step('the plan keeps its promise', async () => {
    await lab.show('Overview');
    await expect(page.getByRole('region', { name: 'What is happening' })).toContainText(
      'HVCLUSTER01 has no quorum with 2 of 5 votes',
    );
    const plan = await lab.openPlan();
    await expect(plan.getByRole('listitem')).toContainText([
      /^Restore power to HVNODE02/,
      /^Restore power to HVNODE01/,
      /^Restore power to HVNODE03/,
    ]);
    await plan.getByText('Forecast for the virtual machines').click();
    const promise = plan.getByText(
      /^Of the nodes without power, HVNODE\d+ is enough\. All 16 virtual machines will be back within \d+\smin\. Protection will be restored/,
    );
    const minutes = Number(/(\d+)\smin/.exec(await promise.innerText())![1]);
    await lab.ordered(() =>
      plan.getByRole('button', { name: 'Only this step: Restore power to HVNODE02' }).click(),
    );
    await expect(plan).toBeHidden();
    await lab.advance(minutes * 60_000);
    await expect(lab.available).toContainText(/16\s*of\s16/);
    await expect(toDo).toContainText(/Restores power to HVNODE01.* back, with about/);
  });

  await test.step('the dialog restores power, and Return to normal does the rest', async () => {
    await lab.show('Hosts');
    await lab.actIn('All Hosts', 'Kill a node');
    await lab.ordered(() => dialog.getByRole('button', { name: 'Restore power: HVNODE03' }).click());
    await dialog.getByRole('button', { name: 'Close' }).click();
    await lab.show('Overview');
    const back = toDo.getByRole('button', { name: 'Return to normal' });
    await lab.ordered(() => back.click());
    await lab.advance(1_200_000);
    await expect(back).toBeHidden();
    await expect(page.getByRole('button', { name: /^VM-SQL01 on HVNODE02/ })).toBeVisible();
    await expect(lab.healthyHosts).toHaveCount(4);
    await expect(page.getByRole('treeitem', { name: 'HVCLUSTER01 has 2 votes to spare' })).toBeVisible();
    await expect(cluster).toHaveAccessibleName(/5 of 5\svotes/);
  });
});
