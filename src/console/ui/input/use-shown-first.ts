import { useEffect, useEffectEvent, useState } from 'react';
import { flushSync } from 'react-dom';

/** The events that can act on a selection or a filter. `keyup` cannot, and often arrives before the paint. */
const INPUT = ['keydown', 'pointerdown', 'click', 'dblclick', 'contextmenu', 'dragstart', 'drop', 'input'];

/**
 * Optimistic state for a control whose value re-renders much of the window, such as the selection of a list. The
 * control renders the new value first, and the rest follows in a separate task, so that the browser can paint in
 * between.
 *
 * `onChange` is called within the same event, so the URL never lags. Only rendering is deferred: React gives state that
 * is set in an effect a lower priority. Further input first flushes that render, so that no handler sees the old value.
 */
export function useShownFirst<T>(value: T, onChange: (value: T) => void) {
  const [ahead, setAhead] = useState<{ value: T } | null>(null);
  const notifyChange = useEffectEvent(onChange);
  useEffect(() => {
    if (ahead === null) return;
    const drop = () => setAhead((now) => (now === ahead ? null : now));
    notifyChange(ahead.value);
    drop();
    const catchUp = () => flushSync(drop);
    for (const type of INPUT) addEventListener(type, catchUp, true);
    return () => {
      for (const type of INPUT) removeEventListener(type, catchUp, true);
    };
  }, [ahead]);
  return [ahead ? ahead.value : value, (next: T) => setAhead({ value: next })] as const;
}
