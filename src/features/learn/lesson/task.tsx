import { useEffect } from 'react';
import { useIsColumn } from '../../../ui/column.ts';
import { Prose } from '../prose.tsx';

/** The lesson has selected the object of its task, so the menu keys act on that while the focus is in the panel. */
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

export function Task({ text }: { text: string }) {
  const isColumn = useIsColumn();
  useEffect(() => {
    addEventListener('keydown', passOnMenuKey);
    return () => removeEventListener('keydown', passOnMenuKey);
  }, []);
  return (
    <div className="lesson-task">
      <Prose text={text} />
      {text.includes('Right-click') && (
        <p className="ui-muted">
          {isColumn
            ? 'On a touch screen, tap the object instead.'
            : 'With the keyboard, Shift+F10 opens the menu of the selected object. F6 moves between the panes.'}
        </p>
      )}
    </div>
  );
}
