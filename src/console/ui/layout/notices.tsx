/**
 * The store of notices, which give feedback on a user's action. `app/window/true-notices.ts` removes those that have
 * become outdated.
 */
import { createContext, useContext, useState, type ReactNode } from 'react';
import { createStore } from 'zustand/vanilla';

type NoticeAction = { label: string; run: () => void };

export type Notice = {
  kind: 'info' | 'error' | 'busy' | 'good';
  title: string;
  text: string;
  next?: string;
  action?: NoticeAction;
  /** A second link, after `action`. */
  also?: NoticeAction;
  /** The id of the job or fault that the notice concerns, or `now` if it describes the datacenter at this instant. */
  about?: string;
  /** Whether the notice closes automatically. By default, only an `info` notice without a button does. */
  fades?: boolean;
};
export type ShownNotice = Notice & { id: number };

const MAX_NOTICES = 3;

const createNotices = () => {
  /** For each open dialog, `dialogs` has the id of the last notice before it opened. */
  const store = createStore(() => ({ shown: [] as ShownNotice[], last: 0, dialogs: [] as number[] }));
  return {
    ...store,
    notify: (notice: Notice): void =>
      store.setState(({ shown, last }) => {
        const others = shown.filter(({ title, text }) => title !== notice.title || text !== notice.text);
        return { shown: [...others, { ...notice, id: last + 1 }].slice(-MAX_NOTICES), last: last + 1 };
      }),
    /** Replaces each notice with the result of `change`; null removes it. */
    revise: (change: (notice: ShownNotice) => ShownNotice | null): void => {
      const before = store.getState().shown;
      const shown = before.map(change);
      if (shown.some((one, i) => one !== before[i])) store.setState({ shown: shown.filter((one) => !!one) });
    },
  };
};
type Notices = ReturnType<typeof createNotices>;

const NoticesContext = createContext(createNotices());

export const useNotices = (): Notices => useContext(NoticesContext);

/** Returns the function that shows a notice, which screen readers also announce. */
export const useNotify = (): Notices['notify'] => useNotices().notify;

export function NoticesProvider({ children }: { children: ReactNode }) {
  const [notices] = useState(createNotices);
  return <NoticesContext value={notices}>{children}</NoticesContext>;
}
