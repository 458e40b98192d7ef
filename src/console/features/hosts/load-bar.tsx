import { Bar } from '../../ui/controls/bar.tsx';

/** How much of a resource is in use: the figure, with its bar below. */
export function LoadBar({ fraction, text }: { fraction: number; text: string }) {
  return (
    <span className="hosts-load">
      {text}
      <Bar fraction={fraction} />
    </span>
  );
}
