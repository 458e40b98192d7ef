/** Connects the On call dialog to the code that starts or shares a night. */
import { use, useEffect, useState } from 'react';
import type { NightChoice } from '../views/on-call/next-night.ts';
import { OnCallDialog } from '../views/on-call/on-call-dialog.tsx';
import type { DrawnNight } from '../drill/on-call/night.ts';
import { FormProblem } from '../../console/ui/controls/form-row.tsx';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { Exercises } from '../../console/datacenters/exercises.ts';
import { beginNight, drawNight, NIGHT_DATACENTERS } from './nights.ts';
import { SendDrill } from './trainer/send.tsx';

/** This component is unmounted whenever the choice changes. */
function SendNight({ exercises, datacenter, night }: NightChoice & { exercises: Exercises }) {
  const [drawn, setDrawn] = useState<DrawnNight | null>(null);
  useEffect(
    () => void drawNight(exercises, { datacenter, night }).then(setDrawn),
    [exercises, datacenter, night],
  );
  if (drawn === null) return <p role="status">Preparing the night…</p>;
  return drawn.ok ? (
    <SendDrill file={drawn.file} />
  ) : (
    <FormProblem>{`${drawn.reason} ${drawn.next}`}</FormProblem>
  );
}

export function OnCall({ files, onClose }: { files: LazyFiles; onClose: () => void }) {
  const { exercises } = use(files());
  return (
    <OnCallDialog
      datacenters={NIGHT_DATACENTERS}
      begin={(choice, keep) => beginNight(exercises, choice, keep)}
      share={(choice) => <SendNight exercises={exercises} {...choice} />}
      onClose={onClose}
    />
  );
}
