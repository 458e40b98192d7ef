/** Every machine of a workbook is read, or counted in the review. */
import { expect, it } from 'vitest';
import { keyedRandomSequence } from '../../../../simulation/engine/kernel/random.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { workbookOf } from '../../../../lib/tables/testing/written.ts';
import { convert } from '../convert/convert.ts';
import type { Inventory } from '../inventory.ts';
import { SUGGESTED } from '../review.ts';
import { readInventory } from './read-inventory.ts';
import { countsOf, read } from './testing/read.ts';

const named = (prefix: string, length: number) => Array.from({ length }, (_, i) => `${prefix}${i + 1}`);
const sheetOf = (cells: Record<string, Cell>, names: readonly string[], heading = 'Name'): Cell[][] => [
  [heading, ...Object.keys(cells)],
  ...names.map((name) => [name, ...Object.values(cells)]),
];
const unreadIn = ({ findings }: Inventory) => findings.find(({ code }) => code === 'machines-not-read');

const SIZES = { vCPUs: 2, 'Memory (GB)': 8 };
const [SQL, WEB] = [named('sql', 4), named('web', 20)];
const SQL_SHEET = sheetOf({ ...SIZES, 'Disk (GB)': 90, Edition: 'Standard' }, SQL);

it('given a short sheet with more columns before the sheet of all, then each machine is read once', async () => {
  const inventory = await read(workbookOf({ SQL: SQL_SHEET, Everything: sheetOf(SIZES, [...SQL, ...WEB]) }));
  expect(inventory.machines.map(({ name }) => name)).toEqual([...SQL, ...WEB]);
  expect(countsOf(inventory)).toMatchObject({ 'listed-twice': 4, 'more-sheets': 1 });
  expect(convert(inventory, SUGGESTED).file).toHaveProperty('vms.length', 24);
});

it('given a sheet of all without sizes, then its further machines are counted, and the review asks', async () => {
  const content = new Blob([
    workbookOf({ SQL: sheetOf(SIZES, SQL), Everything: sheetOf({ Room: 'B2' }, [...SQL, ...WEB]) }),
  ]);
  const inventory = await readInventory([{ name: 'list', content }]);
  expect(unreadIn(inventory)).toMatchObject({
    count: 20,
    details: [expect.stringMatching(/^20\smore machines are in Everything: web1, /)],
  });
  expect(
    convert(inventory, SUGGESTED).review.questions.find(({ key }) => key === 'reading')!.ifWrong,
  ).toMatch(/^20\smachines are left out\./);
  const declined = await readInventory([{ name: 'list', content, choices: { 1: { rows: 'none' } } }]);
  expect(unreadIn(declined)).toBeUndefined();
});

it('given two sheets with the same odd headings, when the columns of one are chosen, then both are read', async () => {
  const cells = { Procs: 2, 'RAM (GB)': 8 };
  const content = new Blob([
    workbookOf({ Office: sheetOf(cells, WEB, 'Box'), Store: sheetOf(cells, SQL, 'Box') }),
  ]);
  for (const sheet of [0, 1]) {
    const choices = { [sheet]: { columns: { name: 0, processors: 1 } } };
    const { machines } = await readInventory([{ name: 'list', content, choices }]);
    expect(machines.map(({ name }) => name)).toEqual([...WEB, ...SQL]);
  }
});

it('given a few large computers that may be the hosts, then they are counted instead of read', async () => {
  const inventory = await read(
    workbookOf({
      A: sheetOf({ ...SIZES, OS: 'Linux' }, WEB),
      B: sheetOf({ Cores: 32, 'RAM GB': 512 }, ['oak', 'elm']),
    }),
  );
  expect([inventory.machines.length, unreadIn(inventory)?.count]).toEqual([20, 2]);
});

it('given rows that were deleted from vInfo but not from vCPU, then those machines are counted', async () => {
  const state = { Powerstate: 'poweredOn', Template: 'False', CPUs: 2 };
  const inventory = await read(
    workbookOf({
      vInfo: sheetOf({ ...state, Memory: 4_096 }, SQL, 'VM'),
      vCPU: [...sheetOf(state, [...SQL, ...WEB], 'VM'), ['gold', 'poweredOff', 'True', 2]],
    }),
  );
  expect([inventory.machines.length, unreadIn(inventory)?.count]).toEqual([4, 20]);
});

/** The sheets that people keep about their machines. The first two can be read on their own. */
const KINDS: ((names: string[]) => Cell[][])[] = [
  (names) => sheetOf(SIZES, names),
  (names) => [['Our servers'], [], ...sheetOf({ 'RAM MB': 8_192, CPUs: 2, OS: 'Linux' }, names, 'Server')],
  (names) => sheetOf({ ...SIZES, 'Power state': 'On', 'Disk GB': 50, Owner: 'Sales' }, names, 'VM'),
  (names) =>
    sheetOf(
      { Cores: 2, 'Memory GB': 8 },
      names.map((it) => `${it.toUpperCase()}.corp.example`),
      'FQDN',
    ),
  (names) => sheetOf({ 'Operating system': 'Windows Server 2019' }, names, 'Hostname'),
  (names) => sheetOf({ 'RAM GB': 8 }, names),
  (names) => sheetOf({ ...SIZES, 'Disk GB': 50 }, [...names, ...names], 'Machine'),
  (names) => sheetOf({ Powerstate: 'poweredOn', Template: 'False', CPUs: 2, Memory: 8_192 }, names, 'VM'),
];

it('given random workbooks, then the machines that are read and those that are counted are all in the file', async () => {
  const reached = { merged: 0, counted: 0, whole: 0 };
  for (let i = 0; i < sampleSize(30, 4_000); i += 1) {
    const seed = `sheets-${i}`;
    const draw = keyedRandomSequence(seed, 'sheets', 'test');
    const below = (count: number) => Math.floor(draw() * count);
    const kinds = [below(2), ...Array.from({ length: 1 + below(3) }, () => below(KINDS.length))];
    const sheets = kinds.map((kind) => {
      const first = below(20);
      return { kind, names: named('srv', 40).slice(first, first + 1 + below(20)), rank: draw() };
    });
    const ordered = sheets.toSorted((a, b) => a.rank - b.rank).map(({ kind, names }) => KINDS[kind](names));
    const inventory = await read(
      workbookOf({
        Contacts: sheetOf({ Phone: 4_711 }, ['Help desk', 'Night shift']),
        ...Object.fromEntries(ordered.map((rows, place) => [`Sheet ${place}`, rows])),
      }),
    );
    const all = new Set(sheets.flatMap(({ names }) => names)).size;
    const counted = unreadIn(inventory)?.count ?? 0;
    expect({ seed, all: inventory.machines.length + counted }).toEqual({ seed, all });
    const areComplete = kinds.every((kind) => kind < 4);
    expect({ seed, counted: areComplete ? counted : 0 }).toEqual({ seed, counted: 0 });
    reached.merged += Number('listed-twice' in countsOf(inventory));
    reached.counted += Number(counted > 0);
    reached.whole += Number(areComplete);
  }
  expect(Math.min(...Object.values(reached))).toBeGreaterThan(sampleSize(3, 10));
});
