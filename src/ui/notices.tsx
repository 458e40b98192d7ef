/**
 * Notices: what the window tells the user after something that they did. They have lines of their own, at the bottom of the
 * window or of the open dialog, so that they cover nothing. `app/true-notices.ts` ends those that are no longer true.
 */
import { createContext, useContext, useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { Icon } from './icons.tsx';
import { LinkButton } from './link-button.tsx';
import './notices.css';

export type Notice = {
  kind: 'info' | 'error' | 'busy' | 'good';
  title: string;
  text: string;
  next?: string;
  action?: { label: string; run: () => void };
  /** The id of the job or fault that it tells of, or `now` if it describes the datacenter at this instant. */
  about?: string;
  /** Whether it goes by itself. By default it does, unless it is an error, or has a button that must be reached. */
  fades?: boolean;
};
export type ShownNotice = Notice & { id: number };

const MOST = 3;
const SHOWN_MS = 8_000;

const createNotices = () => {
  /** `dialogs` has the id of the last notice before each open dialog. */
  const store = createStore(() => ({ shown: [] as ShownNotice[], last: 0, dialogs: [] as number[] }));
  return {
    ...store,
    notify: (notice: Notice): void =>
      store.setState(({ shown, last }) => {
        const others = shown.filter(({ title, text }) => title !== notice.title || text !== notice.text);
        return { shown: [...others, { ...notice, id: last + 1 }].slice(-MOST), last: last + 1 };
      }),
    /** Replaces each notice by what `change` returns for it; null ends it. */
    revise: (change: (notice: ShownNotice) => ShownNotice | null): void => {
      const before = store.getState().shown;
      const shown = before.map(change);
      if (shown.some((one, i) => one !== before[i])) store.setState({ shown: shown.filter((one) => !!one) });
    },
  };
};
export type Notices = ReturnType<typeof createNotices>;

const NoticesContext = createContext(createNotices());

export const useNotices = (): Notices => useContext(NoticesContext);

/** Tells the person something, in writing and aloud. */
export const useNotify = (): Notices['notify'] => useNotices().notify;

export function NoticesProvider({ children }: { children: ReactNode }) {
  const [notices] = useState(createNotices);
  return <NoticesContext value={notices}>{children}</NoticesContext>;
}

/** An error that arises while a dialog is open is shown in it, because the rest of the window is out of reach. */
export const isInDialog = ({ id, kind }: ShownNotice, after = Infinity): boolean =>
  kind === 'error' && id > after;

/** The notices of the window. */
export function NoticeBar() {
  const { shown, dialogs } = useStore(useNotices());
  return (
    <div className="ui-notices" role="region" aria-label="Notices">
      {shown.map((one) => !isInDialog(one, dialogs.at(-1)) && <NoticeLine key={one.id} notice={one} />)}
    </div>
  );
}

export function NoticeLine({ notice }: { notice: ShownNotice }) {
  const { id, kind, title, text, next, action, fades = kind === 'info' && !action } = notice;
  const { revise } = useNotices();
  const close = () => revise((one) => (one.id === id ? null : one));
  const expire = useEffectEvent(close);
  const [isHeld, setHeld] = useState(false);
  useEffect(() => {
    if (!fades || isHeld) return;
    const timer = setTimeout(() => expire(), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [fades, isHeld]);
  return (
    <div
      className={`ui-notice ui-status-${kind}`}
      role={kind === 'error' ? 'alert' : 'status'}
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      <Icon name={kind === 'good' ? 'check' : kind} className="ui-status-shape" />
      <p>
        <strong>{title}</strong> <span>{text}</span> {next && <span>{next} </span>}
        {action && (
          <LinkButton
            onClick={() => {
              close();
              action.run();
            }}
          >
            {action.label}
          </LinkButton>
        )}
      </p>
      <button type="button" className="ui-tool-button" aria-label={`Close notice: ${title}`} onClick={close}>
        <Icon name="close" size={12} />
      </button>
    </div>
  );
}
