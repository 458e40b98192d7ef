import { useEffect, useRef } from 'react';

/** Returns a ref that makes its element a tab stop while the content overflows, so that the keyboard can scroll it. */
export const useScrollStop = <E extends HTMLElement>() => {
  const ref = useRef<E>(null);
  useEffect(() => {
    const box = ref.current;
    if (!box || typeof ResizeObserver === 'undefined') return;
    const update = () =>
      box.scrollHeight > box.clientHeight
        ? box.setAttribute('tabindex', '0')
        : box.removeAttribute('tabindex');
    // A change within the callback can make WebKit lay the box out again, which it reports as a loop.
    const observer = new ResizeObserver(() => requestAnimationFrame(update));
    for (const element of [box, ...box.children]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return ref;
};
