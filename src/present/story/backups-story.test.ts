/** The story about the wholesaler says what Risks says about that sample. */
import { expect, it } from 'vitest';
import { playIn } from '../../plan/risks/model/table/cause.ts';
import { returnText } from '../../plan/risks/model/table/text.ts';
import { tableOf } from '../../plan/risks/worker/table/testing/tables.ts';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { once } from '../../testing/once.ts';
import { played } from './testing/files.ts';
import { cellsOfPlay } from '../../simulation/domain/failures/column.ts';

const SAMPLE = productDatacenter('wholesaler');
const ATTACK = { failure: 'ransomware', subject: null } as const;

const spaced = (text: string): string => text.replaceAll(/\s/g, ' ');

it('given the story about lost backups, then its purchase, price and times are those of Risks', () => {
  const table = once('continuity wholesaler.json', () => tableOf(SAMPLE));
  const [{ setup, perYear, columns }] = table.purchases;
  const { beats } = played('the-backups-are-gone');
  const { board, scenario } = beats.at(-1)!;
  expect(scenario.backupStores).toMatchObject(setup.backupStores!);
  expect(board!.sums![0].value).toBe(`$${Math.round(perYear!)} a year`);
  const [today, bought] = [table, { ...table, columns }].map((it) =>
    cellsOfPlay(table.services, playIn(it, ATTACK)),
  );
  expect(board!.rows.map(({ label, cells }) => [label, ...cells.map(({ value }) => value)])).toEqual(
    bought
      .slice(0, 3)
      .map((cell, i) => [
        cell.service,
        today[i].verdict === 'noCopy' && '✗ No copy',
        `back in ${spaced(returnText(cell, ''))}`,
      ]),
  );
}, 120_000);
