import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../testing/sample-size.ts';
import { completionSiteAt } from './completion-site.ts';
import { isIncomplete } from './syntax/parse.ts';
import { mutatedLines } from './testing/mutations.ts';
import { openPrompt } from './testing/stand-ins.ts';

describe('given input beyond a limit', () => {
  it.each([
    ['characters of input', '1;'.repeat(50_001)],
    ['levels of brackets', '('.repeat(5000)],
    ['levels of brackets', '"$('.repeat(5000)],
    ['levels of brackets', '$a = @(1); $a[0] = $a; $a.Name'],
    ['parts in a row', `1${'+1'.repeat(5000)}`],
    ['parts in a row', `${'!'.repeat(5000)}1`],
    ['parts in a row', `${'$a='.repeat(20_000)}1`],
    ['parts in a row', `${'$a='.repeat(201)}1`],
    ['nested calls', 'function f { f }; f'],
    ['nested calls', '$b = { 1 | % $b }; & $b'],
    ['steps', 'while ($true) { }'],
    ['steps', 'do { try { throw } catch { } } while (1)'],
    ['steps', 'for (;;) { Start-Sleep 1 }'],
    ['steps', '$s = "a"; while (1) { $s += $s }'],
    ['items in an array', '1..2000000000'],
    ['items in an array', '@(1) * 1e9'],
    ['characters in a string', "'a' * 1e9"],
    ['characters in a string', "'{0,999999999}' -f 1"],
    ['characters in a string', "'a'.PadLeft(1e9)"],
    ['characters in a string', "@('a' * 1e5) * 100 -join ''"],
  ])(
    'when it exceeds the %s, then it ends with that limit (case %#), and the prompt still works',
    async (limit, text) => {
      const { run } = openPrompt({ steps: /steps/.test(limit) ? 5000 : undefined });
      const { outcome, printed } = await run(text);
      expect(outcome).toBe('refused');
      expect(printed.at(-1)!.text).toContain(`${limit} was exceeded`);
      expect((await run('1 + 1')).text).toBe('2\n');
    },
  );

  it('when it prints without end, then the output is limited', async () => {
    const { printed } = await openPrompt().run("$s = 'a' * 1e6; while (1) { $s }");
    expect(printed.length).toBe(16);
    expect(printed.at(-1)!.text).toContain('characters of output was exceeded');
  });

  it('when patterns would backtrack without end, then they answer', async () => {
    const { text } = await openPrompt().run(
      "$s = 'a' * 200; \"$s!\" -match '^(a+)+$'; $s -like ('*a' * 50 + 'b')",
    );
    expect(text).toBe('False\nFalse\n');
  });
});

it('given an endless loop, when Ctrl+C arrives in a pause, then it ends and keeps its variables', async () => {
  const controller = new AbortController();
  const { run } = openPrompt({ onPause: () => controller.abort() });
  const { outcome, text } = await run(
    'while ($true) { try { $i++ } catch { } finally { } }',
    controller.signal,
  );
  expect([outcome, text]).toEqual(['canceled', '']);
  expect((await run('$i -gt 100')).text).toBe('True\n');
});

it('given random and mutated input from the seed 37, when it runs and is completed, then it ends without a crash', async () => {
  const { commands } = openPrompt();
  const crashes: string[] = [];
  const outcomes = new Set<string>();
  for (const line of await mutatedLines(37, sampleSize(150, 50_000))) {
    try {
      outcomes.add((await openPrompt({ steps: 3000 }).run(line)).outcome);
      isIncomplete(line, commands);
      for (const offset of [line.length >> 1, line.length]) completionSiteAt(line, offset);
    } catch (error) {
      crashes.push(`${line}: ${error instanceof Error ? error.stack : JSON.stringify(error)}`);
    }
  }
  expect(crashes).toEqual([]);
  expect([...outcomes].toSorted()).toEqual(['failed', 'refused', 'succeeded']);
});
