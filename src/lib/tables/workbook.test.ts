import * as fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { UnreadableTableError } from './sheet.ts';
import { readWorkbook } from './workbook.ts';

const link = (id: string, type: string, target: string) =>
  `<Relationship Target='${target}' Id="${id}" Type="http://example.test/${type}"/>`;

const STRINGS = `<sst><si><t>plain</t></si><si/><si><r><rPr><b/></rPr><t xml:space="preserve">two </t></r><r><t>parts</t></r></si>
  <si><t>東京</t><rPh sb="0"><t>トウキョウ</t></rPh></si><si><t>a &amp; &lt;b&gt; &#233;&#x20AC;_x000D_c</t></si></sst>`;

const STYLES = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="yyyy/mm/dd\\ hh:mm"/>
  <numFmt numFmtId="165" formatCode="[Red]#,##0\\ &quot;days&quot;"/></numFmts><cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>
  <cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="164"><alignment/></xf><xf numFmtId="165"/></cellXfs></styleSheet>`;

const workbookWith = (sheet: string, settings = '', level: 0 | 6 = 6) => {
  const parts = {
    'xl/workbook.xml': `<workbook>${settings}<sheets><sheet name="Chart" r:id="c"/><sheet name="A &amp; B" r:id="a"/></sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${link('a', 'worksheet', '/xl/worksheets/a.xml')}${link('c', 'chartsheet', 'c.xml')}${link('s', 'sharedStrings', 'text.xml')}${link('f', 'styles', 'styles.xml')}</Relationships>`,
    'xl/text.xml': STRINGS,
    'xl/styles.xml': STYLES,
    'xl/worksheets/a.xml': `<?xml version="1.0"?>${sheet}`,
  };
  const files = Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)]));
  return zipSync(files, { level, mtime: '2020-01-01' });
};

const rowsOf = async (sheet: string, settings?: string) => {
  const sheets = await readWorkbook(workbookWith(sheet, settings));
  expect(sheets.map(({ name }) => name)).toEqual(['A & B']);
  return sheets[0].rows;
};

const inRow = (cells: string) => `<worksheet><sheetData><row>${cells}</row></sheetData></worksheet>`;

it.each([
  ['<c t="s"><v>0</v></c>', 'plain'],
  ['<c t="s"><v>2</v></c>', 'two parts'],
  ['<c t="s"><v>3</v></c>', '東京'],
  ['<c t="s"><v>4</v></c>', 'a & <b> é€ c'],
  ['<c t="inlineStr"><is><r><t>in</t></r><r><t><![CDATA[<line>]]></t></r></is></c>', 'in<line>'],
  ['<c t="inlineStr"><is><t>&#128421; <!-- a -->x</t></is></c>', '🖥 x'],
  ['<c t = "s"\ns= "0"><v>0</v></c>', 'plain'],
  ['<c t ="inlineStr"><is><t>a = "b" <![CDATA[<c d = "e">]]></t></is></c>', 'a = "b" <c d = "e">'],
  ['<c t="b"><v>0</v></c>', 'false'],
  ['<c><f t="shared" si="0">A2*2</f><v>1.5E3</v></c>', 1_500],
  ["<c cm='1' t='str'><f>B1</f><v>007</v></c>", '007'],
  ['<c t="e"><v>#REF!</v></c>', '#REF!'],
  ['<c s="1"><v>36526</v></c>', '2000-01-01'],
  ['<c s="2"><v>36526.5</v></c>', '2000-01-01'],
  ['<c s="3"><v>36526</v></c>', 36_526],
  ['<c t="d"><v>2026-03-02T08:00:00</v></c>', '2026-03-02'],
  ['<!-- <c><v>1</v></c> --><c><v>2</v></c>', 2],
])('given the cell %s, then it is %s', async (cell, value) => {
  expect(await rowsOf(inRow(cell))).toEqual([[value]]);
});

it('given a namespace, gaps and cells with only formatting, then each value keeps its place', async () => {
  const sheet = `<x:worksheet><x:cols><x:col min="1"/></x:cols><x:sheetData>
    <x:row r="2" spans="1:3" s="1"><x:c r="B2"><x:v>1</x:v></x:c><x:c s="1"/><x:c><x:v>2</x:v></x:c></x:row>
    <x:row><x:c><x:v>3</x:v></x:c></x:row><x:row r="900000"><x:c r="ZZ900000" s="1"/></x:row></x:sheetData></x:worksheet>`;
  expect(await rowsOf(sheet)).toEqual([
    ['', '', '', ''],
    ['', 1, '', 2],
    [3, '', '', ''],
  ]);
});

it('given a workbook that counts days from 1904, then its dates do', async () => {
  expect(await rowsOf(inRow('<c s="1"><v>1</v></c>'), '<workbookPr date1904="1"/>')).toEqual([
    ['1904-01-02'],
  ]);
});

it.each([
  '<worksheet><sheetData><row><c><v>1</v></c></row>',
  '<worksheet><sheetData><row><c r="A1',
  inRow('<c t="s"><v>9</v></c>'),
  inRow('<c><v>1</v></d><c><v>2</v></c>'),
  inRow('<c t=s><v>0</v></c>'),
  inRow('<c r="A0"><v>1</v></c>'),
])('given the damaged sheet %s, then it is refused instead of read in part', async (sheet) => {
  await expect(rowsOf(sheet)).rejects.toThrow('The file is damaged');
});

it.each([0, 6] as const)(
  'given a workbook at compression level %i, when one bit is flipped, then it is refused or read as before',
  async (level) => {
    const sizes = Array.from({ length: 50 }, (_, i) => 1_009 * i ** 2);
    const cells = `<c t="s"><v>2</v></c><c s="1"><v>36526</v></c>${sizes.map((it) => `<c><v>${it}</v></c>`).join('')}`;
    const whole = workbookWith(inRow(cells), '', level);
    const expected = [{ name: 'A & B', rows: [['two parts', '2000-01-01', ...sizes]] }];
    expect(await readWorkbook(whole)).toEqual(expected);
    await fc.assert(
      fc.asyncProperty(fc.noBias(fc.nat(8 * whole.length - 1)), async (bit) => {
        const damaged = whole.with(bit >> 3, whole[bit >> 3] ^ (1 << (bit & 7)));
        const read = await readWorkbook(damaged).catch((error: unknown) => error);
        return read instanceof UnreadableTableError || isDeepStrictEqual(read, expected);
      }),
      { numRuns: 300 },
    );
  },
);
