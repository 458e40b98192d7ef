/** A drill from its ticket to the solution, with a reload in the middle. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';
import { closeDebrief, debriefOf } from '../debrief.ts';
import { chooseInPanel, finishDrill, openCard, openDrill, takeTicket } from '../drills.ts';
import { chooseTopic, learnOf } from '../learn.ts';

/** Counted once, because waiting for its absence would succeed when the notice expires. */
const replaced = (page: Page) => page.getByText('The datacenter was replaced');

test('given a drill, when it is solved with a hint and a reload, then nothing is lost and it scores 90', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const panel = await openDrill(page, 'Users cannot reach SQL Server');
  const button = (name: string | RegExp) => panel.getByRole('button', { name });
  const news = page.getByRole('status', { name: 'News of the drill' });
  const machine = page.getByRole('button', { name: /^VM-SQL01 on / });
  const cause = panel.getByRole('radio', { name: 'The guest of VM-SQL01 hangs.' });
  const reset = async () => {
    await (await openCard(page, 'VM-SQL01')).getByRole('button', { name: 'Power' }).press('Enter');
    await page.getByRole('menuitem', { name: /^Reset/ }).press('Enter');
  };

  await test.step('the clock waits for the ticket, and says so without covering its button', async () => {
    await expect(panel).toContainText('51 people and 48 customers are waiting');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(page.getByRole('alert')).toContainText('Choose Take the ticket.');
    await button('Take the ticket').click({ trial: true });
    await button('Take the ticket').press('Enter');
    await expect(panel.getByRole('group', { name: 'Task' })).toBeFocused();
    await lab.pause();
  });

  await test.step('an answer and a hint are taken by keyboard, and a reset offers the ping first', async () => {
    await button('Answer 2 questions').press('Enter');
    await cause.press('Space');
    await page.keyboard.press('Escape');
    await expect(button('Answer 1 question')).toBeFocused();
    await button('Hint −10 points').press('Enter');
    await reset();
    await page.getByRole('dialog').getByRole('button', { name: 'Ping VM-SQL01 (10 s)' }).press('Enter');
    await expect(machine).toContainText('Ping: 10 s');
  });

  await test.step('a reload keeps them, and Skip leads to the answer, which stays on the machine', async () => {
    await page.reload();
    await expect(panel.getByRole('group', { name: 'Log' })).toContainText('Compare VM-SQL01 with VM-WEB01');
    await expect(panel).toContainText('90 points possible');
    await button('Skip 10 s to the answer').press('Enter');
    await expect(news).toContainText('No reply from VM-SQL01.');
    await expect(machine).toContainText('No reply');
  });

  await test.step('the reset needs no warning now, and the blue button leads to the end', async () => {
    await reset();
    await expect(machine).not.toContainText('No reply');
    await button(/^Skip .* of startup/).waitFor();
    await lab.advance(180_000);
    await expect(news).toContainText('Reached: VM-SQL01 is available.');
    await button('Answer the questions').press('Enter');
    await panel.getByRole('radio', { name: 'Its resources in the cluster have not failed.' }).press('Space');
    await button('Done').press('Enter');
    await expect(button('Finish…')).toHaveClass(/ui-primary/);
  });

  await test.step('the debrief has the score, which the solution does not change', async () => {
    await finishDrill(panel);
    await expect(debriefOf(page)).toContainText('90 of 100 Passed');
    await page.getByRole('button', { name: 'Play the solution' }).click();
    // A click would wait forever if the solution had already ended.
    await button('Skip to the end').press('Enter');
    await expect(panel).toContainText('The solution has ended.');
    expect(await replaced(page).count()).toBe(0);
    await button('Back to the debrief').click();
    await page.getByRole('button', { name: 'Next: Everything is green, and users are waiting' }).waitFor();
    await closeDebrief(page);
    await page.goto('./#/learn');
    await chooseTopic(page, 'Harder drills');
    await learnOf(page)
      .getByRole('button', { name: /^\d+ more/ })
      .click();
    await expect(learnOf(page).getByRole('listitem', { name: 'Users cannot reach' })).toContainText(
      'passed, 90',
    );
  });
});

test('given a failed attempt, when the debrief leads back into the drill, then no other window is blamed @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const panel = await openDrill(page, 'Bring a host back');
  await takeTicket(panel);
  await lab.pause();
  await chooseInPanel(panel, 'Repairs', /HVNODE03/);
  const countdown = panel.getByText(/^in\s\d+\smin/);
  await lab.advance(14_000);
  await expect(countdown).toHaveText('in 1 min 46 s');
  expect(
    await countdown.evaluate((one) => {
      const range = document.createRange();
      range.selectNodeContents(one);
      return new Set(Array.from(range.getClientRects(), ({ top }) => top)).size;
    }),
  ).toBe(1);
  await finishDrill(panel);
  await debriefOf(page)
    .getByRole('button', { name: /^Try again from/ })
    .click();
  await panel.getByRole('heading', { name: 'Your second try' }).waitFor();
  expect(await replaced(page).count()).toBe(0);
  await finishDrill(panel);
  await debriefOf(page).getByRole('button', { name: 'Start again' }).click();
  await panel.getByRole('button', { name: 'Take the ticket' }).waitFor();
  expect(await replaced(page).count()).toBe(0);
});
