/** Notices get their own lines at the bottom of the window or of the open dialog, so that they cover nothing. */
import { useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { Icon } from '../controls/icons.tsx';
import { LinkButton } from '../controls/link-button.tsx';
import { useNotices, type ShownNotice } from './notices.tsx';
import './notices.css';

const SHOWN_MS = 8_000;

/** An error raised while a dialog is open is shown in that dialog, because the rest of the window is inaccessible. */
const isInDialog = ({ id, kind }: ShownNotice, after = Infinity): boolean => kind === 'error' && id > after;

/** The notices of the window. */
export function NoticeBar() {
  const { shown, dialogs } = useStore(useNotices());
  return (
    <div className="ui-notices" role="region" aria-label="Notices">
      {shown.map((one) => !isInDialog(one, dialogs.at(-1)) && <NoticeLine key={one.id} notice={one} />)}
    </div>
  );
}

/** Shows the errors raised since a dialog was opened. When it closes, they move to the window. */
export function DialogNotices() {
  const notices = useNotices();
  const { shown, last, dialogs } = useStore(notices);
  const [after] = useState(last);
  useEffect(() => {
    notices.setState((state) => ({ dialogs: [...state.dialogs, after] }));
    return () =>
      notices.setState((state) => ({ dialogs: state.dialogs.toSpliced(state.dialogs.indexOf(after), 1) }));
  }, [notices, after]);
  const own = shown.filter((one) => dialogs.at(-1) === after && isInDialog(one, after));
  return (
    own.length > 0 && (
      <div className="ui-notices">
        {own.map((one) => (
          <NoticeLine key={one.id} notice={one} />
        ))}
      </div>
    )
  );
}

function NoticeLine({ notice }: { notice: ShownNotice }) {
  const { id, kind, title, text, next, action, also, fades = kind === 'info' && !action } = notice;
  const { revise } = useNotices();
  const close = () => revise((one) => (one.id === id ? null : one));
  const expire = useEffectEvent(close);
  const [isHeld, setHeld] = useState(false);
  useEffect(() => {
    if (!fades || isHeld) return;
    const timer = setTimeout(() => expire(), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [fades, isHeld]);
  const link = ({ label, run }: NonNullable<typeof action>) => (
    <LinkButton
      onClick={() => {
        close();
        run();
      }}
    >
      {label}
    </LinkButton>
  );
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
        {action && link(action)}
        {also && <> · {link(also)}</>}
      </p>
      <button type="button" className="ui-tool-button" aria-label={`Close notice: ${title}`} onClick={close}>
        <Icon name="close" size={12} />
      </button>
    </div>
  );
}
