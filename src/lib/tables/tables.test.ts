import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../testing/sample-size.ts';
import { PERCENT, SIZE_UNITS, type TableChoices, type TableFields } from './fields.ts';
import { readBook } from './read-book.ts';
import { readRecords } from './records.ts';
import { problemText, TABLE_LIMITS, type Cell } from './sheet.ts';
import { ENCODINGS, textOf, workbookOf } from './testing/written.ts';

const FIELDS = {
  name: { label: 'Name', headings: 'name', required: true },
  size: {
    label: 'Size',
    headings: 'size',
    required: true,
    amount: { min: 0, max: 1e9, units: SIZE_UNITS },
  },
  weight: { label: 'Weight', headings: 'weight', amount: { min: 0, max: 1e7 } },
  use: { label: 'Use', headings: 'use', amount: PERCENT },
  remark: { label: 'Remark', headings: 'remark' },
} as const satisfies TableFields;

const read = async (source: BlobPart, choices?: TableChoices) => {
  const book = await readBook(new Blob([source]));
  if ('problem' in book) throw new Error(problemText(book.problem));
  return readRecords(book, FIELDS, choices);
};

const thing = fc.tuple(
  fc.constantFrom('Müller', 'Café 2', 'a,b', 'x;y', '19" rack', 'Total-SRV', 'sum1'),
  fc.integer({ min: 1, max: 3_000_000 }),
  fc.integer({ min: 1, max: 9_000_000 }).map((thousandths) => thousandths / 1_000),
  fc.constantFrom('', 'größer, älter', 'a; b; c', 'x|y'),
);

const saving = fc.record({
  separator: fc.constantFrom(',', ';', '\t', '|'),
  lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
  quotesAll: fc.boolean(),
  marks: fc.constantFrom(['.', ''], ['.', ','], ['.', "'"], [',', ''], [',', '.'], [',', '\u00A0']),
  form: fc.constantFrom(...(Object.keys(ENCODINGS) as (keyof typeof ENCODINGS)[]), 'workbook' as const),
  letters: fc.constantFrom('toUpperCase', 'toLowerCase', 'trim'),
  order: fc.shuffledSubarray([1, 2, 3], { minLength: 3 }),
  above: fc.subarray<Cell[]>([['Inventory, 2008; draft'], [], ['Printed', 'today']]),
  gaps: fc.array(fc.tuple(fc.nat(), fc.constantFrom<Cell[]>([], ['', '', '', ''])), { maxLength: 3 }),
  totals: fc.constantFrom(null, 'Total', 'SUMME:', 'Razem', ''),
});

it('given any table as people save it, then each row reads as in the clean one, or has a message with its place', async () => {
  const property = fc.property(
    fc.array(thing, { minLength: 2, maxLength: 8 }),
    saving,
    async (things, how) => {
      const [decimalMark, thousands] = how.marks;
      const sums = [1, 2].map((i) => Number(things.reduce((sum, it) => sum + Number(it[i]), 0).toFixed(3)));
      const headings = ['Name', 'Size (MB)', 'Weight', 'Remark'].map((heading) => heading[how.letters]());
      const totals =
        how.totals === null || (how.totals === 'Razem' && things.length < 4)
          ? []
          : [[how.totals, ...sums, '']];
      const body = [headings, ...things, ...totals].map((cells): Cell[] =>
        [0, ...how.order].map((i) => cells[i]),
      );
      const rows = [...how.above, ...body];
      for (const [at, gap] of how.gaps) rows.splice(at % rows.length, 0, gap);
      const source =
        how.form === 'workbook'
          ? workbookOf({ Notes: [['nothing here']], Things: rows })
          : ENCODINGS[how.form](textOf(rows, { ...how, decimalMark, thousands }));

      const { records, problems, others, reading } = await read(source);
      const expected = things.map(([name, size, weight, remark], i) => {
        return { row: rows.indexOf(body[i + 1]) + 1, name, size, weight, use: null, remark: remark || null };
      });
      const doubted = new Set(problems.map(({ row }) => row));
      expect(records).toEqual(expected.filter(({ row }) => !doubted.has(row)));
      for (const problem of problems)
        expect(problemText(problem)).toMatch(/^Row \d+, column [B-D] .* can mean /);
      const accounted = [reading.headingRow, ...doubted, ...[...records, ...others].map(({ row }) => row)];
      expect(accounted.toSorted((a, b) => a! - b!)).toEqual(
        rows.flatMap((cells, i) => (cells.some((cell) => cell !== '') ? i + 1 : [])),
      );
      expect((await read(source, { decimalMark: decimalMark as '.' | ',' })).records).toEqual(expected);
    },
  );
  await fc.assert(property, { seed: 2008, numRuns: sampleSize(100, 20_000) });
});

