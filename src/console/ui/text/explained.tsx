import type { ReactNode } from 'react';
import './explained.css';

/**
 * The terms that can be explained, by name. `app/window/explanations.tsx` adds them by declaration merging, so that
 * they are type-checked here although this folder knows nothing of the domain.
 */
export interface ExplainedWords {}
export type ExplainedWord = keyof ExplainedWords;

type ExplainedProps = { word: ExplainedWord; children: ReactNode };

/**
 * A word that opens its explanation. In a button or heading that has its own function, put `data-word` on the text
 * instead, which works for hover and F1. `Explanations` renders the popup, and is loaded after the first paint.
 */
export function Explained({ word, children }: ExplainedProps) {
  return (
    <button type="button" className="ui-explained" data-word={word}>
      {children}
    </button>
  );
}

/** Wraps `text` in `Explained` if there is a `word`. */
export const explained = (word: ExplainedWord | undefined, text: ReactNode): ReactNode =>
  word === undefined ? text : <Explained word={word}>{text}</Explained>;
