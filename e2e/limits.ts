/** The limits of a simple screen, and the datacenters in which they must hold. */
import { expect, type Locator } from '@playwright/test';
import { readdirSync, readFileSync } from 'node:fs';
import { answer } from '../src/plan/import/inventory/tasks.ts';
import { SUGGESTED } from '../src/plan/import/inventory/review.ts';
import { layoutFaults } from './layout.ts';
import { countIn } from './plan.ts';

const SAMPLES = new URL('../public/datacenters/', import.meta.url);

/** Imports a vInfo sheet with three machines on each host, in clusters of up to 20 hosts. */
const imported = async (hosts: number): Promise<object> => {
  const rows = Array.from({ length: 3 * hosts }, (_, i) => {
    const host = i % hosts;
    return `app${i},poweredOn,2,8192,Prod${Math.floor(host / 20)},esx${host}`;
  });
  const content = new Blob([['VM,Powerstate,CPUs,Memory,Cluster,Host', ...rows].join('\n')]);
  const { file } = await answer({ given: [{ name: 'vInfo.csv', content }], choices: SUGGESTED });
  return JSON.parse(await file!.text());
};

/** Every sample, and imports of 1, 20 and 400 hosts. */
export const EVERY_DATACENTER: [name: string, file: () => object | Promise<object>][] = [
  ...readdirSync(SAMPLES).map((name): [string, () => object] => [
    name.replace('.json', ''),
    () => JSON.parse(readFileSync(new URL(name, SAMPLES), 'utf8')),
  ]),
  ...[1, 20, 400].map((hosts): [string, () => Promise<object>] => [`${hosts} hosts`, () => imported(hosts)]),
];

/** For a window of 1280 by 720 with all folds closed. A picture may scroll, and its drawn words do not count. */
export const expectSimple = async (
  screen: Locator,
  what: string,
  limits: { words: number; controls: number },
): Promise<void> => {
  expect.soft(await layoutFaults(screen.page()), what).toEqual([]);
  const drawn = screen.locator('.map-pane, .versus-bar');
  const show = (visibility: string) =>
    drawn.evaluateAll(
      (all, value) => all.forEach(({ style }) => style.setProperty('visibility', value)),
      visibility,
    );
  await show('hidden');
  const { words, controls, scrolling } = await screen.evaluate(countIn);
  await show('');
  const pictures = await screen.locator('.map-pane').count();
  expect.soft(words.length, `${what}: ${words.join(' ')}`).toBeLessThanOrEqual(limits.words);
  expect
    .soft(controls.length + pictures, `${what}: ${controls.join(' | ')}`)
    .toBeLessThanOrEqual(limits.controls);
  expect.soft(scrolling, `${what} scrolls`).toEqual([]);
};
