import { expect, it } from 'vitest';
import { textOfPart, toPrompt } from './script-text.ts';
import type { ScriptPart, Shell } from './script.ts';

const part = (shell: Shell, ...lines: string[]): ScriptPart => ({ shell, on: null, lines });

it('given one command, then it is shown and run as it is', () => {
  const one = part('failoverClusters', 'Import-Module FailoverClusters', '# Why', 'Get-Cluster');
  expect([textOfPart(one), toPrompt([one])]).toEqual([one.lines.join('\n'), one.lines.join('\n')]);
});

it('given several cmdlets, then they are one statement that stops at the first error', () => {
  expect(textOfPart(part('vmm', 'a', 'b'))).toBe("& {\n  $ErrorActionPreference = 'Stop'\n  a\n  b\n}");
});

it('given several programs, then each runs only after the one before has succeeded', () => {
  const programs = part('prompt', 'rem Why', 'a', 'b');
  expect(textOfPart(programs)).toBe('rem Why\na && ^\nb');
  expect(toPrompt([programs])).toMatch(/rem Why\n {2}a; if \(\$LASTEXITCODE\) \{ throw .*\n {2}b;/);
});

it('given diskpart, then its input is unchanged', () => {
  expect(textOfPart(part('prompt', 'diskpart', 'rescan', 'exit'))).toBe('diskpart\nrescan\nexit');
});

it('given a part for one host, then its copied text does nothing on another', () => {
  expect(
    textOfPart({ shell: 'prompt', on: 'HV-B', lines: ['rem Why', 'a', 'b', 'rem Then', 'c'] }).split('\n'),
  ).toEqual([
    'if /i not "%COMPUTERNAME%"=="HV-B" echo This is not the host that the script is for.',
    'rem Why',
    'if /i "%COMPUTERNAME%"=="HV-B" a && ^',
    'b',
    'rem Then',
    'if /i "%COMPUTERNAME%"=="HV-B" c',
  ]);
  expect(textOfPart({ shell: 'powerShell', on: 'HV-B', lines: ['a'] })).toBe(
    "& {\n  $ErrorActionPreference = 'Stop'\n  if ($env:COMPUTERNAME -ne 'HV-B') { throw 'Run this on HV-B.' }\n  a\n}",
  );
});
