/** Joins a tabletop exercise with its storage, its worker and the open datacenter, and lets it lead the stage. */
import { useMemo, useState } from 'react';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { Lead } from '../views/lead.ts';
import { storyInAddress } from '../views/use-address.ts';
import { useKeep } from './keep.ts';
import { useSession, type TabletopSource } from './use-session.ts';
import { useSteps } from './use-steps.ts';
import { useLead } from './views/use-lead.tsx';

const ADDRESS = 'tabletop';

/** `?story=tabletop` opens the sample, and `?story=tabletop-7` a stored exercise. */
const sourceInAddress = (): TabletopSource | null => {
  const [isOurs, id] = /^tabletop(?:-(\d+))?$/.exec(storyInAddress() ?? '') ?? [];
  return isOurs ? (id ? Number(id) : 'sample') : null;
};

export const useTabletop = (
  asked: TabletopSource | undefined,
  files: LazyFiles,
  onClose: () => void,
): { lead: Lead | undefined; startSample: () => void } => {
  const [source, setSource] = useState(() => asked ?? sourceInAddress());
  const [isOpening, setOpening] = useState(typeof source !== 'number');
  const { session, problem, entry, change, earlier, remove } = useSession(source);
  const key = session?.key;
  const file = session?.file;
  const { strike, answers, durations } = session?.tabletop ?? {};
  const job = useMemo(
    () => (key ? { key, file: file!, strike: strike!, answers: answers!, durations: durations! } : null),
    [key, file, strike, answers, durations],
  );
  const steps = useSteps(job, isOpening);
  const keeping = useKeep(files, steps.shown?.step.question === null);
  const lead = useLead({
    address:
      typeof entry === 'number'
        ? `${ADDRESS}-${entry}`
        : sourceInAddress() === null
          ? null
          : storyInAddress(),
    problem: problem ?? steps.problem,
    tabletop: session?.tabletop ?? null,
    shown: steps.shown,
    isWaiting: steps.isWaiting,
    isStored: entry !== 'failed',
    change,
    ...keeping,
    opening: isOpening && {
      earlier,
      onRemove: remove,
      onContinue: (id) => {
        setSource(id);
        setOpening(false);
      },
      onStart: () => {
        change(() => ({}));
        setOpening(false);
      },
    },
    onClose,
  });
  return { lead: source === null ? undefined : lead, startSample: () => setSource('sample') };
};
