/** What all scripts for real servers share: quoting, the selection of an object, and values to fill in. */

/**
 * Quotes text for PowerShell. In single quotes, nothing is treated as a variable. Single quotes in the text are
 * doubled, including typographic ones, which PowerShell treats the same.
 */
export const inPowerShell = (text: string): string => `'${text.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;

/**
 * Assigns the output of `source`, and stops unless it is one object. A filter that matches nothing is no error, and most
 * cmdlets accept several objects. PowerShell 2.0 counts $null as one item, so that case is tested separately.
 */
export const exactlyOne = (variable: string, source: string, what: string): string[] => [
  `${variable} = ${source}`,
  `if (-not ${variable} -or @(${variable}).Count -gt 1) { throw ${inPowerShell(`Expected exactly one ${what}.`)} }`,
];

/** Filters by a property. Unlike most -Name parameters, -eq reads no wildcards. */
export const whereIs = (value: string, property = 'Name'): string =>
  `where { $_.${property} -eq ${inPowerShell(value)} }`;

/** Asks for a value that only the administrator knows. */
export const fillIn = (variable: string, question: string): string =>
  `${variable} = Read-Host ${inPowerShell(question)}`;

/** Moves the values to fill in to the top, so that nothing has changed when one turns out to be unknown. */
export const withQuestionsFirst = (lines: readonly string[]): string[] => {
  const isQuestion = (line: string) => /^\$\w+ = (Read-Host '|Get-Credential$)/.test(line);
  return [...new Set(lines.filter(isQuestion)), ...lines.filter((line) => !isQuestion(line))];
};

/** A console runs each pasted line regardless of the one before, so the lines become one statement. */
export const stoppingAtErrors = (lines: readonly string[]): string[] => [
  '& {',
  ...["$ErrorActionPreference = 'Stop'", ...lines].map((line) => `  ${line}`),
  '}',
];
