import { useEffect, useState } from 'react';
import { SENTENCE_MS } from './pace.ts';

/** Masks the numbers, so that a sentence with changing figures counts as the same sentence. */
const wordingOf = (sentence: string): string => sentence.replaceAll(/\d+/g, '#');

/**
 * Returns the sentence to show. While `isPlaying`, each stays long enough to be read, and then the newest follows. A
 * jump in time changes `epoch`, and shows its sentence immediately.
 */
export const useHeldSentence = (sentence: string, isPlaying: boolean, epoch: unknown): string => {
  const [held, setHeld] = useState({ sentence, epoch, isRead: true });
  const wording = wordingOf(held.sentence);
  if (epoch !== held.epoch) setHeld({ sentence, epoch, isRead: true });
  else if (sentence !== held.sentence) {
    if (wordingOf(sentence) === wording) setHeld({ ...held, sentence });
    else if (held.isRead || !isPlaying) setHeld({ sentence, epoch, isRead: false });
  }
  useEffect(() => {
    const timer = setTimeout(() => setHeld((now) => ({ ...now, isRead: true })), SENTENCE_MS);
    return () => clearTimeout(timer);
  }, [wording]);
  return held.sentence;
};
