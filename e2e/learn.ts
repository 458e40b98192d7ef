/** Learn as a learner handles it. */
import type { Locator, Page } from '@playwright/test';
import { ITEMS } from '../src/app/learn/catalog.ts';
import { TOPICS } from '../src/domain/learn/topics.ts';

export const learnOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Learn' });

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
  const more = learn.getByRole('button', { name: /^More \(/ });
  while ((await more.count()) > 0) await more.first().click();
  const card = learn.getByRole('region').filter({ has: page.locator('b').getByText(title, { exact: true }) });
  await card
    .locator('.ui-button')
    .or(learn.getByRole('button', { name: title, exact: true }))
    .click();
};
