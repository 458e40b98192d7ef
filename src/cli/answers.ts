/** Reads the options `--answer KEY=VALUE`. */
import { FACTS } from '../plan/inventory-facts/model/catalog.ts';
import { type Answer, answerIn, type Answers, type OpenFact } from '../plan/inventory-facts/model/fact.ts';
import { BadInput } from './input.ts';

/**
 * Checks the answers against the open facts. An answer can open further facts, as `platform=vmware` opens `ha`, so
 * their order does not matter. With `warn`, an answer to a fact that the files settle is skipped, so that a command keeps
 * working when a later version reads more columns.
 */
export const typedAnswersIn = (
  texts: readonly string[],
  leftOpenWith: (answers: Answers) => readonly OpenFact[],
  warn?: (line: string) => void,
): Answers => {
  const answers: Record<string, Answer> = {};
  for (let left = texts; left.length > 0;) {
    const facts = leftOpenWith({ ...answers });
    const unknown = left.filter((text) => {
      const [, key = text, value = ''] = /^(.*)=(.*)$/.exec(text) ?? [];
      const answered = facts.find((it) => it.key === key);
      if (answered === undefined) return true;
      const read = answerIn(answered, value);
      if ('next' in read) throw new BadInput(`--answer ${text} is not possible. ${read.next}`);
      answers[key] = read.answer;
      return false;
    });
    if (unknown.length === left.length) {
      const wrong = left.find((text) => !warn || !Object.hasOwn(FACTS, /^([^=]*)=./.exec(text)?.[1] ?? ''));
      if (wrong !== undefined)
        throw new BadInput(
          `--answer ${wrong} answers no question about these files. The keys are: ${facts.map((it) => it.key).join(', ')}.`,
        );
      for (const text of left)
        warn?.(`--answer ${text} is not used, because these files do not leave that open.`);
      break;
    }
    left = unknown;
  }
  return answers;
};
