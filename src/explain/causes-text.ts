/** Several causes in one clause or sentence. */
import type { Cause } from '../domain/outages/causes.ts';
import { capitalized, clauses } from '../domain/diagnosis/wording.ts';
import type { NameOf } from '../domain/outages/fact-text.ts';
import { listed } from '../domain/text/listed.ts';
import { compareTexts } from '../ui/natural-order.ts';

/** What a clause is about: the name in front, or else the host or virtual machine inside it. */
const nameIn = ({ subject, text, ids }: Cause, nameOf: NameOf): string =>
  subject ||
  ([ids.vm, ids.host].map((id) => (id ? nameOf(id) : '')).find((it) => it && text.includes(it)) ?? '');

const inPlural = (rest: string): string =>
  rest
    .replace(/^ was /, ' were ')
    .replace(/^ has /, ' have ')
    .replace(/ its (.+)/, ' their $1s');

/** Returns the causes as one clause: "HVNODE01 and HVNODE02 lost power", instead of the same words twice. */
const causesText = (causes: readonly Cause[], nameOf: NameOf): string => {
  // The sides of several splits cannot be told in one sentence.
  const split = causes.findLast(({ fault }) => fault === 'split');
  const parts = causes
    .filter((cause) => cause.fault !== 'split' || cause === split)
    .map((cause) => {
      const name = nameIn(cause, nameOf);
      const at = cause.text.indexOf(name);
      return { before: cause.text.slice(0, at), name, after: cause.text.slice(at + name.length) };
    });
  const alike = Map.groupBy(parts, ({ before, after }) => JSON.stringify([before, after]));
  let last = '';
  return clauses(
    [...alike.values()].map((all) => {
      const [{ before, after }] = all;
      const names = [...new Set(all.map(({ name }) => name))].sort(compareTexts);
      const who = `${names.length > 1 ? before.replace(/(process|application|resource)(?= o[fn] $)/, (word) => (word === 'process' ? 'processes' : `${word}s`)) : before}${listed(names)}`;
      const isAgain = who !== '' && who === last;
      last = who;
      return `${isAgain ? 'then' : who}${before === '' && names.length > 1 ? inPlural(after) : after}`;
    }),
  );
};

export const causesSentence = (causes: readonly Cause[], nameOf: NameOf): string => {
  if (causes.length === 0) return '';
  const text = causesText(causes, nameOf);
  return `${text === causes[0].text ? causes[0].sentence : capitalized(text)}.`;
};
