/** A phase bar of the current migration or outage, or else the last one, or else a forecast of the host's failure. */
import { useMemo } from 'react';
import { useRestarts } from '../../../api-hooks/forecasts.ts';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { HostId, VmId } from '../../../../simulation/domain/ids.ts';
import { vmHost } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { vmCourse } from '../../../view-models/dashboard/course.ts';
import { stayText } from '../../../view-models/dashboard/host-card.ts';
import { barredClauses } from '../../../view-models/forecasts/forecast-text.ts';
import { addingUp } from '../../../view-models/outages/outage-phases.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { useDerived } from '../../../store/selectors/rows.ts';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { withheldForecast } from '../../../store/window/withheld-forecast.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PhaseBar } from '../../../ui/controls/phase-bar.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { PictureCaption } from '../../../components/dashboard/summary.tsx';

type WideBarProps = { vm: Vm; onWhy?: () => void };

export function WideBar({ vm, onWhy }: WideBarProps) {
  const course = useDerived(useMemo(() => stableValue((state) => vmCourse(vm, state)), [vm]));
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { data } = useAnswer('outages', {
    query: { vm: vm.id, since: course?.outageFrom },
    enabled: course?.outageFrom !== undefined && !isRedacted,
  });
  const withheld = useDatacenter(withheldForecast);
  const clock = useClockText();
  const host = vmHost(vm.phase);
  if (!course) return host && !withheld && <Forecast vm={vm.id} host={host} />;
  const { title, way, phases, elapsedMs, figure, outageFrom } = course;
  const cause = data?.items.find(({ from }) => from === outageFrom)?.cause;
  return (
    <div className="summary-part vm-wide">
      <PictureCaption title={title} note={[clock(course.startedAt), way, cause].filter(Boolean).join(' · ')}>
        <b>{figure}</b> {cause && onWhy && <LinkButton onClick={onWhy}>Why?</LinkButton>}
      </PictureCaption>
      <PhaseBar label={title} phases={phases} elapsedMs={elapsedMs} isLarge />
    </div>
  );
}

function Forecast({ vm, host }: { vm: VmId; host: HostId }) {
  const nameOf = useNameOf();
  const title = `If ${nameOf(host)} fails`;
  const { forecast, isBeingReplaced } = useRestarts(host);
  const restart = forecast?.find((one) => one.vm === vm);
  const missing = forecast === null ? 'The forecast could not be loaded.' : 'Calculating…';
  return (
    <div className="summary-part vm-wide">
      <PictureCaption
        title={title}
        note={restart ? barredClauses(restart.barred ?? [], nameOf).join('; ') : missing}
      >
        {restart?.downtime && (
          <b aria-busy={isBeingReplaced}>available again in about {formatDuration(restart.downtime.ms)}</b>
        )}
      </PictureCaption>
      {restart &&
        (restart.downtime ? (
          // All phases are in the future, so the bar is gray and cannot be mistaken for an outage.
          <PhaseBar label={title} phases={addingUp(restart.phases, false)} elapsedMs={-1} isLarge />
        ) : (
          <StatusBadge status="warning" text={`${restart.why ? 'Stays down · ' : ''}${stayText(restart)}`} />
        ))}
    </div>
  );
}
