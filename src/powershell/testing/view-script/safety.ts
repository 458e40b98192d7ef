/** Reads a script as a reviewer would, and lists what could harm on a real server or fail there. */
import { readFileSync } from 'node:fs';
import { forNewerVmm } from '../../view-script/newer-vmm.ts';
import { asPowerShell } from '../../view-script/script-text.ts';
import type { ScriptPart } from '../../view-script/script.ts';

type ParameterSet = { cmdlet: string; parameters: string[]; isFunction: boolean };

const SETS: ParameterSet[] = readFileSync(new URL('documented-parameters.txt', import.meta.url), 'utf8')
  .split(/^(?=\[)/m)
  .flatMap((section) =>
    section
      .split('\n')
      .filter((line) => /^[A-Z]/.test(line))
      .map((line) => {
        const [cmdlet, ...parameters] = line.toLowerCase().split(' ');
        return { cmdlet, parameters, isFunction: /^\[.*functions\]/.test(section) };
      }),
  );

type Call = { cmdlet: string; parameters: string[]; isPiped: boolean };

const INNERMOST = /[({]([^(){}]*)[)}]/;

/** Returns the commands of a line. Each pair of brackets is read separately, from the inside. */
const callsIn = (line: string): Call[] => {
  const pieces: string[] = [];
  let rest = line.replaceAll(/'(?:[^']|'')*'/g, 'text');
  while (INNERMOST.test(rest))
    rest = rest.replace(INNERMOST, (_, inside: string) => (pieces.push(inside), ' value '));
  return [...pieces, rest]
    .flatMap((piece) => piece.replaceAll(/"[^"]*"/g, 'text').split(/[;={]/))
    .flatMap((pipeline) => pipeline.split('|').map((text, i) => ({ text: text.trim(), isPiped: i > 0 })))
    .flatMap(({ text, isPiped }) => {
      const cmdlet = /^(?:Hyper-V\\)?([A-Z][A-Za-z]+-\w+)/.exec(text)?.[1];
      const parameters = Array.from(text.matchAll(/ -([a-z]\w*)/gi), ([, name]) => name.toLowerCase());
      return cmdlet ? { cmdlet, parameters, isPiped } : [];
    });
};

const fits = ({ parameters, isPiped }: Call, set: ParameterSet): boolean => {
  const names = set.parameters.map((it) => it.replace(/\W+$/, ''));
  const isGiven = (it: string, i: number) => parameters.includes(names[i]) || (isPiped && it.endsWith('|'));
  return (
    parameters.every((it) => it === 'erroraction' || names.includes(it)) &&
    set.parameters.every((it, i) => !it.includes('!') || isGiven(it, i)) &&
    (!isPiped || set.parameters.some((it) => it.endsWith('|')))
  );
};

const callFault = (call: Call, text: string): string | null => {
  if (/^\w+-Lab[A-Z]/.test(call.cmdlet) || text.includes(`function ${call.cmdlet}`)) return null;
  const set = SETS.find((it) => it.cmdlet === call.cmdlet.toLowerCase() && fits(call, it));
  if (!set) return `no parameter set of ${call.cmdlet}`;
  return set.isFunction && !call.parameters.includes('erroraction')
    ? `${call.cmdlet} continues after an error`
    : null;
};

const CHECK = (variable: string) => `if (-not ${variable} -or @(${variable}).Count -gt 1) { throw `;

/** These fail unless they find their one object, or list all nodes on purpose. */
const NEEDS_NO_CHECK =
  /^Get-(SCVMMServer|SCCertificate|Credential|WmiObject|Cluster(Group|Resource) -Name|ClusterNode -Cluster)/;

const isUnchecked = (line: string, next = ''): boolean => {
  const [, variable, source] = /^(\$\w+) = (?:Hyper-V\\)?(Get-.*)/.exec(line) ?? [];
  return source !== undefined && !NEEDS_NO_CHECK.test(source) && !next.startsWith(CHECK(variable));
};

/** Hyper-V acts on every virtual machine of a name. */
const isUncheckedName = (line: string, before: readonly string[]): boolean => {
  const [, name, host] = /-VM\w* -(?:VM)?Name ('.*?') -ComputerName ('.*?')/.exec(line) ?? [];
  const lookup = `Get-VM -ComputerName ${host} | where { $_.Name -eq ${name} }`;
  return name !== undefined && !before.some((it) => it.endsWith(lookup));
};

const RULES: Record<string, RegExp> = {
  'selects by position':
    /[\w)]\[\d+\]|-(First|Last|Index) |-(Disk)?Number \d|-ControllerLocation|select (disk|volume) (\d|N$)/,
  'acts on whatever a filter finds': /^(Hyper-V\\)?Get-.*\| (where|Where-Object) .*\| (?!where|Where-Object)/,
  'opens a replica server': /ReplicationAllowedFromAnyServer/,
  'asks in the middle of a command': /\(Read-Host/,
  'has a certificate without a thumbprint': /AuthenticationType Certificate(?!.*-CertificateThumbprint \$)/,
};

const isQuestion = (line: string): boolean => /^\$\w+ = (Read-Host|Get-Credential)/.test(line);

const faultsOfPart = (part: ScriptPart): string[] => {
  const lines = asPowerShell({ ...forNewerVmm(part), on: null })
    .map((line) => line.trim())
    .filter((line) => !/^(#|rem )/.test(line));
  const text = lines.join('\n');
  return lines.flatMap((line, i) =>
    [
      ...callsIn(line).map((call) => callFault(call, text)),
      ...Object.entries(RULES).map(([fault, rule]) => rule.test(line.replaceAll(/'[^']*'/g, "''")) && fault),
      / -Name '[^']*[*?[]/.test(line) && !/^(New-|Set-\w*VM)/.test(line) && 'selects by a wildcard',
      (isUnchecked(line, lines[i + 1]) || isUncheckedName(line, lines.slice(0, i))) &&
        'may find none or several',
      isQuestion(line) && !lines.slice(0, i).every(isQuestion) && 'asks too late',
    ].flatMap((fault) => (fault ? `${fault}: ${line}` : [])),
  );
};

export const faultsOf = (parts: readonly ScriptPart[]): string[] => parts.flatMap(faultsOfPart);
