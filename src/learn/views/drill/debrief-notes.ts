/** Chooses the texts of the debrief's first page, so that it can be read at a glance. The second page has them all. */
import type { Debrief } from '../../../simulation/domain/exercise/exercise.ts';
import type { Review } from '../../../simulation/domain/exercise/review.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';

export type Note = { title: string; text: string; isDangerous?: boolean | undefined };

export const wordsIn = (...texts: (string | undefined)[]): number =>
  texts
    .join(' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\d]/u.test(word)).length;

/** Returns the notes, the most important first: dangerous mistakes, a wrong answer that leads, feedback, what to remember. */
export const debriefNotesOf = (
  { verdict: { mistakes, rows }, text }: Debrief,
  row?: Review['lead']['row'],
): Note[] => {
  const feedback = mistakes.map(({ title, feedback: said, dangerous }) => ({
    title: dangerous ? `Dangerous: ${title}` : title,
    text: said,
    isDangerous: dangerous,
  }));
  return [
    ...feedback.filter(({ isDangerous }) => isDangerous),
    ...(row === undefined ? [] : [{ title: rows[row].text, text: rows[row].reason }]),
    ...feedback.filter(({ isDangerous }) => !isDangerous),
    ...(text ? [{ title: 'What to remember', text }] : []),
  ];
};

const SENTENCES = new Intl.Segmenter('en', { granularity: 'sentence' });

/** Returns as many whole sentences from the start of a text as have at most this many words. */
const beginningOf = (text: string, words: number): string => {
  const ends = Array.from(SENTENCES.segment(text), ({ index, segment }) => index + segment.length);
  return text.slice(0, ends.findLast((end) => wordsIn(text.slice(0, end)) <= words) ?? 0).trim();
};

/** Shortens the notes to a number of words. The first note and the dangerous ones keep at least their titles. */
export const shortenedNotes = (notes: readonly Note[], words: number): Note[] => {
  const kept = notes.filter(({ isDangerous }, index) => isDangerous || index === 0);
  let left = words - wordsIn(...kept.map(({ title }) => title));
  return notes.flatMap((note) => {
    const title = kept.includes(note) ? 0 : wordsIn(note.title);
    const text = beginningOf(note.text, left - title);
    // Nothing follows a note that is cut short.
    left = text === note.text.trim() ? left - title - wordsIn(text) : 0;
    return text || kept.includes(note) ? { ...note, text } : [];
  });
};

/** Returns what a debrief calls the attempt, and what it is compared with. */
export const laneNamesOf = ({ learner, disaster }: ShownDrill) => ({
  name: learner ?? 'You',
  model: disaster?.runbook ? 'Runbook' : 'Solution',
});
