import type { ReactNode } from 'react';
import { Button } from '../controls/button.tsx';
import { Dialog } from './dialog.tsx';
import './sheet.css';

type SheetProps = { title: string; button?: ReactNode; onClose: () => void; children: ReactNode };

/** A dialog at the bottom of the window, within reach of a thumb. It holds what a side pane holds in a wide window. */
export function Sheet({ title, button, onClose, children }: SheetProps) {
  return (
    <Dialog
      title={title}
      open
      onClose={onClose}
      buttons={
        <>
          {button}
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      <div className="ui-sheet">{children}</div>
    </Dialog>
  );
}
