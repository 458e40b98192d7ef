/**
 * The expandable details ("folds") of a Plan page: a row of buttons at the bottom, each of which opens a panel over the
 * page.
 */
import { useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { Part } from '../../../console/ui/loading/part.tsx';
import './plan-page.css';

/** `content` is rendered only while its fold is open. */
export type Fold = { id: string; title: string; content: ReactNode };

type FoldsProps = {
  folds: readonly Fold[];
  /** For a page that also opens a fold from elsewhere: the id of the open one, and its setter. */
  state?: readonly [string | null, (id: string | null) => void];
  /** Shown at the end of the row of buttons. */
  note?: ReactNode;
  /** The page content that an open fold covers. It stays mounted, and so keeps its state. */
  children: ReactNode;
};

export function Folds({ folds, state, note, children }: FoldsProps) {
  const own = useState<string | null>(null);
  const [openId, setOpen] = state ?? own;
  const open = folds.find(({ id }) => id === openId);
  const panel = useId();
  const row = useRef<HTMLDivElement>(null);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    // Events from a dialog that a fold has opened also bubble through here, and are ignored.
    if (event.key !== 'Escape' || !open || !event.currentTarget.contains(event.target as Node)) return;
    event.preventDefault();
    row.current?.querySelector<HTMLElement>('[aria-expanded=true]')?.focus();
    setOpen(null);
  };
  return (
    <div className="planning-folds" role="presentation" onKeyDown={onKeyDown}>
      <div className="planning-board" hidden={open !== undefined}>
        {children}
      </div>
      <div className="planning-fold-row" ref={row}>
        {folds.map(({ id, title }) => (
          <button
            key={id}
            type="button"
            aria-expanded={id === openId}
            aria-controls={id === openId ? panel : undefined}
            onClick={() => setOpen(id === openId ? null : id)}
          >
            <Icon name="chevron-right" />
            {title}
          </button>
        ))}
        {note}
      </div>
      {open && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
        <section key={open.id} id={panel} className="planning-fold" aria-label={open.title} tabIndex={0}>
          <Part name={open.title}>{open.content}</Part>
        </section>
      )}
    </div>
  );
}
