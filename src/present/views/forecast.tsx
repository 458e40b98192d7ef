/** Shows the presenter what would happen if the selected host failed. A story's forecast uses the story's datacenter. */
import { useEffect, useState } from 'react';
import { usePowerLossForecast } from '../../console/api-hooks/forecasts.ts';
import { SETTLE_MS } from '../../console/api-hooks/auto-refresh.ts';
import type { ActionForecast } from '../../simulation/domain/forecasts/action-forecast.ts';
import { HIDDEN } from '../../simulation/domain/terms/hidden.ts';
import { powerLossText } from '../../console/view-models/forecasts/forecast-text.ts';
import { useDatacenter, useNameOf } from '../../console/store/hooks.tsx';
import type { HostRow } from '../../console/store/selectors/hosts/host-rows.ts';
import { useHostRows } from '../../console/store/selectors/rows.ts';
import type { TalkPosition } from './talk.ts';
import type { PresentationState } from './use-presentation.ts';

/**
 * The length of a slice of forecast work. A story runs on the main thread, so most of each frame must stay free for the
 * stage.
 */
const SLICE_MS = 6;

export function Forecast({
  show: { selected, position },
}: {
  show: Pick<PresentationState, 'selected' | 'position'>;
}) {
  const host = useHostRows().find(({ id }) => id === selected);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  return (
    <p className="stage-forecast">
      {!host ? (
        'Select a host to see what happens if it fails.'
      ) : isRedacted ? (
        HIDDEN.forecast
      ) : host.power === 'off' ? (
        `${host.name} has no power.`
      ) : position ? (
        <OfStory host={host} position={position} />
      ) : (
        <OfConsole host={host} />
      )}
    </p>
  );
}

function OfConsole({ host }: { host: HostRow }) {
  const { forecast } = usePowerLossForecast(host.id);
  return <Sentence host={host} forecast={forecast} />;
}

function OfStory({
  host,
  position: { seekableRun, at, isPlaying },
}: {
  host: HostRow;
  position: TalkPosition;
}) {
  const { id } = host;
  const question = [id, useDatacenter(({ revision }) => revision), isPlaying || at].join();
  const [known, setKnown] = useState<{ seekableRun: unknown; question: string; forecast: ActionForecast }>();
  useEffect(() => {
    const work = seekableRun.powerLoss(id);
    const runSlice = () => {
      const until = performance.now() + SLICE_MS;
      let step = work.next();
      while (!step.done && performance.now() < until) step = work.next();
      if (step.done) setKnown({ seekableRun, question, forecast: step.value });
      else timer = setTimeout(runSlice, SLICE_MS);
    };
    let timer = setTimeout(runSlice, SETTLE_MS);
    return () => {
      clearTimeout(timer);
      work.return(undefined as never);
    };
  }, [seekableRun, id, question]);
  const isCurrent = known?.seekableRun === seekableRun && known.question === question;
  return <Sentence host={host} forecast={isCurrent ? known.forecast : undefined} />;
}

function Sentence({ host, forecast }: { host: HostRow; forecast: ActionForecast | null | undefined }) {
  const nameOf = useNameOf();
  if (forecast === undefined) return `Calculating what happens if ${host.name} fails…`;
  if (forecast === null) return 'The forecast could not be loaded.';
  return `If ${host.name} fails: ${powerLossText(forecast, host, nameOf)}`;
}