describe('given a cell that cannot be read, then the message has its row, its column and the cause', () => {
  it.each([
    [
      'Name;Size\na;1.024',
      'Row 2, column B (Size): "1.024" can mean 1.024 or 1024. Choose the decimal mark.',
    ],
    ['Name,Size\n\na,many', 'Row 3, column B (Size): "many" is not a number in a known unit.'],
    ['Name,Size\na,4 GHz', 'Row 2, column B (Size): "4 GHz" is not a number in a known unit.'],
    ['Name,Size\na,-4', 'Row 2, column B (Size): "-4" is not a number from 0 to'],
    ['Name,Size\n,4', 'Row 2, column A (Name): Name has no value.'],
    [
      'Name,Size,Weight\na,1,2\nb,1,2\nc,2',
      'Row 4, column C: The row has 2 cells, but there are 3 headings.',
    ],
    ['Name,Size\na,1\nb', 'Row 3, column B: The row has 1 cell, but there are 2 headings.'],
    [
      'Name,Size,Remark\na,2,5,\nb,3,\nc,4,',
      'Row 2, column D: The row has 4 cells, but there are 3 headings.',
    ],
    [
      'Name,Size,Remark\na,2,5,\nb,3,5,\nc,4,5,',
      'Row 2, column D: The row has 4 cells, but there are 3 headings.',
    ],
    [
      workbookOf({
        A: [
          ['Name', 'Size', 'Weight'],
          ['a', 1, '#N/A'],
        ],
      }),
      'Row 2, column C (Weight): "#N/A" is not',
    ],
  ])('%#', async (source, message) => {
    expect(problemText((await read(source)).problems[0])).toContain(message);
  });
});

it('given units in cells, headings or nowhere, then a cell comes first, and a guess can be corrected', async () => {
  const source = 'Name,Size in GB,Use %\na,2,0.07\nb,512 MiB,1';
  const values = async (choices?: TableChoices) =>
    (await read(source, choices)).records.flatMap((it) => [it.size, it.use]);
  expect((await read(source)).reading.units).toMatchObject({
    size: { from: 'heading' },
    use: { from: 'values' },
  });
  expect(await values()).toEqual([2_048, 7, 512, 100]);
  expect(await values({ units: { size: 'MB', use: '%' } })).toEqual([2, 0.07, 512, 1]);
});

it.each(['Servers, 2008\nName;Size;Remark, if any\na;1,5;x\nb;2,5;y', 'Servers\nName;Size\na;1,5\nb;2,5'])(
  'given a title, semicolons and decimal commas in %j, then the semicolons separate',
  async (source) => {
    expect((await read(source)).records.map(({ size }) => size)).toEqual([1.5, 2.5]);
  },
);

it('given a last row that is by chance the sum of the two before it, then it is a record', async () => {
  expect((await read('Name,Size,Weight\na,2,4\nb,2,4\nc,4,8')).records).toHaveLength(3);
});

it('given cells without headings, then the fields are missing, and the first row counts once columns are chosen', async () => {
  expect((await read('a\t1\nb\t2')).missing).toEqual(['Name', 'Size']);
  const { records } = await read('a\t1\nb\t2', { columns: { name: 0, size: 1 } });
  expect(records.map(({ name }) => name)).toEqual(['a', 'b']);
});

const oversized = () => workbookOf({ A: ' '.repeat(TABLE_LIMITS.unpackedBytes + 1) });

/** A workbook whose headers claim that each part has 100 bytes. */
const understated = (): Uint8Array<ArrayBuffer> => {
  const bytes = Buffer.from(workbookOf({ A: ' '.repeat(1_000_000) }));
  for (const [signature, offset] of [
    ['PK\x03\x04', 22],
    ['PK\x01\x02', 24],
  ] as const)
    for (let at = -1; (at = bytes.indexOf(signature, at + 1)) !== -1;) bytes.writeUInt32LE(100, at + offset);
  return bytes;
};

const cellAt = (address: string) => `<row><c r="${address}"><v>1</v></c></row>`;

it.each<[string, () => BlobPart]>([
  ['The table is larger than 20 MB.', () => new Uint8Array(TABLE_LIMITS.bytes + 1)],
  ['Unpacked, the workbook is larger than 80 MB.', oversized],
  ['The file is damaged', understated],
  ['more than 50,000 rows', () => 'a,1\n'.repeat(50_001)],
  ['more than 50,000 rows', () => workbookOf({ A: cellAt('A1048576') })],
  ['more than 50,000 rows', () => Buffer.alloc(TABLE_LIMITS.bytes, 'Müller,1\r\n', 'latin1')],
  ['more than 256 columns', () => 'a,'.repeat(300) + 'a'],
  ['more than 256 columns', () => workbookOf({ A: cellAt('XFD1') })],
  ['more than 4,000,000 cells', () => workbookOf({ A: cellAt('IV50000') })],
  ['The file is damaged', () => workbookOf({ A: '<row r="1e9"/>' })],
  ['The file is damaged', () => workbookOf({ A: [['a']] }).slice(0, 200)],
  ['the old format', () => Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0)],
  ['not a table', () => '{ "format": "failover-lab/1" }'],
  ['The table is empty.', () => ';;\r\n'],
  ['Row 2, column B: A quotation mark opens', () => 'Name,Size\n"a","1'],
  ['Row 2, column B: A quotation mark opens', () => 'Name,Size\na,"1\nb,2\nc,3'],
  ['Row 2, column A: A quotation mark opens', () => 'Name,Size\n"a,"1"\nb,2'],
  ['Row 2, column A: A quotation mark opens', () => 'Name,Size\n"a,1\n"b",2'],
  [
    'Row 2, column A: The cell begins with a quotation mark, and has more',
    () => 'Name,Size\n"Big" server,1\nb,2',
  ],
  [
    'Row 3, column B: The cell begins with a quotation mark, and has more',
    () => 'A;B\n"a";1\nb;"2" GB\n"c";3',
  ],
  [
    'Row 2: The row contains a damaged character.',
    () => Buffer.from('\xEF\xBB\xBFName,Size\n\xFCa,1', 'latin1'),
  ],
])('given a source that cannot be read, then it is refused with "%s"', async (message, source) => {
  await expect(read(source())).rejects.toThrow(message);
});
