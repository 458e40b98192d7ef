/** The ways in which a table arrives besides the file picker: dropped, pasted onto the view, or pasted into a dialog. */
import { useEffectEvent, useLayoutEffect, useState } from 'react';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { isDialogOpen } from '../../../console/ui/layout/is-dialog-open.ts';
import { pastedIn } from '../../../console/ui/input/pasted.ts';
import type { DivertToImport } from './use-assessment.ts';

export type TableHandler = (title: string, source: Blob) => void;

const PASTED = 'The pasted table';
const DATACENTER_FILE = /\.(failover-lab|json)$/i;

export const useIncomingTable = (
  take: TableHandler,
  divert: DivertToImport,
  onSeveral: (taken: string) => void,
): void => {
  const onDrop = useEffectEvent((event: DragEvent) => {
    const [file, ...others] = event.dataTransfer?.files ?? [];
    if (file === undefined || DATACENTER_FILE.test(file.name) || isDialogOpen()) return;
    event.preventDefault();
    // The window's own drop handler would otherwise open the file as a datacenter.
    event.stopImmediatePropagation();
    if (others.length === 0) return take(file.name, file);
    void divert([file, ...others]).then((isInventory) => {
      if (isInventory) return;
      take(file.name, file);
      onSeveral(file.name);
    });
  });
  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    const [file] = isDialogOpen() ? [] : pastedIn(event, PASTED);
    if (file) take(file.name, file);
  });
  // A layout effect, because on a busy computer a paste can arrive after the view is painted but before passive effects
  // run.
  useLayoutEffect(() => {
    addEventListener('drop', onDrop, true);
    addEventListener('paste', onPaste);
    return () => {
      removeEventListener('drop', onDrop, true);
      removeEventListener('paste', onPaste);
    };
  }, []);
};

export function PasteDialog({ take, onClose }: { take: TableHandler; onClose: () => void }) {
  const [text, setText] = useState('');
  const read = () => {
    take(PASTED, new Blob([text]));
    onClose();
  };
  return (
    <Dialog
      title="Paste cells"
      description="Copy the servers from a spreadsheet, together with their headings, and paste them here."
      open
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" disabled={text.trim() === ''} onClick={read}>
            Assess these servers
          </Button>
        </>
      }
    >
      <textarea
        className="assessment-paste"
        aria-label="Cells"
        rows={10}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
    </Dialog>
  );
}
