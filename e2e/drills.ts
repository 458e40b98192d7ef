/** The drill panel as a learner handles it. */
import type { Locator, Page } from '@playwright/test';
import { beginItem } from './learn.ts';

/** Opens a drill of Learn at its briefing, and returns its panel. */
export const openDrill = async (page: Page, title: string): Promise<Locator> => {
  await page.getByRole('button', { name: 'Learn', exact: true }).click();
  await beginItem(page, title);
  const panel = page.getByRole('complementary', { name: title });
  await panel.getByRole('button', { name: 'Start', exact: true }).waitFor();
  return panel;
};

export const finishDrill = async (panel: Locator): Promise<void> => {
  await panel.getByRole('button', { name: 'Finish', exact: true }).click();
  await panel.page().getByRole('button', { name: 'Finish and show the score' }).click();
  await panel.getByRole('group', { name: 'Result' }).waitFor();
};
