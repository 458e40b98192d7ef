import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

type Scope = { within?: string; /** Themes differ in nothing else. */ colorsOnly?: boolean };

/** What axe finds, of any impact. */
export const axeFindings = async (page: Page, { within, colorsOnly }: Scope = {}): Promise<string[]> => {
  // The builder would send and compile all of axe twice for each look.
  const axeSource = (await page.evaluate(() => 'axe' in globalThis)) ? ';' : undefined;
  // The console has no frames, so axe needs no second page to put its results together.
  const axe = new AxeBuilder({ page, axeSource }).setLegacyMode().options({ resultTypes: ['violations'] });
  if (within) axe.include(within);
  const { violations } = await (colorsOnly ? axe.withRules('color-contrast') : axe.withTags(RULES)).analyze();
  return violations.map(({ id, nodes }) => `${id} (${nodes.length}): ${nodes[0]!.html.slice(0, 160)}`);
};
