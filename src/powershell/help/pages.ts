/** The pages of Get-Help, as lines of text. */
import type { Parameter } from '../language/cmdlet.ts';
import { moduleOf, syntaxOf, parameterValueText, type AnyCommand } from './declarations.ts';

const INDENT = '    ';

/** Wraps words into indented lines that fit the width. */
const wrapWords = (words: readonly string[], width: number, indent: string): string[] => {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width - 1) lines[lines.length - 1] += ` ${word}`;
    else lines.push(indent + word);
  }
  return lines;
};

/**
 * A paragraph is a string or a list of words. A string that begins with a space is not wrapped, and one that begins
 * with a tab is indented further.
 */
export type HelpSection = [title: string, paragraphs: readonly (string | readonly string[])[]];

export const helpPageOf = (sections: readonly HelpSection[], width: number): string[] =>
  sections
    .filter(([, paragraphs]) => paragraphs.length > 0)
    .flatMap(([title, paragraphs]) => [
      title,
      ...paragraphs.flatMap((text) => {
        if (typeof text !== 'string') return wrapWords(text, width, INDENT);
        if (text.startsWith('\t')) return wrapWords(text.slice(1).split(' '), width, INDENT + INDENT);
        return text === '' || text.startsWith(' ')
          ? (INDENT + text).trimEnd()
          : wrapWords(text.split(' '), width, INDENT);
      }),
      '',
    ]);

const PIPED = {
  value: 'a piped object',
  property: 'this property of a piped object',
  both: 'a piped object or this property of it',
  string: 'a piped string',
};

const described = ({
  help,
  ignored,
  mandatory,
  requiredInWindows,
  aliases,
  range,
  pipeline,
}: Parameter): string =>
  [
    help,
    ignored && `Has no effect. ${ignored}`,
    (mandatory ?? requiredInWindows) && 'Required.',
    range && `From ${range[0]} to ${range[1]}.`,
    pipeline && `Takes ${PIPED[pipeline]}.`,
    aliases?.length && `Also: ${aliases.map((alias) => `-${alias}`).join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ');

const unique = <T>(all: readonly T[]): T[] => [...new Set(all)];

export const parameterLines = (
  definitions: readonly AnyCommand[],
  isWanted: (name: string) => boolean,
): string[] => {
  const all = definitions.flatMap((one) => (one.kind === 'cmdlet' ? Object.entries(one.parameters) : []));
  return all
    .filter(([name], i) => isWanted(name) && all.findIndex(([other]) => other === name) === i)
    .flatMap(([name, parameter]) => [
      `-${name}${parameterValueText(parameter)}`,
      ...(described(parameter) ? [`\t${described(parameter)}`] : []),
    ]);
};

export type HelpDetail = 'usual' | 'examples' | 'full';

/** Returns the help sections of a command from its definitions in one module. */
export const commandSections = (definitions: readonly AnyCommand[], detail: HelpDetail): HelpSection[] => {
  const [first] = definitions;
  const cmdlets = definitions.filter((one) => one.kind === 'cmdlet');
  const examples = unique(definitions.map(({ example }) => example)).flatMap((one) => one.split('\n'));
  const head: HelpSection[] = [
    ['NAME', [moduleOf(first) ? `${first.name} (${moduleOf(first)})` : first.name]],
    ['SYNOPSIS', unique(definitions.map(({ summary }) => summary))],
  ];
  const shown: HelpSection = ['EXAMPLES', examples.map((line) => [line])];
  if (detail === 'examples') return [...head, shown];
  const lacking = unique(
    cmdlets.flatMap((one) => one.lacking ?? []).flatMap((it) => (it.declaredAs ? [] : it.name)),
  ).filter((name) => !cmdlets.some(({ parameters }) => name in parameters));
  const more: HelpSection[] = [
    ['PARAMETERS', parameterLines(definitions, () => true)],
    ['NOT SIMULATED', lacking.length > 0 ? [lacking.map((name) => `-${name}`).join(', ')] : []],
    [
      'OUTPUTS',
      unique(
        cmdlets.flatMap(({ outputs }) =>
          typeof outputs === 'object' ? outputs.map(({ name }) => name) : [],
        ),
      ),
    ],
  ];
  const remarks: HelpSection = [
    'REMARKS',
    cmdlets.length > 0 ? [`For the parameters, type: Get-Help ${first.name} -Full`] : [],
  ];
  return [
    ...head,
    ['SYNTAX', cmdlets.map(syntaxOf)],
    ['ALIASES', unique(definitions.flatMap(({ aliases = [] }) => aliases))],
    ...(detail === 'full' ? [...more, shown] : [shown, remarks]),
  ];
};
