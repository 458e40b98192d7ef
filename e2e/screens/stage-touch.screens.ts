/** Every story by finger, on a phone and on a tablet. */
import { expect, test } from '@playwright/test';
import { STORIES } from '../../src/present/story/catalog.ts';
import { layoutFaults } from '../layout.ts';
import { brokenWords } from '../phone.ts';
import { Stage } from '../stage.ts';
import { tour } from './tour.ts';
import { PHONE, TABLET } from './windows.ts';

for (const [device, viewport] of Object.entries({ phone: PHONE, tablet: TABLET }))
  test.describe(() => {
    test.use({ viewport, hasTouch: true, isMobile: true });

    tour(`${device}: stories`, async ({ page, look }) => {
      const stage = new Stage(page);
      const tap = (name: string) => stage.screen.getByRole('button', { name, exact: true }).tap();
      const beats = stage.screen.getByRole('navigation', { name: 'Beats' }).getByRole('button');
      const check = async (name: string) =>
        expect.soft([...(await layoutFaults(page)), ...(await brokenWords(page))], name).toEqual([]);
      await page.goto('./#/overview?story=a-dead-node&beat=4');
      await beats.first().waitFor();
      if (viewport === PHONE) await look('phone-stage');
      await tap('Back');
      await expect(beats.nth(2)).toHaveAttribute('aria-current');
      for (const { title } of STORIES) {
        await tap('Stories and menu');
        await check('menu');
        await tap('All stories…');
        await tap(title);
        await beats.first().waitFor();
        await stage.prepared();
        for (let beat = 0; beat < (await beats.count()); beat += 1) {
          if (beat > 0) await tap('Next');
          // A beat that plays lasts for 3 s at least, so this tap skips to its end.
          if (await stage.badge.isVisible()) await tap('Next');
          await expect(beats.nth(beat)).toHaveAttribute('aria-current');
          await check(`${title} ${beat + 1}`);
        }
      }
      await tap('Stories and menu');
      await tap('Show the open datacenter');
      await stage.screen.getByRole('button', { name: /^HVNODE02/ }).tap();
      if (viewport === PHONE) await look('phone-stage-card');
      await tap('Kill node (power loss)');
      await expect(stage.sentence).toContainText('HVNODE02 lost power');
      await tap('Leave the stage');
      await expect(stage.screen).toBeHidden();
    });
  });
