/** The forecast for one host's power loss. It comes from a single response of the engine. */
import { usePowerLossForecast } from '../../api-hooks/forecasts.ts';
import type { QuorumForecast } from '../../../simulation/domain/forecasts/action-forecast.ts';
import type { RestartForecast } from '../../../simulation/domain/forecasts/forecast.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { powerLossText } from '../../view-models/forecasts/forecast-text.ts';
import { useHostLoss } from '../../view-models/forecasts/host-loss.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { useNameOf } from '../../store/hooks.tsx';
import type { HostRow } from '../../store/selectors/hosts/host-rows.ts';
import { ForecastSentence } from '../../ui/controls/forecast-sentence.tsx';
import { PhaseBar } from '../../ui/controls/phase-bar.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { ForecastWarnings } from '../../components/forecast-warnings.tsx';

const MAX_NAMES = 6;

export const Calculating = () => <p className="ui-muted">Calculating the forecast…</p>;

export function KillForecast({ host, hasBar }: { host: HostRow; hasBar: boolean }) {
  const nameOf = useNameOf();
  const loss = useHostLoss(host.id);
  const { forecast, isBeingReplaced } = usePowerLossForecast(host.id);
  if (forecast === undefined) return <Calculating />;
  if (forecast === null) return <p className="ui-muted">The forecast could not be loaded.</p>;
  const { quorum, restarts = [] } = forecast;
  return (
    <>
      <p aria-busy={isBeingReplaced}>
        {quorum && <QuorumShape {...quorum} />}
        {powerLossText({ ...forecast, warnings: [] }, host, nameOf)}
      </p>
      <ForecastWarnings of={forecast} isScrolled={!hasBar} />
      {restarts.length > 0 && (
        <p className="ui-muted">
          In the memory of {host.name}:{' '}
          {listed(
            restarts.map(({ vm }) => nameOf(vm)),
            MAX_NAMES,
          )}
        </p>
      )}
      <Slowest
        host={host.name}
        restarts={restarts}
        hasBar={hasBar}
        loss={loss}
        isBeingReplaced={isBeingReplaced}
      />
    </>
  );
}

function QuorumShape({ outcome, arbitrates }: QuorumForecast) {
  if (outcome === 'lost') return <StatusShape status="error" title="The cluster stops" />;
  if (arbitrates)
    return (
      <StatusShape status="warning" title="The cluster stays up only if it gets the vote of the witness" />
    );
  return outcome === 'kept' ? null : <StatusShape status="warning" title="Warning" />;
}

type SlowestProps = {
  host: string;
  restarts: readonly RestartForecast[];
  hasBar: boolean;
  isBeingReplaced: boolean;
  loss: ReturnType<typeof useHostLoss>;
};

/**
 * Shows when the host's last virtual machine to restart will be back; it may already be unavailable. Machines on other
 * hosts can take longer.
 */
function Slowest({ host, restarts, hasBar, loss, isBeingReplaced }: SlowestProps) {
  const nameOf = useNameOf();
  const back = restarts.filter(({ downtime }) => downtime !== null);
  if (back.length === 0) return null;
  const { vm, downtime, phases } = back.reduce((a, b) => (b.downtime!.ms > a.downtime!.ms ? b : a));
  const isLongest = back.length > 1;
  const isKnown = restarts.every(({ outcome }) => outcome === 'restarts' || outcome === 'staysDown');
  const which = isKnown ? ' that restart' : ' whose return can be predicted';
  // Only the layout with the phase bar has space to explain a range.
  const isRough = !hasBar || !loss.hasRange(downtime!);
  return (
    <>
      <ForecastSentence>
        {isLongest && `Of the virtual machines on ${host}${back.length < restarts.length ? which : ''}, `}
        {nameOf(vm)} will be {isLongest ? 'the last one back, in' : 'available again in'}{' '}
        {isRough && 'about '}
        <strong aria-busy={isBeingReplaced}>
          {isRough ? formatDuration(downtime!.ms) : loss.downtimeText(downtime!)}
        </strong>
        .
      </ForecastSentence>
      {hasBar && <PhaseBar label={`Restart of ${nameOf(vm)}`} phases={phases} />}
      {hasBar && downtime!.leastMs < downtime!.mostMs && loss.hasRange(downtime!) && (
        <p className="ui-muted">Nine out of ten restarts fall within this range.</p>
      )}
    </>
  );
}
