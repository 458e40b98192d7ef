import type { ReactNode } from 'react';
import './forecast-sentence.css';

/** The sentence in a dialog that predicts the result of confirming it. */
export function ForecastSentence({ children }: { children: ReactNode }) {
  return <p className="ui-outlook">{children}</p>;
}
