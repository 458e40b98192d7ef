import { useEffect, useRef, type ReactNode } from 'react';
import { isDialogOpen } from '../../../console/ui/layout/is-dialog-open.ts';

/**
 * Whether the learner is not working in the console: no dialog is open, and the focus is in the panel, in the top bar
 * or on the body.
 */
const isIdle = (focused: Element | null) =>
  !isDialogOpen() && (focused === document.body || Boolean(focused?.closest('.learn-panel, .app-top')));

/**
 * One page of a lesson. It takes the focus, so that Tab leads to its first button. While the learner works in the
 * console, the focus stays there, and the page is only announced.
 */
export function LessonPage({ title, children }: { title: string; children: ReactNode }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.closest('.learn-panel-body')?.scrollTo?.(0, 0);
    // Waits one frame, because a dialog that has just closed first returns the focus to its opener.
    const frame = requestAnimationFrame(() => isIdle(document.activeElement) && heading.current?.focus());
    return () => cancelAnimationFrame(frame);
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

/** A ref callback that scrolls an element into view when it mounts. */
export const scrollIntoViewRef = (element: HTMLElement | null): void =>
  element?.scrollIntoView?.({ block: 'nearest' });
