/** A tooltip beside the focused element that shows why it is disabled, or its full text if that is truncated. */
import { Tooltip } from '@base-ui/react/tooltip';
import { useEffect, useState } from 'react';
import { cutTextsIn } from './cut-text.ts';
import { popupLayer } from '../layout/popup-layer.ts';
import './explanations.css';

type Tip = { element: Element; lines: string[]; isReason: boolean };

/** Matches containers that hold the focus on behalf of their whole content, and so get no tip for truncated text. */
const CONTAINERS =
  'body, main, section, [role=tabpanel], [role=dialog], [role=grid], [role=region], [role=menu]';

const tipOfFocus = (): Tip | null => {
  const focused = document.activeElement;
  if (!focused) return null;
  const reason = focused.getAttribute('data-reason');
  if (reason) return { element: focused, lines: [reason], isReason: true };
  const element = document.getElementById(focused.getAttribute('aria-activedescendant') ?? '') ?? focused;
  if (!focused.matches(':focus-visible') || element.matches(CONTAINERS)) return null;
  const lines = [...new Set(cutTextsIn(element))];
  return lines.length > 0 ? { element, lines, isReason: false } : null;
};

const watchFocus = (show: (tip: Tip | null) => void): (() => void) => {
  let frame = 0;
  // Update in the next frame: measuring sooner would force a layout while a key is handled.
  const update = () => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => show(tipOfFocus()));
  };
  const changes = new MutationObserver(update);
  const follow = () => {
    changes.disconnect();
    if (document.activeElement)
      changes.observe(document.activeElement, { attributeFilter: ['data-reason', 'aria-activedescendant'] });
    update();
  };
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  for (const type of ['focusin', 'focusout', 'hashchange']) addEventListener(type, follow, options);
  addEventListener('keydown', ({ key }) => key === 'Escape' && show(null), options);
  follow();
  return () => {
    listening.abort();
    changes.disconnect();
    cancelAnimationFrame(frame);
  };
};

/**
 * One instance serves the whole window. The tip floats, because a line below a menu entry would shift the other entries
 * under the pointer.
 */
export function FocusTip() {
  const [tip, setTip] = useState<Tip | null>(null);
  useEffect(() => watchFocus(setTip), []);
  if (!tip) return null;
  return (
    <Tooltip.Root open>
      <Tooltip.Portal container={popupLayer()}>
        <Tooltip.Positioner
          className="ui-explanation-place ui-focus-tip"
          anchor={tip.element}
          side={tip.isReason ? 'right' : 'bottom'}
          align="start"
          sideOffset={8}
          collisionPadding={8}
        >
          <Tooltip.Popup className="ui-explanation" role="tooltip">
            {tip.lines.map((line) => (
              <p key={line}>{line}</p>
            ))}
          </Tooltip.Popup>
        </Tooltip.Positioner>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}
