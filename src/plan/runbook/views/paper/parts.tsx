/** Small parts that the pages of the continuity plan share. */
import type { ReactNode } from 'react';

type Pair = { label: string; value: ReactNode };

/** A titled list of labels and values. */
export function Pairs({ title, rows }: { title: string; rows: readonly Pair[] }) {
  return (
    <section className="plan-paper-pairs">
      <h4>{title}</h4>
      <dl>
        {rows.map(({ label, value }, i) => (
          <div key={i} data-blank={value === null || undefined}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
