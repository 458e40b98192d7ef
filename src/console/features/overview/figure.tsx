import type { ReactNode } from 'react';

type FigureProps = {
  name: string;
  value: string;
  unit?: string;
  tone?: 'error' | 'warning' | 'zero' | false;
  /** A tooltip with the text that does not fit in the caption. */
  tip?: string;
  children?: ReactNode;
};

export function Figure({ name, value, unit, tone, tip, children }: FigureProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <b className={tone ? `overview-${tone}` : undefined}>{value}</b> {unit}{' '}
        <small title={tip}>{children}</small>
      </dd>
    </div>
  );
}
