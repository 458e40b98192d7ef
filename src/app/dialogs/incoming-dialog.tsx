/** Describes a datacenter from a file or link, or its problems, before it replaces the open one. */
import { use, useCallback, useMemo } from 'react';
import { useOpening } from '../../console/api-hooks/opening.ts';
import { momentText } from '../../console/store/clock.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { formatQuantity } from '../../lib/format/format.ts';
import type {
  DatacenterFiles,
  FoundDatacenter,
  IncomingSource,
} from '../../console/datacenters/datacenter-files.ts';
import { ReadingDialog, RefusedDialog, useRead } from '../../console/datacenters/reading.tsx';
import type { DialogTools } from '../../console/routing/slots.ts';
import { PARTS, type OpenedDialog } from '../parts.tsx';
import '../../console/datacenters/datacenters.css';

type Props = DialogTools<OpenedDialog> & { from: IncomingSource; others?: File[] };

/** Gives the initial numbers of hosts and machines, because later ones are known only after the actions are replayed. */
const describe = ({ scenario, past, replayFrom }: FoundDatacenter): string => {
  const hosts = formatQuantity(scenario.hosts.length, 'host');
  const vms = formatQuantity(scenario.vms.length, 'virtual machine');
  if (past === null) return `${hosts}, ${vms}. The simulation starts from the beginning.`;
  const when = momentText(scenario.startsAt, past.at, 0);
  const began = `The datacenter began with ${hosts} and ${vms}.`;
  if (replayFrom !== undefined)
    return `The incident is replayed from ${momentText(scenario.startsAt, replayFrom, 0)} to ${when} in simulated time. ${began}`;
  return `Saved at ${when} in simulated time, after ${formatQuantity(past.actions.length, 'action')}. ${began} The simulation is paused when you open it.`;
};

/** Reads a file or link. If it holds no datacenter, the first part that knows its content gives the dialog. */
const readAny = async (files: DatacenterFiles, from: IncomingSource, chosenFiles: File[]) => {
  const read = await files.read(from);
  if (read.ok) return read;
  for (const { readContent } of PARTS) {
    const render = await readContent?.({ read, from, chosenFiles });
    if (render) return { ...read, render };
  }
  return read;
};

export function IncomingDialog({ from, others, ...tools }: Props) {
  const { goTo, onClose } = tools;
  const files = use(tools.files());
  const chosenFiles = useMemo(
    () => (from.type === 'read' && from.bytes instanceof File ? [from.bytes, ...(others ?? [])] : []),
    [from, others],
  );
  const read = useRead(useCallback(() => readAny(files, from, chosenFiles), [files, from, chosenFiles]));
  if (read === null) return <ReadingDialog from={from} onClose={onClose} />;
  if (read.ok)
    return <Confirm files={files} found={read} showMap={() => goTo('overview')} onClose={onClose} />;
  if ('render' in read) return read.render(tools);
  return <RefusedDialog from={from} problems={read.problems} onClose={onClose} />;
}

type ConfirmProps = {
  files: DatacenterFiles;
  found: FoundDatacenter;
  showMap: () => void;
  onClose: () => void;
};

function Confirm({ files, found, showMap, onClose }: ConfirmProps) {
  const isReplay = found.replayFrom !== undefined;
  const replay: typeof files.play = (...args) => {
    showMap();
    return files.play(...args);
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
