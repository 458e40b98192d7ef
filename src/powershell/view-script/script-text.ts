/** The text of a script, to copy or to run. It stops at the first error, also where it is pasted into a console. */
import { stoppingAtErrors } from '../../simulation/domain/text/powershell.ts';
import { isRemark, MODULE } from './in-cluster.ts';
import { argumentsAtPrompt, atPrompt, inPowerShell as quoted } from './quoting.ts';
import type { ScriptPart } from './script.ts';

/** Whether a line loads the module or connects to VMM, which a script does only once. */
export const isPreamble = (line: string): boolean => line === MODULE || line.startsWith('$VMMServer =');

const isCommand = (line: string): boolean => !isRemark(line) && !line.startsWith('#') && line !== MODULE;

/** After `diskpart`, the lines are its input. It refuses further changes if a selection has failed. */
const hasPrograms = ({ shell, lines }: ScriptPart): boolean => shell === 'prompt' && lines[0] !== 'diskpart';

export const block = (head: string, lines: readonly string[], tail = '}'): string[] => [
  `${head} {`,
  ...lines.map((line) => `  ${line}`),
  tail,
];

const hasSeveral = (lines: readonly string[]): boolean => lines.filter(isCommand).length > 1;

/** Converts a command-prompt line for PowerShell, which reads it the same way unless it has carets. */
const converted = (line: string): string => {
  if (isRemark(line) || !line.includes('^')) return line;
  const [program, ...rest] = argumentsAtPrompt(line);
  return [program, ...rest.map(quoted)].join(' ');
};

/** `$ErrorActionPreference` does not apply to programs. */
const EXIT_CHECK = "; if ($LASTEXITCODE) { throw 'The command failed.' }";

/** Returns the lines of a part for PowerShell on a management computer. */
export const asPowerShell = (part: ScriptPart, checksExit = true): readonly string[] => {
  const check = checksExit && hasPrograms(part) ? EXIT_CHECK : '';
  const own =
    part.shell === 'prompt'
      ? part.lines.map((line) => `${converted(line)}${isCommand(line) ? check : ''}`)
      : part.lines;
  return part.on === null ? own : block(`Invoke-Command -ComputerName ${quoted(part.on)}`, own);
};

/** Returns all parts as one input for the PowerShell prompt. */
export const toPrompt = (parts: readonly ScriptPart[]): string => {
  const isLong = hasSeveral(parts.flatMap(({ lines }) => lines));
  const lines = parts.flatMap((part) => asPowerShell(part, isLong));
  return (isLong ? stoppingAtErrors(lines) : lines).join('\n');
};

/** Returns the lines for the command prompt, chained so that each runs only if the one before it succeeded. */
const chained = (part: ScriptPart): string[] => {
  const { on, lines } = part;
  const continues = (i: number) => hasPrograms(part) && lines.slice(i, i + 2).filter(isCommand).length === 2;
  const own = lines.map((line, i) => (continues(i) ? `${line} && ^` : line));
  if (on === null) return own;
  const isThere = `"%COMPUTERNAME%"=="${atPrompt(on).replace(/^"(.*)"$/, '$1')}"`;
  // A condition covers a whole chain. The lines after `diskpart` are no commands without it.
  const beginsChain = (i: number) =>
    isCommand(lines[i]) && (i === 0 || (hasPrograms(part) && !continues(i - 1)));
  return [
    `if /i not ${isThere} echo This is not the host that the script is for.`,
    ...own.map((line, i) => (beginsChain(i) ? `if /i ${isThere} ${line}` : line)),
  ];
};

/** Returns a part as it is shown and copied, for its own shell. A part for one host does nothing on another. */
export const textOfPart = (part: ScriptPart): string => {
  const { shell, on } = part;
  if (shell === 'prompt') return chained(part).join('\n');
  const check =
    on === null ? [] : [`if ($env:COMPUTERNAME -ne ${quoted(on)}) { throw ${quoted(`Run this on ${on}.`)} }`];
  const lines = [...check, ...part.lines];
  return (hasSeveral(lines) ? stoppingAtErrors(lines) : lines).join('\n');
};
