/** Lists the datacenters that this browser keeps besides the open one. */
import { use, useEffect, useState } from 'react';
import { useReplacement } from '../../client/commands.ts';
import type { Kept } from '../../runs/files/shelf.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import type { FilesLater } from './files-later.ts';
import './datacenters.css';
import './kept-dialog.css';

type Props = { files: FilesLater; onSamples: () => void; onClose: () => void };

const KEPT = 'When you open another datacenter, the current one is kept here, in this browser.';

const reason = (error: unknown) => (error instanceof Error ? error.message : String(error));

/** `21 Dec 2026, 20:59`, in the time zone of the user. */
const dateText = (keptAt: string): string =>
  new Date(keptAt).toLocaleString('en-US', { dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' });

export function KeptDialog({ files: load, onSamples, onClose }: Props) {
  const files = use(load());
  const [all, setAll] = useState<Kept[] | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [naming, setNaming] = useState<number | null>(null);
  const [deleting, setDeleting] = useState<number | null>(null);
  const opening = useReplacement(files.openKept);
  const look = () => files.kept().then(setAll, (error: unknown) => setProblem(reason(error)));
  useEffect(() => void files.kept().then(setAll, (error: unknown) => setProblem(reason(error))), [files]);

  /** Waits for an action, shows its error if it fails, and updates the list. */
  const act = async (what: Promise<unknown>) => {
    setProblem(null);
    await what.catch((error: unknown) => setProblem(reason(error)));
    await look();
  };
  const open = async (id: number) => {
    const opened = await opening.mutateAsync(id);
    if (opened.ok) return onClose();
    setProblem('problems' in opened ? opened.problems[0].reason : opened.message);
  };

  return (
    <Dialog
      title="My datacenters"
      open
      wide
      onClose={onClose}
      description={all?.length === 0 ? undefined : KEPT}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      {problem !== null && (
        <p role="alert" className="app-problem">
          {problem}
        </p>
      )}
      {all?.length === 0 && (
        <EmptyState
          icon="folder"
          title="No other datacenters yet"
          action={{ label: 'Open a sample datacenter…', run: onSamples }}
        >
          {KEPT}
        </EmptyState>
      )}
      <ul className="app-kept">
        {all?.map((one) => (
          <li key={one.id} aria-label={one.name}>
            {naming === one.id ? (
              <Name
                name={one.name}
                onName={(name) => {
                  setNaming(null);
                  if (name !== null) void act(files.rename(one.id, name));
                }}
              />
            ) : (
              <div>
                <strong>{one.name}</strong>
                <p className="ui-muted">
                  {one.state}
                  <br />
                  Saved {dateText(one.keptAt)}
                </p>
              </div>
            )}
            <Button onClick={() => void act(open(one.id))} aria-label={`Open ${one.name}`}>
              Open
            </Button>
            <Button onClick={() => setNaming(one.id)} aria-label={`Rename ${one.name}`}>
              Rename
            </Button>
            <Button onClick={() => void act(files.duplicate(one))} aria-label={`Duplicate ${one.name}`}>
              Duplicate
            </Button>
            {deleting === one.id ? (
              <Button look="danger" onClick={() => void act(files.remove(one.id))}>
                Delete permanently
              </Button>
            ) : (
              <Button onClick={() => setDeleting(one.id)} aria-label={`Delete ${one.name}`}>
                Delete
              </Button>
            )}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

/** Calls `onName` with the new name, or with null if the user canceled. */
function Name({ name, onName }: { name: string; onName: (name: string | null) => void }) {
  const [text, setText] = useState(name);
  const done = () => onName(text.trim() === '' ? null : text.trim());
  return (
    <input
      aria-label={`New name for ${name}`}
      value={text}
      maxLength={100}
      autoFocus
      onChange={(event) => setText(event.target.value)}
      onBlur={done}
      onKeyDown={(event) => {
        if (event.key === 'Enter') done();
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        onName(null);
      }}
    />
  );
}
