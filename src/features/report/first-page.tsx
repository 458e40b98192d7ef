/** The page of the Report that is signed: the answers of Risks and Cost, and a line for the decision. */
import { useState, type ReactNode } from 'react';
import { useDatacenter } from '../../store/hooks.tsx';
import { movePicture, useOnePage } from './use-one-page.ts';
import '../../ui/print.css';

const today = (): string => new Date().toLocaleDateString('en-US', { dateStyle: 'long' });

export function FirstPage({ children }: { children: ReactNode }) {
  const name = useDatacenter(({ datacenter }) => datacenter?.name);
  const [date] = useState(today);
  return (
    <article ref={useOnePage(movePicture)} className="report-first ui-printed" aria-label="Summary">
      <header>
        <h3>{name}</h3>
        <p>Simulated with Failover Lab, {date}</p>
      </header>
      {children}
      <p className="report-signed">
        <span>Decision</span> <span>Name and date</span> <span>Signature</span>
      </p>
    </article>
  );
}
