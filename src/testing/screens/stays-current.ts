/** Compares a screen that stayed open through a history with one that was just opened, as after a reload. */
import { expect } from 'vitest';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { IS_THOROUGH } from '../sample-size.ts';
import { crawl, performClicks, waysOn, type Clicks } from './clicks.ts';
import { beginHistory, type History } from './history.ts';
import { choose, readChoices, readKind, readScreen } from './reading.ts';
import { openWindow } from './window.tsx';

type Steps = readonly (() => Promise<unknown>)[];

export type Visit = {
  sample: string;
  address: string;
  clicks?: Clicks;
  /** Steps to run before the screen is opened. */
  before?: (history: History) => Steps;
  /** Batches of steps. The screens are compared after each batch. */
  stretches?: (history: History) => Steps[];
};

/**
 * The first batch ends with an action and the second with time alone, because either could hide a missed update of the
 * other.
 */
const atRandom = ({ giveAny, wait }: History): Steps[] => [[giveAny, wait, giveAny, giveAny], [wait]];

/**
 * Returns the number of comparisons, and the labels that lead to further screens. A screen that cannot be reopened is
 * not compared.
 */
export const compareWithReopened = async ({
  sample,
  address,
  clicks = [],
  before,
  stretches = atRandom,
}: Visit) => {
  const name = [sample, address, ...clicks].join(' > ');
  const history = await beginHistory(productDatacenter(sample), name);
  for (const step of before?.(history) ?? []) await step();
  let window = await openWindow(history.worker, address);
  const isOpen = await performClicks(window, clicks);
  const ways = waysOn();
  let compared = 0;
  for (const batch of isOpen ? stretches(history) : []) {
    for (const step of batch) {
      await step();
      await window.settle();
    }
    const [stayed, choices, hash, kind] = [readScreen(), readChoices(), location.hash, readKind()];
    window.close();
    window = await openWindow(history.worker, hash);
    const isSame = (await performClicks(window, clicks)) && readKind() === kind;
    if (!isSame || !(await choose(window, choices)) || readKind() !== kind) break;
    expect.soft(stayed, `${name}, after\n${history.steps.join('\n')}\n`).toEqual(readScreen());
    compared += 1;
  }
  window.close();
  return { compared, ways };
};

/** Compares a view, and a sample of the tabs, menus and dialogs that it leads to, unless `seen` has them. Returns how many were compared. */
export const compareAllOf = async (visit: Visit, seen: Set<string>) => {
  const counts = { judged: 0, skipped: 0 };
  let index = 0;
  await crawl(visit.address, seen, async (clicks) => {
    // The fixed sample: the view, and every tenth screen that is one click away.
    if (!IS_THOROUGH && (clicks.length > 1 || index++ % 10 > 0)) return [];
    const { compared, ways } = await compareWithReopened({ ...visit, clicks });
    counts[compared > 0 ? 'judged' : 'skipped'] += 1;
    // A validation report shows when it was made, and does not update.
    return ways.filter((label) => !label.startsWith('Validat'));
  });
  return counts;
};

/** A history can close a dialog before it is compared. In the fixed sample, at most one screen of a view may be lost that way. */
export const maxSkipped = (judged: number): number => (IS_THOROUGH ? judged : 1);
