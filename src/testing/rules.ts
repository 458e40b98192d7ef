/** The rules of the simulation, read from the tables of `docs/rules`. */
import { readdirSync, readFileSync } from 'node:fs';

type Rule = {
  number: string;
  /** Name of its page without `.md`. */
  page: string;
  text: string;
  /** All that its last cell names: scenarios, and files with a path. */
  shownBy: string[];
  /** The scenarios that it names, or, if there are none, the files. */
  named: string[];
};

const PAGES = new URL('../../docs/rules/', import.meta.url);

const readPage = (page: string): string => readFileSync(new URL(`${page}.md`, PAGES), 'utf8');

const rulesOf = (page: string): Rule[] =>
  [...readPage(page).matchAll(/^\| ([A-Z]+-\d+) \| (.+) \| ([^|]+) \|$/gm)].map(([, number, text, last]) => {
    const shownBy = [...last!.matchAll(/`([^`]+)`/g)].map(([, span]) => span!);
    const scenarios = shownBy.filter((span) => !/[/.]/.test(span));
    return { number: number!, page, text: text!, shownBy, named: scenarios.length > 0 ? scenarios : shownBy };
  });

export const ALL_RULES: readonly Rule[] = readdirSync(PAGES)
  .filter((file) => file.endsWith('.md'))
  .flatMap((file) => rulesOf(file.replace('.md', '')));

/** What must be true whatever happens: checked in every run, and shown by no scenario. */
export const ALWAYS = ALL_RULES.filter(({ page }) => page === 'what-always-holds');

export const RULES = ALL_RULES.filter(({ page }) => page !== 'what-always-holds');
