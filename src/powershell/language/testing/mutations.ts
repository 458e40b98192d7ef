/** Seeded fuzz input: slightly mutated test lines, and random sequences of PowerShell tokens. */
import * as fc from 'fast-check';
import { VALUE_LINES } from './answers.ts';

// prettier-ignore
const PIECES = [
  ...'(){}[]\'"`$@,;|&.:=+-*/%!?#<> \n\\_01a'.split(''), '\u2013', '\u2019', '\u201c', '\u00a0',
  '$(', '@(', '@{', '${', '$_', '$x', '$null', '..', '::', '++', '+=', '<#', '#>', '@"\n', '\n"@', '2>$null', '2>&1', '1kb', '1.5', '0x', 'e3',
  ' -eq ', ' -not ', ' -f ', ' -join ', ' -match ', ' -as ', ' -Name ', ' -a:', '[int]', '[string[]]', '[math]', '.Count', '[0]', '()', '{}',
  'if ', 'else ', 'foreach ', ' in ', 'while ', 'do ', 'try ', 'catch ', 'switch ', 'function ', 'param', 'return ', 'break ', 'throw ',
  '.constructor', '.__proto__', '.toString()', 'Get-VM ', 'select ', 'sort ', 'ft ',
];

const piece = fc.constantFrom(...PIECES);

const edit = fc.record({
  at: fc.nat(),
  removed: fc.constantFrom(0, 0, 0, 1, 1, 2, 5),
  inserted: fc.oneof(fc.constant(''), piece, piece),
});

/** Real PowerShell runs these lines too, and there a mutated path could name any file. */
const LINES_WITHOUT_FILES = VALUE_LINES.filter((it) => !/-(Csv|Content|Item|File)\b.*\.(csv|txt)/.test(it));

const mutated = fc
  .tuple(fc.constantFrom(...LINES_WITHOUT_FILES), fc.array(edit, { minLength: 1, maxLength: 2 }))
  .map(([line, edits]) =>
    edits.reduce((text, { at, removed, inserted }) => {
      const position = at % (text.length + 1);
      return text.slice(0, position) + inserted + text.slice(position + removed);
    }, line),
  );

const random = fc.array(piece, { minLength: 1, maxLength: 12 }).map((pieces) => pieces.join(''));

export const mutatedLines = (seed: number, count: number): Promise<string[]> =>
  fc.sample<string>(fc.oneof({ arbitrary: mutated, weight: 4 }, { arbitrary: random, weight: 1 }), {
    seed,
    numRuns: count,
    plugins: [fc.unbiased()],
  });
