/** Learn as a learner handles it. */
import { expect, type Locator, type Page } from '@playwright/test';
import { ITEMS } from '../src/learn/pages/catalog.ts';
import { TOPICS } from '../src/learn/model/topics.ts';

export const learnOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Learn' });

/** Answers the question of who is working, as a new learner. */
export const beginAgenda = async (page: Page, name: string): Promise<void> => {
  const dialog = page.getByRole('dialog', { name: /^Agenda/ });
  await dialog.getByLabel('Your name').fill(name);
  await dialog.getByRole('button', { name: 'Begin the agenda' }).click();
};

/** Chooses from the list, or in one column from the field. */
export const chooseTopic = async (page: Page, title: string): Promise<void> => {
  const field = learnOf(page).getByRole('combobox', { name: 'Topic' });
  const entry = learnOf(page).getByRole('navigation').getByRole('button', { name: title });
  await field.or(entry).waitFor();
  if (!(await field.isVisible())) return entry.click();
  await field.selectOption(await field.locator('option', { hasText: title }).getAttribute('value'));
};

/** Begins an item in the open dialog, by the button of its card or by its link. */
export const beginItem = async (page: Page, title: string): Promise<void> => {
  const item = ITEMS.find((one) => one.title === title)!;
  await chooseTopic(page, TOPICS.find(({ id }) => id === item.topic)!.title);
  const learn = learnOf(page);
  const step = learn.getByRole('listitem', { name: title, exact: true });
  await learn.getByRole('article').getByRole('listitem').first().waitFor();
  if (!(await step.isVisible())) await learn.getByRole('button', { name: /^\d+ more/ }).click();
  await step.getByRole('button').first().click();
};

/** The limits of Learn at 1280×720, beside the path itself. Nothing scrolls while the other items are folded. */
export const expectLearnFits = async (page: Page): Promise<void> => {
  const seen = await learnOf(page).evaluate((dialog: HTMLElement) => ({
    words: dialog.innerText.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length,
    controls: [...dialog.querySelectorAll('button, a, input')].filter((one) => !one.closest('nav')).length,
    scrolling: [...dialog.querySelectorAll('nav, article')]
      .filter((one) => one.scrollHeight > one.clientHeight)
      .map(
        (one) =>
          `${one.tagName}: ${one.scrollHeight - one.clientHeight} px of ${one.textContent.slice(0, 30)}`,
      ),
  }));
  expect.soft(seen.words).toBeLessThanOrEqual(260);
  expect.soft(seen.controls).toBeLessThanOrEqual(15);
  expect.soft(seen.scrolling).toEqual([]);
};
