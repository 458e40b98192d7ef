import type { ComponentProps } from 'react';
import { Bar } from '../../ui/controls/bar.tsx';

/** A bar with its figure, in a list of properties. */
export function Usage({ text, ...bar }: ComponentProps<typeof Bar> & { text: string }) {
  return (
    <span className="storage-usage">
      <Bar {...bar} />
      <span>{text}</span>
    </span>
  );
}
