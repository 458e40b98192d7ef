import type { ComponentProps } from 'react';
import { Bar } from '../controls/bar.tsx';

/** A number with its bar. All numbers in a column have the same width, so that the bars can be compared. */
export function BarCell({ text, ...bar }: ComponentProps<typeof Bar> & { text: string }) {
  return (
    <>
      <Bar {...bar} />
      <span className="ui-grid-figure">{text}</span>
    </>
  );
}
