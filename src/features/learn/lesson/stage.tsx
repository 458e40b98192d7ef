import { useEffect, useRef, type ReactNode } from 'react';
import { isDialogOpen } from '../../../ui/is-dialog-open.ts';

/**
 * One page of a lesson. It takes the focus if that was lost with the page before it, so that Tab leads to its first
 * button. While the learner works in the console, the focus stays there, and the page is only announced.
 */
export function Stage({ title, children }: { title: string; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const panel = heading.current?.closest('.learn-panel');
    const focused = document.activeElement;
    heading.current?.closest('.learn-panel-body')?.scrollTo?.(0, 0);
    if (!isDialogOpen() && (focused === document.body || panel?.contains(focused))) heading.current?.focus();
  }, [title]);
  return (
    <section className="lesson-stage" aria-live="polite">
      <h3 ref={heading} tabIndex={-1}>
        {title}
      </h3>
      {children}
    </section>
  );
}
