/** Loads the code behind a control when the pointer or the focus reaches it, so that it is there by the time of the click. */
import { useEffect } from 'react';
import { savesData } from '../../worker/client/saves-data.ts';
import { parseRoute } from '../routing/routing.ts';
import { loadView } from '../routing/view.tsx';

const loadDialogs = () => import('../dialogs/dialogs.tsx');

const LOADERS: readonly [selector: string, load: (control: Element) => Promise<unknown>][] = [
  ['a[href^="#/"]', (link) => loadView(parseRoute(link.getAttribute('href')!.slice(1)).view)],
  ['.ui-actions-pane, [role=menu]', loadDialogs],
  ['.ui-actions-pane .ui-danger', () => import('../../features/faults/fault-dialog.tsx')],
  ['.map-stage', () => import('../views/object-menu.tsx')],
  ['.app-search', () => Promise.all([loadDialogs(), import('../dialogs/search-dialog.tsx')])],
  ['[data-learn]', () => Promise.all([loadDialogs(), import('../learn/learn.tsx')])],
  ['[data-present]', () => import('../dialogs/present.tsx')],
];

const loadAhead = ({ target }: Event): void => {
  if (!(target instanceof Element)) return;
  for (const [selector, load] of LOADERS) {
    const control = target.closest(selector);
    // A chunk that fails is requested again, and reported, when its part is shown.
    if (control) load(control).catch(() => {});
  }
};

export const useLoadAhead = (): void => {
  useEffect(() => {
    if (savesData()) return undefined;
    const listening = new AbortController();
    for (const type of ['pointerover', 'focusin']) addEventListener(type, loadAhead, listening);
    return () => listening.abort();
  }, []);
};
