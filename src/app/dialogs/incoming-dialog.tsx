/** Describes a datacenter from a file or link, or its problems, before it replaces the open one. */
import { use, useCallback, useMemo } from 'react';
import { useOpening } from '../../console/api-hooks/opening.ts';
import { momentText } from '../../console/store/clock.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import type {
  DatacenterFiles,
  FoundDatacenter,
  IncomingSource,
} from '../../console/datacenters/datacenter-files.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { isInventory, readAsInventory } from '../../plan/import/inventories.ts';
import { ReadingDialog, RefusedDialog, useRead } from '../../console/datacenters/reading.tsx';
import '../../console/datacenters/datacenters.css';

const IncomingDrill = lazyComponent(
  async () => (await import('../../learn/pages/trainer/incoming-drill.tsx')).IncomingDrill,
);
const IncomingAgenda = lazyComponent(
  async () => (await import('../../learn/pages/agenda/incoming-agenda.tsx')).IncomingAgenda,
);
const Import = lazyComponent(async () => (await import('../../plan/import/import.tsx')).Import);
const Results = lazyComponent(async () => (await import('../../learn/pages/trainer/results.tsx')).Results);

type Props = {
  files: LazyFiles;
  from: IncomingSource;
  others?: File[];
  goTo: ViewProps['goTo'];
  onLearn: () => void;
  onClose: () => void;
};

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

/** Reads a file or link. A file that is not a datacenter, drill, agenda or result may be an inventory. */
const readAny = async (files: DatacenterFiles, from: IncomingSource, chosenFiles: readonly File[]) => {
  const read = await files.read(from);
  if (read.ok || read.is || chosenFiles.length === 0) return read;
  const answer = await readAsInventory(chosenFiles).catch(() => null);
  return answer && isInventory(answer, read.problems) ? { ...read, inventory: answer } : read;
};

/**
 * Opens the dialog that suits the content. Several files are a class's results, unless the first is a datacenter or
 * they are an inventory.
 */
export function IncomingDialog({ files: load, from, others, goTo, onLearn, onClose }: Props) {
  const files = use(load());
  const chosenFiles = useMemo(
    () => (from.type === 'read' && from.bytes instanceof File ? [from.bytes, ...(others ?? [])] : []),
    [from, others],
  );
  const read = useRead(useCallback(() => readAny(files, from, chosenFiles), [files, from, chosenFiles]));
  if (read === null) return <ReadingDialog from={from} onClose={onClose} />;
  if (read.ok)
    return <Confirm files={files} found={read} showMap={() => goTo('overview')} onClose={onClose} />;
  if ('inventory' in read)
    return <Import files={load} given={chosenFiles} first={read.inventory} goTo={goTo} onClose={onClose} />;
  const is = 'is' in read ? read.is : undefined;
  if (chosenFiles.length > (is === 'result' ? 0 : 1))
    return <Results files={load} dropped={chosenFiles} onClose={onClose} />;
  if (is === 'agenda') return <IncomingAgenda from={from} onLearn={onLearn} onClose={onClose} />;
  if (is === 'drill') return <IncomingDrill exercises={files.exercises} from={from} onClose={onClose} />;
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
