/** The three places for questions. A question keeps its place, so that none moves under the pointer. */
import type { Answer, Answers } from '../../inventory-facts/model/fact.ts';
import type { CostQuestion, Inquiry } from '../model/questions/inquiry.ts';

const MAX_SLOTS = 3;

/** An answered question stays, with the answer `given`, until another one needs its place. */
export type QuestionSlot = { question: CostQuestion; given?: Answer };

export const slotsAfter = (
  before: readonly QuestionSlot[],
  { questions, facts }: Inquiry,
): QuestionSlot[] => {
  const asked = questions.slice(0, MAX_SLOTS);
  if (asked.length === 0) return [];
  const isIn = ({ question }: QuestionSlot, { fact }: CostQuestion) => question.fact.key === fact.key;
  const unplaced = asked.filter((it) => !before.some((slot) => isIn(slot, it)));
  const kept = before.flatMap((slot): QuestionSlot[] => {
    const question = asked.find((it) => isIn(slot, it)) ?? unplaced.shift();
    if (question) return [{ question }];
    const current = facts.find(({ key }) => key === slot.question.fact.key);
    return current?.origin === 'answered' ? [{ ...slot, given: current.value }] : [];
  });
  return [...kept, ...unplaced.map((question) => ({ question }))];
};

export const withGiven = (slots: readonly QuestionSlot[], answers: Answers): QuestionSlot[] =>
  slots.map((slot) => ({ ...slot, given: answers[slot.question.fact.key] ?? slot.given }));
