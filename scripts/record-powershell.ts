/**
 * Records what real PowerShell answers to the lines of the tests, and shows where the prompt differs:
 * node scripts/record-powershell.ts. PowerShell is `pwsh` on the PATH, or the program in PWSH.
 * `--mutations 5000` records nothing, and compares mutated lines instead: those that the prompt does not refuse.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ANSWERS_FILE, answerTo, comparable, LINES } from '../src/powershell/language/testing/answers.ts';
import { mutatedLines } from '../src/powershell/language/testing/mutations.ts';

const { values } = parseArgs({
  options: { mutations: { type: 'string' }, seed: { type: 'string', default: '1' } },
});

function realAnswers(lines: readonly string[]): string[] {
  const [script, standIns] = ['answer.ps1', 'stand-ins.ps1'].map((it) =>
    join(import.meta.dirname, 'powershell', it),
  );
  const { error, status, stdout, stderr } = spawnSync(
    process.env.PWSH ?? 'pwsh',
    ['-NoProfile', '-File', script, standIns],
    {
      input: JSON.stringify(lines),
      encoding: 'utf8',
      // Some lines write files.
      cwd: mkdtempSync(join(tmpdir(), 'powershell-')),
      maxBuffer: 2 ** 28,
      env: { ...process.env, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' },
    },
  );
  if (!error && status === 0) return (JSON.parse(stdout) as string[]).map(comparable);
  console.error(
    `PowerShell failed (${error?.message ?? stderr}). Install PowerShell 7, or set PWSH to its program.`,
  );
  process.exit(2);
}

const isRecording = values.mutations === undefined;
const ours = new Map<string, string>();
for (const line of isRecording ? LINES : await mutatedLines(Number(values.seed), Number(values.mutations))) {
  const answer = await answerTo(line);
  if (isRecording || !answer.startsWith('refused')) ours.set(line, answer);
}
const lines = [...ours.keys()];
const real = new Map(realAnswers(lines).map((answer, index) => [lines[index], answer]));
if (isRecording) writeFileSync(ANSWERS_FILE, `${JSON.stringify(Object.fromEntries(real), null, 2)}\n`);

const differing = lines.filter((line) => ours.get(line) !== real.get(line));
for (const line of differing) console.log(`${line}\n  real: ${real.get(line)}\n  ours: ${ours.get(line)}`);
const rejected = differing.filter((line) => real.get(line)!.startsWith('rejected'));
console.log(
  `${lines.length} lines compared: ${differing.length} differ, of which PowerShell rejects ${rejected.length}`,
);
if ((isRecording ? differing : rejected).length > 0) process.exitCode = 1;
