/** A tabletop exercise, led with the four buttons of a clicker. */
import type { Page } from '@playwright/test';

export const stageIn = (page: Page) => page.getByRole('main', { name: 'Stage' }).locator('.tabletop');

/** Skips the time that passes, and returns the scene that follows. */
export const nextScene = async (page: Page): Promise<string> => {
  const stage = stageIn(page).and(page.locator(':not([aria-busy])'));
  await stage.waitFor();
  // In one turn of the page, because Next points at a card once the time has passed by itself.
  await stage.evaluate((it) => {
    if (!it.hasAttribute('data-scene'))
      it.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  });
  return (await stage.and(page.locator('[data-scene]')).getAttribute('data-scene'))!;
};

/** Points at an answer, counted from 1, and chooses it with the black-screen button. */
export const chooseAnswer = async (page: Page, number: number): Promise<void> => {
  for (const key of [...Array<string>(number).fill('PageDown'), '.']) await page.keyboard.press(key);
};

export const goOn = async (page: Page, scene: string): Promise<void> => {
  await page.keyboard.press('PageDown');
  await stageIn(page)
    .and(page.locator(`:not([data-scene=${scene}])`))
    .waitFor();
};

/** Gives the same answer to all scenes that are left. */
export const answerAll = async (page: Page, number: number): Promise<void> => {
  for (let scene = await nextScene(page); scene !== 'result'; scene = await nextScene(page)) {
    await chooseAnswer(page, number);
    await goOn(page, scene);
  }
};
