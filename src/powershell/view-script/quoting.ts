/** Quotes names and values for each command line. */

export { inPowerShell } from '../../simulation/domain/text/powershell.ts';

/** Text that needs no quotes at the command prompt. */
const PLAIN = /^(?!-)[\w.:\\-]+$/;

/**
 * A percent sign begins a variable even in quotes. The other characters do the same, or end the quotes, if the line is
 * pasted into PowerShell.
 */
const SPECIAL = /[%`\u201c-\u201e]|\$(?!$)/g;

/**
 * Quotes text for the command prompt. In double quotes, spaces, & and parentheses have no special meaning. Quotes in
 * the text are doubled. Special characters are placed outside of the quotes after a caret, which makes our prompt refuse
 * the line instead of reading another name.
 */
export const atPrompt = (text: string): string =>
  PLAIN.test(text) ? text : `"${text.replaceAll('"', '""').replaceAll(SPECIAL, '"^$&"')}"`;

/** Splits a line that was quoted with `atPrompt` into the arguments that a program receives. */
export const argumentsAtPrompt = (line: string): string[] =>
  (line.match(/(?:"[^"]*"|\^.|[^\s"^])+/g) ?? []).map((argument) =>
    argument.replaceAll(/"((?:[^"]|"")*)"|\^(.)/g, (_, inside?: string, escaped?: string) =>
      inside === undefined ? escaped! : inside.replaceAll('""', '"'),
    ),
  );
