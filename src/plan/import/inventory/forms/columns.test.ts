import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Check } from '../../../../simulation/domain/import/evidence.ts';
import { CHECK_LABELS } from '../../../risks/model/checks.ts';
import { headingsIn, LIVE_OPTICS_SHEETS, RVTOOLS_SHEETS, unreadIn, type KnownSheet } from './columns.ts';
import { wholeSheet, type SheetName } from './testing/whole-sheets.ts';

const SHEETS = Object.entries<KnownSheet>({ ...RVTOOLS_SHEETS, ...LIVE_OPTICS_SHEETS });

const readIn = ({ read }: KnownSheet): string[] => Object.values(read).flatMap(headingsIn);

it.each(SHEETS)(
  'given %s of an old or a new version, then the table has each of its columns once',
  (name, sheet) => {
    const known = [...readIn(sheet), ...unreadIn(sheet)];
    const own = [false, name in RVTOOLS_SHEETS].flatMap(
      (isOld) => wholeSheet(name as SheetName, [], { isOld })[0],
    );
    expect(own.filter((it) => !known.includes(String(it)))).toEqual([]);
    expect(known).toEqual([...new Set(known)]);
  },
);

it('given the table, then the manual has a row for each sheet with its columns', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../../docs/import-formats.md'), 'utf8');
  const rows = SHEETS.map(([name, sheet]) => {
    const unchecked = Object.entries(sheet.unchecked).map(
      ([topic, list]) => `*${CHECK_LABELS[topic as Check] ?? topic}*: ${headingsIn(list).join(', ')}`,
    );
    return `| ${name} | ${readIn(sheet).join(', ')} | ${unchecked.join('; ') || 'none'} |`;
  });
  expect(page.split('\n').filter((line) => SHEETS.some(([name]) => line.startsWith(`| ${name} |`)))).toEqual(
    rows,
  );
});
