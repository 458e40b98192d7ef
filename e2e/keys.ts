/** A person without a pointer: where the focus is, and how it gets elsewhere. */
import type { Page } from '@playwright/test';

type Focus = { text: string; label: string; role: string; type: string };

/** What has the focus; the page itself where nothing has. */
export const focus = (page: Page): Promise<Focus> =>
  page.evaluate(() => {
    const at = document.activeElement as HTMLElement;
    const of = (name: string) => at.getAttribute(name) ?? '';
    return {
      text: at.innerText.trim(),
      // An object of the picture is named by its face.
      label: of('aria-label') || (at.querySelector(':scope > .map-face')?.ariaLabel ?? ''),
      role: of('role') || at.tagName,
      type: of('type'),
    };
  });

/** Presses a key until the wanted element has the focus. */
export const pressTo = async (page: Page, key: string, wanted: (focus: Focus) => boolean): Promise<void> => {
  const passed: string[] = [];
  for (let i = 0; i < 80; i += 1) {
    const now = await focus(page);
    if (wanted(now)) return;
    passed.push(now.label || now.text || now.role);
    await page.keyboard.press(key);
  }
  throw new Error(`${key} never came there, but to ${passed.join(', ')}`);
};
export const tabTo = (page: Page, wanted: (focus: Focus) => boolean) => pressTo(page, 'Tab', wanted);

/** A menu takes the focus a frame after it is drawn. Until then, keys go to what is behind it. */
export const menuOpened = (page: Page): Promise<void> => page.locator('[role=menu]:focus-within').waitFor();
