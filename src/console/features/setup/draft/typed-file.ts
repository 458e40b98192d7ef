/** The draft as the text of its file, while the user edits that. */
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { fileTextOf, readFileText, type LocatedProblem } from '../../../../simulation/scenario/file-text.ts';

/** `scenario` is what a changed text says, and null if it is unchanged or has errors. */
export type TypedFile = {
  first: string;
  text: string;
  problems: readonly LocatedProblem[];
  scenario: Scenario | null;
};

export const retyped = (first: string, text: string): TypedFile => {
  const read = readFileText(text);
  return {
    first,
    text,
    problems: read.ok ? [] : read.problems,
    scenario: read.ok && text !== first ? read.scenario : null,
  };
};

export const typedFileOf = (scenario: Scenario): TypedFile => {
  const text = fileTextOf(scenario);
  return retyped(text, text);
};

/** An unchanged text can always be left, because the tables show its problems too. */
export const isBroken = (file: TypedFile | null): boolean =>
  file !== null && file.text !== file.first && file.scenario === null;
