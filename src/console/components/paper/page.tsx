/** One sheet of a paper, with its header. */
import { useState, type ReactNode } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import { useOnePage } from './use-one-page.ts';
import '../../ui/print.css';

const today = (): string => new Date().toLocaleDateString('en-US', { dateStyle: 'long' });

export function PaperPage({
  title,
  label = title,
  subject,
  headline,
  detail,
  children,
}: {
  title: string;
  /** Tells sheets with the same title apart. */
  label?: string;
  /** Stands beside the title, in place of the name of the open datacenter. */
  subject?: ReactNode;
  headline: string;
  detail: string;
  children: ReactNode;
}) {
  const name = useDatacenter(({ datacenter }) => datacenter?.name);
  const [date] = useState(today);
  return (
    <article ref={useOnePage()} className="report-sheet decision ui-printed" aria-label={label}>
      <header>
        <span>
          <b>{title}</b> {subject ?? name}
        </span>
        <span>{date}</span>
      </header>
      <div>
        <h3>{headline.split(/(Hyper-V)/).map((part, i) => (i % 2 ? <span key={i}>{part}</span> : part))}</h3>
        <p className="report-lead">{detail}</p>
      </div>
      {children}
    </article>
  );
}
