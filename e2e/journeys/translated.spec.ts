/** Two windows do the same on a paused clock, and the browser translates one of them. */
import { expect, test, type Page } from '@playwright/test';
import { VIEWS } from '../../src/console/ui/layout/views.ts';
import { MINUTE, SECOND } from '../../src/simulation/domain/units.ts';
import { sampleSize } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { finishDrill, openDrill, takeTicket } from '../drills.ts';
import { Stage } from '../stage.ts';
import { textsOf, translateNextVisit } from '../translator.ts';
import { weeklyStep } from '../weekly.ts';

const SHOWN = VIEWS.slice(0, sampleSize(1, VIEWS.length));

/** Each view stays open during a failover of its own: the machines are down, then starting, then back beside their host. */
const STEPS_MS = [20 * SECOND, 60 * SECOND, 220 * SECOND];
const hostOf = (turn: number) => 4 - (turn % 4);
const FAILOVERS = SHOWN.flatMap((_, turn) => {
  const loss = powerLoss(`HVNODE0${hostOf(turn)}`, `${65 + 300 * turn}s`);
  return [loss, { ...loss, at: `${180 + 300 * turn}s`, do: 'healFault' }];
});

/** These play many copies of the datacenter whenever it changes, so they are read once. */
const ANALYSES = ['weak-points', 'cost'];

const translated = (page: Page, selector: string) => page.locator(`:is(${selector}) font`).first();

test('given a translated page, then every view, a drill and a talk say during a failover what an untranslated one says', async ({
  page,
  browser,
}) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await translateNextVisit(page);
  const plain = await browser.newPage();
  const labs = await Promise.all([page, plain].map((one) => Lab.open(one)));
  const inBoth = (act: (lab: Lab) => Promise<unknown>) => Promise.all(labs.map(act));
  const expectSameAfter = async (act: (lab: Lab) => Promise<unknown>) => {
    await inBoth(act);
    await expect(async () => {
      await expect(translated(page, 'main')).toBeAttached();
      const [shown, wanted] = await Promise.all([textsOf(page), textsOf(plain)]);
      expect(shown).toEqual(wanted);
    }).toPass({ timeout: 60_000 });
  };

  await inBoth((lab) =>
    lab.runFile(withOrders({ ...sample('reference'), until: '2h' }, ...FAILOVERS), MINUTE),
  );
  for (const [turn, { name, title }] of SHOWN.entries())
    await test.step(title, async () => {
      const hash = name === 'hosts' ? `#/hosts?selected=host:${hostOf(turn)}` : `#/${name}`;
      const show = async ({ page: own }: Lab) => {
        await own.evaluate((to) => (location.hash = to), hash);
        await own.getByRole('heading', { level: 2, name: title, exact: true }).waitFor();
      };
      if (ANALYSES.includes(name)) {
        await inBoth((lab) => lab.advance(5 * MINUTE));
        await expectSameAfter(show);
        return;
      }
      await expectSameAfter(show);
      for (const ms of STEPS_MS) await expectSameAfter((lab) => lab.advance(ms));
    });

  await test.step('names and the output of the prompt are not translated', async () => {
    await expectSameAfter(async (lab) => {
      await lab.show('Virtual Machines');
      await lab.page.keyboard.press('Alt+p');
      await lab.page.getByRole('textbox', { name: 'Command' }).fill('Get-ClusterNode');
      await lab.page.keyboard.press('Enter');
      await lab.page.getByRole('log', { name: 'Output' }).getByText('HVNODE04').waitFor();
    });
    await expect(translated(page, '[role=gridcell]')).toBeAttached();
    await expect(
      translated(page, '[role=log] pre, [role=treeitem] span, [aria-colindex="1"][role=gridcell]'),
    ).toHaveCount(0);
    await inBoth((lab) => lab.page.keyboard.press('Alt+p'));
  });

  await weeklyStep('a talk', async () => {
    await expectSameAfter(async (lab) => (await Stage.open(lab.page)).choose('A dead node'));
    for (let beat = 0; beat < 4; beat += 1) await expectSameAfter((lab) => new Stage(lab.page).skip());
    await inBoth(async (lab) => {
      await lab.page.keyboard.press('Shift');
      await lab.page.getByRole('button', { name: 'Leave the stage' }).click();
    });
  });

  await weeklyStep('a drill, in which a host loses power after 30 minutes', async () => {
    const title = 'A first day after the move';
    const panelOf = (lab: Lab) => lab.page.getByRole('complementary', { name: title });
    await expectSameAfter((lab) => openDrill(lab.page, title));
    await expectSameAfter(async (lab) => {
      await takeTicket(panelOf(lab));
      await lab.pause();
      await lab.advance(30 * MINUTE - (await lab.read<{ at: number }>('/time')).at);
      await panelOf(lab)
        .getByRole('button', { name: /^Answer \d/ })
        .click();
      await panelOf(lab).getByRole('radio').first().check();
    });
    for (const ms of STEPS_MS) await expectSameAfter((lab) => lab.advance(ms));
    await expectSameAfter((lab) => finishDrill(panelOf(lab)));
  });

  expect(errors).toEqual([]);
  await plain.close();
});
