/** Describes a datacenter from a file or link, or its problems, before it replaces the open one. */
import { use, useCallback } from 'react';
import { useOpening } from '../../client/opening.ts';
import { momentText } from '../../store/clock.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { later } from '../../ui/later.tsx';
import { formatQuantity } from '../../format/format.ts';
import type { DatacenterFiles, Found, Incoming } from './datacenter-files.ts';
import type { FilesLater } from './files-later.ts';
import { Reading, Refused, useRead } from './reading.tsx';
import './datacenters.css';

const IncomingDrill = later(async () => (await import('../learn/trainer/incoming-drill.tsx')).IncomingDrill);
const Results = later(async () => (await import('../learn/trainer/results.tsx')).Results);

type Props = { files: FilesLater; from: Incoming; others?: File[]; showMap: () => void; onClose: () => void };

const describe = ({ scenario, past, replayFrom }: Found): string => {
  const size = `${formatQuantity(scenario.hosts.length, 'host')}, ${formatQuantity(scenario.vms.length, 'virtual machine')}`;
  if (past === null) return `${size}. The simulation starts from the beginning.`;
  const when = momentText(scenario.startsAt, past.at, 0);
  if (replayFrom !== undefined)
    return `${size}. The incident is replayed from ${momentText(scenario.startsAt, replayFrom, 0)} to ${when} in simulated time.`;
  return `${size}. Saved at ${when} in simulated time, after ${formatQuantity(past.actions.length, 'action')}. The simulation is paused when you open the datacenter.`;
};

/** Several files at once are the results of a class, unless the first one is a datacenter. */
export function IncomingDialog({ files: load, from, others = [], showMap, onClose }: Props) {
  const files = use(load());
  const read = useRead(useCallback(() => files.read(from), [files, from]));
  if (read === null) return <Reading from={from} onClose={onClose} />;
  if (read.ok) return <Confirm files={files} found={read} showMap={showMap} onClose={onClose} />;
  const is = 'is' in read ? read.is : undefined;
  if (from.type === 'read' && from.bytes instanceof File && (is === 'result' || others.length > 0))
    return <Results dropped={[from.bytes, ...others]} onClose={onClose} />;
  if (is === 'drill') return <IncomingDrill exercises={files.exercises} from={from} onClose={onClose} />;
  return <Refused from={from} problems={read.problems} onClose={onClose} />;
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
