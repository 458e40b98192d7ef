import { expect, it } from 'vitest';
import { listLines, tableLines, type Heading } from '../output/layout.ts';
import { outputRenamer } from './rename-output.ts';

const NAMES = {
  'Zqx Payroll (old)': 'VM01',
  'Zqxmüller Büro': 'VM02',
  [`Zqx${'qz'.repeat(30)}`]: 'VM03',
  Qz1: 'VM04',
  Qz10: 'VM05',
};
const rename = outputRenamer(Object.entries(NAMES).map(([before, after]) => ({ before, after })));
const PIECE = /z|q|roll|old|ller|ro\b/i;

const pathOf = (name: string) => `C:\\VMs\\${name}\\${name}.vhdx`;
const rows = Object.keys(NAMES).map((name) => [name, pathOf(name), 'Up']);
const column = (label: string, width: number, align: Heading['align'] = 'left') => ({
  label,
  width,
  align,
  isFixed: true,
});
const widths = Array.from({ length: 70 }, (_, i) => i + 6);

it.each([
  ['cuts its cells', 'left', false],
  ['cuts the beginning of its cells', 'right', false],
  ['wraps its cells', 'left', true],
] as const)(
  'given a table that %s, then no piece of a name stays, and its columns line up',
  (_, align, wraps) => {
    for (const width of widths) {
      const headings = [column('Name', width, align), column('Path', width, align), column('State', 5)];
      const lines = rename(tableLines(headings, rows, 200, { wraps }).join('\r\n')).split('\r\n');
      expect(lines.filter((line) => PIECE.test(line))).toEqual([]);
      const states = lines.filter((line) => line.endsWith('Up')).map((line) => line.indexOf('Up'));
      expect(states).toEqual(rows.map(() => lines[0].indexOf('State')));
    }
  },
);

it('given a list that wraps its values, then no piece of a name stays', () => {
  for (const width of widths)
    for (const row of rows)
      expect(rename(listLines(['Name', 'Path', 'State'], row, width + 8).join('\n'))).not.toMatch(PIECE);
});

it.each([
  ['C:\\VM\\Zqx Pay...', 'C:\\VM\\VM01...'],
  ['Zqx... and Qz1...', '... and ...'],
  ['0 Qz1\n0 Qz10', '0 VM04\n0 VM05'],
  ['{Qz10, Qz1...}', '{VM05, VM04...}'],
  ['"Qz1","Qz100","Runn..."\r\n\r\n', '"VM04","Qz100","Runn..."\r\n\r\n'],
])(
  'given %j, then a beginning gets a neutral name only if it can be that of one object',
  (text, expected) => {
    expect(rename(text)).toBe(expected);
  },
);
