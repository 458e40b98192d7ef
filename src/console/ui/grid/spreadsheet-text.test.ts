import * as fc from 'fast-check';
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { clipboardTextOf, csvOf } from './spreadsheet-text.ts';

const typedText = fc.string({ unit: fc.constantFrom(...'=+-@＝;,"\t\r\n A'.split('')) });
const tables = fc.array(fc.tuple(typedText, typedText), { minLength: 1 });

const formulasIn = (text: string, delimiter: string): string[] =>
  Papa.parse<string[]>(text, { delimiter })
    .data.flat()
    .filter((cell) => /^\s*[=+\-@＝]/.test(cell));

it('given the learner Ada;=1+1; and a drill whose title is a formula, then both stay text', () => {
  expect(
    csvOf([
      ['Learner', '=A1'],
      ['Ada;=1+1;', '-5 %'],
    ]),
  ).toBe("\uFEFFLearner,'=A1\r\nAda;'=1+1;,-5 %\r\n");
});

it.each([',', ';', '\t'])(
  'given any texts, when a spreadsheet separates the file by %j, then it finds no formula',
  async (delimiter) => {
    await fc.assert(
      fc.property(tables, fc.boolean(), (table, quotesAllText) => {
        expect(formulasIn(csvOf(table, { quotesAllText }), delimiter)).toEqual([]);
      }),
      { numRuns: 1_000 },
    );
  },
);

it('given any texts, when they are pasted, then no cell is a formula', async () => {
  await fc.assert(
    fc.property(tables, (table) => {
      expect(formulasIn(clipboardTextOf(table), '\t')).toEqual([]);
    }),
  );
});
