/**
 * A reload discards an import review, because its files are stored only with the finished datacenter. These hooks
 * notify the user after the reload.
 */
import { useEffect, useEffectEvent } from 'react';
import { useNotify } from '../../../console/ui/layout/notices.tsx';

const KEY = 'failover-lab.review-was-open';

/** Uses session storage, which is per tab, so that no other tab shows the notice. Does nothing if storage is blocked. */
const inSession = <T>(act: (storage: Storage) => T): T | null => {
  try {
    return act(sessionStorage);
  } catch {
    return null;
  }
};

export const useNoteOfReview = (isOpen: boolean): void =>
  useEffect(() => {
    if (!isOpen) return;
    const note = () => inSession((storage) => storage.setItem(KEY, 'yes'));
    addEventListener('pagehide', note);
    return () => removeEventListener('pagehide', note);
  }, [isOpen]);

export const useLostReview = (onImport: () => void): void => {
  const notify = useNotify();
  const notifyLostReview = useEffectEvent(() =>
    notify({
      kind: 'info',
      title: 'The import was not finished',
      text: 'Its files were not stored yet, so they must be chosen again.',
      action: { label: 'Import…', run: onImport },
    }),
  );
  useEffect(() => {
    if (inSession((storage) => storage.getItem(KEY)) === null) return;
    inSession((storage) => storage.removeItem(KEY));
    notifyLostReview();
  }, []);
};
