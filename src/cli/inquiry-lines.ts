/** Formats the questions and conditions of the command `recommend`. */
import type { CostQuestion } from '../plan/options/model/questions/inquiry.ts';
import { type OptionComparison, bestIn, findOutFor } from '../plan/options/model/comparison.ts';

const optionOf = (key: string, value: string | number): string =>
  `--answer ${key.includes(' ') ? `"${key}=${value}"` : `${key}=${value}`}`;

const answerLines = (question: CostQuestion): string[] => {
  const { key, suggestion } = question.fact;
  if ('answers' in question)
    return question.answers.map(
      ({ value, label, effect }) => `${optionOf(key, value)}  ${label}${effect ? `: ${effect.text}` : ''}`,
    );
  return [`${optionOf(key, suggestion)}  Our estimate.`, question.tipping?.text ?? ''];
};

export const questionJson = (question: CostQuestion) => {
  const { fact, ...rest } = question;
  return {
    key: fact.key,
    question: fact.question,
    ...('unit' in fact && { estimate: fact.suggestion }),
    ...rest,
  };
};

export const inquiryLines = (result: OptionComparison): string[] => {
  const best = bestIn(result);
  const { questions = [], conditions = [] } = result.inquiry ?? {};
  const asked = (best ? findOutFor(best, result) : []).flatMap((text, i) => {
    const question = questions.at(i);
    const more = question ? [...answerLines(question), question.hint].filter(Boolean) : [];
    return [`- Find out before ordering: ${text}`, ...more.map((line) => `    ${line}`)];
  });
  const assumed = best ? conditions.map(({ fact, text }) => `- ${text} [${fact.key}]`) : [];
  return [
    ...(asked.length > 0 ? ['', 'Questions:', ...asked] : []),
    ...(assumed.length > 0 ? ['', 'Conditions:', ...assumed] : []),
  ];
};
