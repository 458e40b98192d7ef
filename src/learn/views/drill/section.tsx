import { useEffect, useId, useRef, type ReactNode } from 'react';
import { isDialogOpen } from '../../../console/ui/layout/is-dialog-open.ts';

type SectionProps = { title: string; children: ReactNode };

export function DrillSection({ title, children }: SectionProps) {
  const id = useId();
  return (
    <section className="drill-section" aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      {children}
    </section>
  );
}

/** The top of a panel page. It takes the focus on mount, because the button that led here is gone. */
export function PageTop({ label, children }: { label: string; children: ReactNode }) {
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => {
    top.current?.parentElement?.scrollTo?.({ top: 0 });
    const active = document.activeElement;
    const isElsewhere = active !== document.body && !active?.closest('.learn-panel');
    if (!isElsewhere && !isDialogOpen()) top.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div className="drill-top" ref={top} role="group" aria-label={label} tabIndex={-1}>
      {children}
    </div>
  );
}
