/** Describes a datacenter from a file or link, or its problems, before it replaces the open one. */
import { use, useEffect, useState } from 'react';
import { useOpening } from '../../client/opening.ts';
import { momentText } from '../../store/clock.ts';
import type { ReadFile } from '../../runs/files/saved-file.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { formatQuantity } from '../../format/format.ts';
import type { DatacenterFiles, Found, Incoming } from './datacenter-files.ts';
import type { FilesLater } from './files-later.ts';
import './datacenters.css';

/** How many problems are listed; a longer list would not be read. */
const MOST_PROBLEMS = 8;

type Problems = Extract<ReadFile, { ok: false }>['problems'];
type Props = { files: FilesLater; from: Incoming; showMap: () => void; onClose: () => void };

const describe = ({ scenario, past, replayFrom }: Found): string => {
  const size = `${formatQuantity(scenario.hosts.length, 'host')}, ${formatQuantity(scenario.vms.length, 'virtual machine')}`;
  if (past === null) return `${size}. The simulation starts from the beginning.`;
  const when = momentText(scenario.startsAt, past.at, 0);
  if (replayFrom !== undefined)
    return `${size}. The incident is replayed from ${momentText(scenario.startsAt, replayFrom, 0)} to ${when} in simulated time.`;
  return `${size}. Saved at ${when} in simulated time, after ${formatQuantity(past.actions.length, 'action')}. The simulation is paused when you open the datacenter.`;
};

const notRead = (error: unknown): ReadFile => ({
  ok: false,
  problems: [
    {
      field: '',
      reason: `Reading failed: ${error instanceof Error ? error.message : String(error)}`,
      next: 'Check that the web server for this console is running, then try again.',
    },
  ],
});

const useRead = (files: DatacenterFiles, from: Incoming): ReadFile | null => {
  const [read, setRead] = useState<ReadFile | null>(null);
  useEffect(() => {
    let isWanted = true;
    void files
      .read(from)
      .catch(notRead)
      .then((found) => isWanted && setRead(found));
    return () => {
      isWanted = false;
    };
  }, [files, from]);
  return read;
};

export function IncomingDialog({ files: load, from, showMap, onClose }: Props) {
  const files = use(load());
  const read = useRead(files, from);
  const source = from.type === 'link' ? 'link' : 'file';
  if (read === null)
    return (
      <Dialog
        title="Open datacenter"
        open
        onClose={onClose}
        buttons={<Button onClick={onClose}>Cancel</Button>}
      >
        <p role="status">Reading the {source}…</p>
      </Dialog>
    );
  return read.ok ? (
    <Confirm files={files} found={read} showMap={showMap} onClose={onClose} />
  ) : (
    <Refused source={source} problems={read.problems} onClose={onClose} />
  );
}

type ConfirmProps = { files: DatacenterFiles; found: Found } & Pick<Props, 'showMap' | 'onClose'>;

function Confirm({ files, found, showMap, onClose }: ConfirmProps) {
  const isReplay = found.replayFrom !== undefined;
  const replay: typeof files.play = (...given) => {
    showMap();
    return files.play(...given);
  };
  const { start, problem, isLost, isPending, kept } = useOpening(isReplay ? replay : files.open, onClose);
  return (
    <Dialog
      title={`Open ${found.scenario.name}`}
      open
      wide
      onClose={onClose}
      description={kept}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" onClick={() => void start(found)} disabled={isPending}>
            {isReplay ? 'Replay the incident' : `Open ${found.scenario.name}`}
            {isLost && ' anyway'}
          </Button>
        </>
      }
    >
      <p>{describe(found)}</p>
      {problem !== null && (
        <p role="alert" className="app-problem">
          {problem}
        </p>
      )}
    </Dialog>
  );
}

function Refused({ source, problems, onClose }: { source: string; problems: Problems; onClose: () => void }) {
  const shown = problems.slice(0, MOST_PROBLEMS);
  const more = problems.length - shown.length;
  return (
    <Dialog
      title={`The ${source} cannot be opened`}
      open
      wide
      onClose={onClose}
      description="The current datacenter remains open and was not changed."
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      <div role="alert" className="app-problem">
        <ul>
          {shown.map(({ field, reason, next }, i) => (
            <li key={i}>
              {field !== '' && <strong>{field}: </strong>}
              {reason} {next}
            </li>
          ))}
          {more > 0 && <li>and {formatQuantity(more, 'more problem', 'more problems')}</li>}
        </ul>
      </div>
    </Dialog>
  );
}
