import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isInDialog, NoticeLine, useNotices } from './notices.tsx';

/** The errors that have arisen since a dialog was opened. When it closes, they move to the window. */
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
