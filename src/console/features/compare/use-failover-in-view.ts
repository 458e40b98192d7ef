/** Scrolls a Map that is taller than its side to the replicas that have taken over, which are drawn below the lost site. */
import { useEffect, useRef } from 'react';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { whereIs } from '../../view-models/picture/moves.ts';
import { useDatacenter } from '../../store/hooks.tsx';

const scrollTo = (box: HTMLElement, host: string): void => {
  const node = box.querySelector(`[data-host="${host}"]`);
  const pane = node?.closest('[role=img]');
  // Unlike `scrollIntoView`, this does not scroll the dialog.
  if (node && pane)
    pane.scrollTop += Math.max(0, node.getBoundingClientRect().bottom - pane.getBoundingClientRect().bottom);
};

/** Returns the ref for the box around the Map. */
export const useFailoverInView = () => {
  const ref = useRef<HTMLDivElement>(null);
  const host = useDatacenter(({ tables }) => {
    const vm = [...tables.vms.values()].find((it) => it.replica?.lastFailover && isServing(it));
    return vm && whereIs(vm, tables);
  });
  useEffect(() => {
    if (!host) return;
    const box = ref.current!;
    // The Map renders in stages, so scroll again after each DOM change until the user interacts.
    const observer = new MutationObserver(() => scrollTo(box, host));
    const listening = new AbortController();
    const stop = () => {
      observer.disconnect();
      listening.abort();
    };
    observer.observe(box, { childList: true, subtree: true });
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      box.addEventListener(type, stop, { passive: true, signal: listening.signal });
    scrollTo(box, host);
    return stop;
  }, [host]);
  return ref;
};
