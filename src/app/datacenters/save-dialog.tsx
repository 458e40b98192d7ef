/** Asks whether a file is saved with the real names, or with neutral ones for someone else. */
import { use, useState } from 'react';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { download } from '../../ui/download.ts';
import type { FilesLater } from './files-later.ts';
import { ReplacedNames, useReplacedNames } from './replaced-names.tsx';

export function SaveDialog({ files: load, onClose }: { files: FilesLater; onClose: () => void }) {
  const files = use(load());
  const replaced = useReplacedNames(files, true);
  const [failed, setFailed] = useState<string | null>(null);
  const { copy } = replaced;
  const saveReal = () => files.download().then(onClose, (error: Error) => setFailed(error.message));
  const saveNeutral = () => {
    if (copy === null) return;
    download(copy.title, copy.file);
    onClose();
  };
  return (
    <Dialog
      title="Save"
      open
      wide
      onClose={onClose}
      description="Keep the real names in a file for yourself. For a file that you send, save a copy with neutral names. The open datacenter does not change."
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button onClick={() => void saveReal()}>Save with real names</Button>
          <Button look="primary" disabled={copy === null} onClick={saveNeutral}>
            Save with neutral names
          </Button>
        </>
      }
    >
      <ReplacedNames {...replaced} />
      {failed !== null && (
        <p role="alert" className="app-problem">
          {failed}
        </p>
      )}
    </Dialog>
  );
}
