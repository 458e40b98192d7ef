import { FNV_START, fold, mix } from '../../simulation/domain/text/text-hash.ts';
import type { DrillQuestion } from '../../simulation/domain/exercise/drill.ts';

/** Returns the answers in display order: shuffled by a hash of their texts, and rotated by one with each attempt. */
export const answersInOrder = (
  { text, answers }: DrillQuestion,
  turn: number,
): { answer: number; text: string }[] => {
  const rank = (one: { text: string }) => mix(fold(text + one.text, FNV_START));
  const mixed = answers
    .map((one, answer) => ({ answer, text: one.text }))
    .toSorted((a, b) => rank(a) - rank(b));
  return mixed.map((_, i) => mixed[(i + turn) % mixed.length]);
};
