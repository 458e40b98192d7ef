/**
 * Finds code that searches or rewrites a text which the product wrote for people. Such code breaks unnoticed when the
 * wording changes. Pass the kind, the subjects and their number instead, and write the sentence once.
 */
import { parseSync, Visitor } from 'vite';

const SEARCHES = /^(replace|replaceAll|startsWith|endsWith|includes|indexOf|lastIndexOf|split)$/;

/** A word beside a space, or the punctuation between clauses. Ids, paths and addresses have neither. */
const PROSE = /[A-Za-z]{2}\)? | \(?[A-Za-z]{2}|[.:]\)? /;

/** Returns a pattern without its classes and escapes, whose letters are no words. */
const wordsIn = (pattern: string): string =>
  pattern.replaceAll(/\\[pP]\{\w+\}|\\[^.]|\[(?:\\.|[^\]])*\]/g, '#').replaceAll(/\(\?<?[:=!]/g, '(');

/** Returns each regular expression and each searched string of a source file that has words of prose. */
export const proseSearchesIn = (file: string, code: string): string[] => {
  const found: string[] = [];
  const check = (text: string, { start, end }: { start: number; end: number }) => {
    if (PROSE.test(text)) found.push(code.slice(start, end));
  };
  new Visitor({
    Literal: (node) => {
      if ('regex' in node) check(wordsIn(node.regex.pattern), node);
    },
    CallExpression: ({ callee, arguments: [wanted] }) => {
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return;
      if (!wanted || !SEARCHES.test(callee.property.name)) return;
      if (wanted.type === 'Literal' && typeof wanted.value === 'string') check(wanted.value, wanted);
      // What is filled in counts as a word.
      if (wanted.type === 'TemplateLiteral')
        check(wanted.quasis.map(({ value }) => value.raw).join('name'), wanted);
    },
  }).visit(parseSync(file, code).program);
  return found;
};
