/** Lets the user open one of the sample datacenters. */
import { use, useId, useState } from 'react';
import { useOpening } from '../../client/opening.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useNotify } from '../../ui/notices.tsx';
import { DATACENTERS, fetchSample } from './datacenters.ts';
import type { FilesLater } from './files-later.ts';
import './datacenters.css';

export function DatacentersDialog({ files: load, onClose }: { files: FilesLater; onClose: () => void }) {
  const { openFile } = use(load());
  const { start, problem, isLost, isPending, kept } = useOpening(openFile, onClose);
  const notify = useNotify();
  const name = useId();
  const present = useDatacenter((state) => state.datacenter?.name);
  const [chosen, setChosen] = useState(
    () => DATACENTERS.find((one) => one.name !== present) ?? DATACENTERS[0],
  );
  const open = async () => {
    try {
      await start(await fetchSample(chosen.file, document.baseURI));
    } catch (cause) {
      const text = cause instanceof Error ? cause.message : String(cause);
      const next = 'Check the connection to the web server for this console, then try again.';
      notify({ kind: 'error', title: 'The datacenter could not be loaded', text, next });
    }
  };
  return (
    <Dialog
      title="Sample datacenters"
      open
      wide
      onClose={onClose}
      description={kept}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" onClick={() => void open()} disabled={isPending}>
            Open {chosen.name}
            {isLost && ' anyway'}
          </Button>
        </>
      }
    >
      <fieldset className="app-datacenters">
        <legend className="ui-visually-hidden">Datacenter</legend>
        {DATACENTERS.map((one) => (
          <label key={one.file} className={one === chosen ? 'ui-selected' : undefined}>
            <input type="radio" name={name} checked={one === chosen} onChange={() => setChosen(one)} />
            <span>
              <strong>{one.name}</strong>
              {one.name === present && ' (currently open)'}
              <br />
              <span className="ui-muted">{one.description}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {problem !== null && (
        <p role="alert" className="app-problem">
          {problem}
        </p>
      )}
    </Dialog>
  );
}
