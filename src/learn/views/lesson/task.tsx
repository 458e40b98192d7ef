import { useEffect } from 'react';
import { useIsTouch } from '../../../console/ui/layout/column.ts';
import { Prose } from '../prose.tsx';

/**
 * Forwards the context menu keys from the panel to the console's selection, which the lesson has set to the object of
 * its task.
 */
const passOnMenuKey = (event: KeyboardEvent) => {
  const { key, shiftKey, target } = event;
  const asksForMenu = key === 'ContextMenu' || (key === 'F10' && shiftKey);
  if (!asksForMenu || !(target instanceof Element) || !target.closest('.learn-panel')) return;
  const selection = document.querySelector<HTMLElement>(
    '.ui-view-body :is([role=grid], [data-id][aria-pressed=true])',
  );
  event.preventDefault();
  selection?.focus();
  selection?.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }));
};

const forFinger = (text: string): string => text.replaceAll('Right-click', 'Tap').replaceAll(' (Ctrl+K)', '');

export function Task({ text }: { text: string }) {
  const isTouch = useIsTouch();
  useEffect(() => {
    addEventListener('keydown', passOnMenuKey);
    return () => removeEventListener('keydown', passOnMenuKey);
  }, []);
  return (
    <div className="lesson-task">
      <Prose text={isTouch ? forFinger(text) : text} />
      {!isTouch && text.includes('Right-click') && (
        <p className="ui-muted">
          With the keyboard, Shift+F10 opens the menu of the selected object. F6 moves between the panes.
        </p>
      )}
    </div>
  );
}
