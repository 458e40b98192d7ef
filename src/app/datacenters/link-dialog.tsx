/** Shows a link that opens this datacenter in another browser, or the reason why there is none. */
import { use, useEffect, useState } from 'react';
import type { NoLink } from '../../domain/outages/report.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { download } from '../../ui/download.ts';
import type { FilesLater } from './files-later.ts';
import { ReplacedNames, useReplacedNames } from './replaced-names.tsx';
import './datacenters.css';

type Made = { link: string | NoLink } | { failed: string };

const NO_LINK: Record<NoLink['because'], string> = {
  'too-large': 'This datacenter and its actions are too large for a link. Send it as a file instead.',
  'not-repeatable':
    'A link contains only the actions, and these may no longer lead to the current state: a part of the history is missing or comes from another version. Send the datacenter as a file instead.',
};
const CONTENT =
  'The link contains the datacenter and all actions. It opens a copy with the current state. Nothing is sent to a server.';

const failure = (error: unknown): Made => ({
  failed: error instanceof Error ? error.message : String(error),
});

export function LinkDialog({ files: load, onClose }: { files: FilesLater; onClose: () => void }) {
  const files = use(load());
  const [made, setMade] = useState<Made | null>(null);
  const hasBranches = useDatacenter(({ branches }) => branches.length > 1);
  const [isNeutral, setNeutral] = useState(false);
  const replaced = useReplacedNames(files, isNeutral);
  useEffect(() => {
    Promise.all([files.link(), files.isImported()]).then(
      ([link, isImported]) => {
        setMade({ link });
        if (isImported) setNeutral(true);
      },
      (error: unknown) => setMade(failure(error)),
    );
  }, [files]);
  const real = made !== null && 'link' in made ? made.link : undefined;
  const link = isNeutral ? replaced.copy?.link : real;
  const save = async () => {
    try {
      if (isNeutral) download(replaced.copy!.title, replaced.copy!.file);
      else await files.download();
      onClose();
    } catch (error) {
      setMade(failure(error));
    }
  };
  return (
    <Dialog
      title="Copy link"
      open
      onClose={onClose}
      description={typeof link === 'object' ? NO_LINK[link.because] : CONTENT}
      buttons={
        <>
          <Button onClick={onClose}>Close</Button>
          {typeof link === 'object' && (
            <Button look="primary" onClick={() => void save()}>
              Save to a file
            </Button>
          )}
          {typeof link === 'string' && (
            <span className="app-copy">
              <CopyButton look="primary" text={link}>
                Copy link
              </CopyButton>
            </span>
          )}
        </>
      }
    >
      <label className="app-neutral">
        <input type="checkbox" checked={isNeutral} onChange={({ target }) => setNeutral(target.checked)} />
        Replace all names with neutral ones
      </label>
      {isNeutral ? <ReplacedNames {...replaced} /> : made === null && <p role="status">Creating the link…</p>}
      {typeof link === 'string' && hasBranches && (
        <p>Only the current branch is in the link. To send all branches, choose File, Save.</p>
      )}
      {made !== null && 'failed' in made && (
        <p role="alert" className="app-problem">
          {made.failed}
        </p>
      )}
    </Dialog>
  );
}
