/** A phone and a tablet, with nothing but a finger. */
import { expect, test } from '@playwright/test';
import { QUESTIONS } from '../../src/learn/questions/questions.ts';
import { eachNth } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';
import { beginItem } from '../learn.ts';
import { layoutFaults, settled } from '../layout.ts';
import { brokenWords, fingerOn, middleOf } from '../phone.ts';
import { PHONE, TABLET } from '../screens/windows.ts';

const QUESTION = QUESTIONS.find(({ id }) => id === 'switch-failed')!;

for (const [device, viewport] of eachNth(2, Object.entries({ phone: PHONE, tablet: TABLET })))
  test.describe(() => {
    test.use({ viewport, hasTouch: true, isMobile: true });

    test(`given a ${device}, then a finger migrates a machine, kills a node and has a question answered`, async ({
      page,
    }) => {
      const lab = await Lab.open(page);
      const headline = page.getByRole('region', { name: 'What is happening' });
      const onMap = (name: string) =>
        page
          .getByRole('toolbar', { name: 'Map of the datacenter' })
          .getByRole('button', { name: new RegExp(`^${name}\\b`) });
      const dialog = page.getByRole('dialog');
      const finger = await fingerOn(page);
      const expectLegible = async () =>
        expect.soft([...(await layoutFaults(page)), ...(await brokenWords(page))]).toEqual([]);

      await test.step('the first visit has the picture', async () => {
        await expect(page.getByRole('button', { name: /^Cut the power/ })).toBeInViewport();
        await expectLegible();
        await page.getByRole('button', { name: 'Pause' }).tap();
        await expect(page.getByText(/Tap anything below/)).toBeVisible();
      });

      await test.step('a swipe to the right does not go back, and one upward scrolls, also from a machine', async () => {
        const node = await middleOf(onMap('HVNODE01'));
        await finger.swipe(node, { ...node, x: viewport.width - 5 });
        await expectLegible();
        await expect(onMap('HVNODE01')).toBeVisible();
        if (device === 'tablet') return;
        await page.setViewportSize({ ...viewport, height: 560 });
        await settled(page);
        const tile = await middleOf(onMap('VM-EX01'));
        await finger.swipe(tile, { ...tile, y: tile.y - 120 });
        await expect.poll(async () => (await middleOf(onMap('VM-EX01'))).y).toBeLessThan(tile.y);
        await page.setViewportSize(viewport);
        await settled(page);
      });

      await test.step('a machine is held and dragged to another node', async () => {
        await onMap('VM-EX01').scrollIntoViewIfNeeded();
        await finger.press(await middleOf(onMap('VM-EX01')));
        await page.getByText('VM-EX01: drop it on a highlighted node').waitFor();
        await finger.moveTo(await middleOf(onMap('HVNODE04')));
        await expect(page.getByText(/^About .* of downtime/)).toBeInViewport({ ratio: 1 });
        await finger.lift();
        await expect(headline).toContainText('VM-EX01 is moving to HVNODE04');
        await lab.advance(120_000);
      });

      await test.step('a tap on a node names its actions, and one kills it', async () => {
        await onMap('HVNODE02').tap();
        const kill = page.getByRole('button', { name: 'Kill node (power loss)' });
        await kill.waitFor();
        await expectLegible();
        await kill.tap();
        await expect(headline).toContainText('HVNODE02 lost power');
        await lab.advance(40_000);
        const restarting = page.locator('[data-kind=vm][data-state=moving]');
        await expect(restarting).toHaveCount(4);
        for (const tile of await restarting.all()) await expect(tile).toBeInViewport({ ratio: 0.99 });
        await expectLegible();
      });

      await test.step('a question stops on its result, and Try opens where the sides differ', async () => {
        await page.goto('./#question=');
        await beginItem(page, QUESTION.title);
        await expect(headline).toContainText('CLUSTER1 has no quorum');
        await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
        expect(await lab.read('/datacenter/reproduction')).toMatchObject({ at: QUESTION.resultAt });
        await expectLegible();
        await page.getByRole('button', { name: /^Try/ }).tap();
        await expect(dialog.getByRole('region', { name: /^Right/ })).toContainText('4 of 4 available');
        // A phone shows one picture at a time.
        if (device === 'phone')
          await dialog.getByRole('group', { name: 'Picture' }).getByRole('button').first().tap();
        await expect(dialog.getByRole('region', { name: /^Left/ })).toContainText('0 of 4 available');
        await expectLegible();
      });
    });
  });
