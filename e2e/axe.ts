import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

type Scope = { within?: string; /** Themes differ in nothing else. */ colorsOnly?: boolean };

/** axe would measure a color halfway through its transition, such as that of a button which was just enabled. */
const endTransitions = (): void => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('*, ::before, ::after { transition-property: none !important; }');
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
};

/** What axe finds, of any impact. From then on, the page has no transitions. */
export const axeFindings = async (page: Page, { within, colorsOnly }: Scope = {}): Promise<string[]> => {
  const hasLooked = await page.evaluate(() => 'axe' in globalThis);
  if (!hasLooked) await page.evaluate(endTransitions);
  // The builder would send and compile all of axe twice for each look.
  const axeSource = hasLooked ? ';' : undefined;
  // The console has no frames, so axe needs no second page to put its results together.
  const axe = new AxeBuilder({ page, axeSource }).setLegacyMode().options({ resultTypes: ['violations'] });
  if (within) axe.include(within);
  const { violations } = await (colorsOnly ? axe.withRules('color-contrast') : axe.withTags(RULES)).analyze();
  return violations.map(({ id, nodes }) => `${id} (${nodes.length}): ${nodes[0]!.html.slice(0, 160)}`);
};
