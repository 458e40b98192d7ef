/** Shows a link that opens this datacenter in another browser, or the reason why there is none. */
import { use, useEffect, useState } from 'react';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import type { FilesLater } from './files-later.ts';
import './datacenters.css';

type Made = { link: string | null } | { failed: string };

export function LinkDialog({ files: load, onClose }: { files: FilesLater; onClose: () => void }) {
  const files = use(load());
  const [made, setMade] = useState<Made | null>(null);
  useEffect(() => {
    files.link().then(
      (link) => setMade({ link }),
      (error: unknown) => setMade({ failed: error instanceof Error ? error.message : String(error) }),
    );
  }, [files]);
  const link = made !== null && 'link' in made ? made.link : undefined;
  const save = async () => {
    await files.download();
    onClose();
  };
  return (
    <Dialog
      title="Copy link"
      open
      onClose={onClose}
      description={
        link === null
          ? 'This datacenter and its actions are too large for a link. Send it as a file instead.'
          : 'The link contains the datacenter and all actions. It opens a copy with the current state. Nothing is sent to a server.'
      }
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {link === null && (
            <Button look="primary" onClick={() => void save()}>
              Save to a file
            </Button>
          )}
          {link && (
            <span className="app-copy">
              <CopyButton look="primary" text={link}>
                Copy link
              </CopyButton>
            </span>
          )}
        </>
      }
    >
      {made === null && <p role="status">Creating the link…</p>}
      {made !== null && 'failed' in made && (
        <p role="alert" className="app-problem">
          {made.failed}
        </p>
      )}
    </Dialog>
  );
}
