/** What the user does while a part is loading. Each test holds chunks back until all of its input was given. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';

// Playwright sees no request that a service worker answers.
test.use({ serviceWorkers: 'block' });

/** Returns the function that lets the chunks through. */
const holdBack = async (page: Page, ...chunks: string[]) => {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route(new RegExp(`/(${chunks.join('|')})-[\\w-]{8}\\.js`), (route) =>
    promise.then(() => route.continue()),
  );
  return resolve;
};

test('given a prompt that is still loading, when a menu is opened, then the menu keeps the focus', async ({
  page,
}) => {
  const release = await holdBack(page, 'drawer');
  const lab = await Lab.visit(page);
  await lab.statusBar.getByRole('button', { name: 'PowerShell' }).click();
  await page.getByRole('menuitem', { name: 'View' }).click();
  await expect(page.getByRole('menu')).toBeFocused();
  release();
  await expect(page.locator('.powershell textarea')).toBeAttached();
  await expect(page.getByRole('menu')).toBeFocused();
});

test('given a link, when a view is chosen before the rest of the window has loaded, then the link still opens', async ({
  page,
}) => {
  const release = await holdBack(page, 'background', 'dialogs');
  await Lab.visit(page, '#question=unknown');
  await page.getByRole('link', { name: 'Jobs' }).click();
  release();
  await expect(page.getByRole('dialog', { name: 'Learn' })).toBeVisible();
});
