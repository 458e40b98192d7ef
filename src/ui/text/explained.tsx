import type { ReactNode } from 'react';
import './explained.css';

/**
 * The words that can be explained, by name. `app/window/explanations.tsx` declares them, so that the compiler knows them here
 * although this folder has no word of the domain.
 */
export interface ExplainedWords {}
export type ExplainedWord = keyof ExplainedWords;

type ExplainedProps = { word: ExplainedWord; children: ReactNode };

/**
 * A word that opens its explanation. Where a button or a heading has a use of its own, `data-word` on its text does the
 * same for the pointer and F1. `Explanations` shows what is explained; it is loaded after the first picture.
 */
export function Explained({ word, children }: ExplainedProps) {
  return (
    <button type="button" className="ui-explained" data-word={word}>
      {children}
    </button>
  );
}

/** The same where only some texts have a word to them. */
export const explained = (word: ExplainedWord | undefined, text: ReactNode): ReactNode =>
  word === undefined ? text : <Explained word={word}>{text}</Explained>;
