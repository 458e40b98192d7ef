/**
 * Film strips of the Map, with a picture for every 200 ms on the screen. The picture is a function of simulated time
 * and speed, so the paused clock is advanced for each one, and a slow computer makes the same film as a fast one.
 */
import { expect, test } from '@playwright/test';
import type { SimEvent, SimEventName } from '../../src/simulation/domain/events.ts';
import { Lab } from '../console.ts';
import { powerLoss, sample, withOrders } from '../datacenters.ts';
import { instantsOnMap } from '../map-film.ts';
import { contactSheet, inRows, type Picture } from './contact-sheet.ts';

const EVERY_MS = 200;
const IN_A_ROW = 4;

/** The first event of each of these kinds is a change that the film shows. */
const FILMS: { title: string; order: object; changes: SimEventName[] }[] = [
  {
    title: 'killed node',
    order: powerLoss('HVNODE02', '8s'),
    changes: [
      'vmDied',
      'regroupStarted',
      'nodeRemoved',
      'groupOwnerChanged',
      'vmStarted',
      'applicationReady',
    ],
  },
  {
    title: 'quick migration',
    order: { at: '8s', do: 'quickMigrate', vm: 'VM-WEB02', to: 'HVNODE04' },
    changes: ['migrationStarted', 'vmSaved', 'groupOwnerChanged', 'vmRestoring', 'vmRestored'],
  },
];

/** One instant before each change and three after it. */
const instantsAround = (changes: number[], step: number): number[] => {
  const all = changes.flatMap((at) => [-1, 0, 1, 2].map((n) => (Math.ceil(at / step) + n) * step));
  return [...new Set(all)].toSorted((a, b) => a - b);
};

for (const { title, order, changes } of FILMS)
  for (const speed of ['1', '20'] as const)
    test(`film: ${title} at ${speed}x`, async ({ page, browser }) => {
      const file = withOrders(sample('reference'), order);
      const lab = await Lab.visit(page, '#/overview');
      await lab.runFile(file, 200_000);
      const { items } = await lab.read<{ items: SimEvent[] }>('/events?limit=500');
      const times = changes.map((kind) =>
        Math.min(...items.filter((fact) => fact.kind === kind).map(({ at }) => at)),
      );
      expect(times).not.toContain(Infinity);
      const arrived = times[changes.indexOf('groupOwnerChanged')]! + 600;
      const last = Math.max(...items.filter(({ kind }) => kind === changes.at(-1)).map(({ at }) => at));
      const faded = last + 10_600;
      const instants = instantsAround([...times, arrived, last, faded], EVERY_MS * Number(speed));

      const film: Picture[] = [];
      for await (const at of instantsOnMap(lab, file, instants)) {
        // Opening a file resets the speed. Nothing travels yet in the first picture.
        if (film.length === 0) await lab.setSpeed(speed);
        const png = await page.getByRole('region', { name: 'Overview', exact: true }).screenshot();
        film.push({ title: `${(at / 1_000).toFixed(1)} s`, png });
      }
      await contactSheet(browser, `film ${title} ${speed}x`, inRows(film, IN_A_ROW));
    });
