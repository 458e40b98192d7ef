/** The phases and the cause of the current or last outage. */
import { useMemo } from 'react';
import { outagePhases } from '../../../view-models/outages/outage-phases.ts';
import { elapsedText } from '../../../view-models/outages/recovery.ts';
import { causeOf, chainAmong } from '../../../../simulation/domain/outages/causes.ts';
import type { Outage, Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useClockText } from '../../../store/clock.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { nameOfIn } from '../../../store/name-of.ts';
import { useDerived } from '../../../store/selectors/rows.ts';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PhaseBar } from '../../../ui/controls/phase-bar.tsx';

type LastOutageProps = { vm: Vm; onWhy: () => void };

export function LastOutage({ vm, onWhy }: LastOutageProps) {
  const outage = vm.outage ?? vm.pastOutages.at(0);
  if (outage) return <Course vm={vm} outage={outage} onWhy={onWhy} />;
  return (
    <div className="vm-answer">
      <h3>Last outage</h3>
      <p className="ui-muted">{vm.name} has had no outage.</p>
    </div>
  );
}

const courseOf = (vm: Vm, outage: Outage, state: DatacenterState) => {
  const end = outage.to ?? state.at;
  const cause = outage.planned
    ? 'Planned downtime'
    : causeOf(chainAmong(state.events, outage.because), nameOfIn(state.tables))?.sentence;
  return {
    ms: end - outage.from,
    phases: outagePhases(vm, outage, state, end),
    cause: cause ?? 'Unplanned downtime',
  };
};

function Course({ vm, outage, onWhy }: LastOutageProps & { outage: Outage }) {
  const clock = useClockText();
  const { ms, phases, cause } = useDerived(
    useMemo(() => stableValue((state) => courseOf(vm, outage, state)), [vm, outage]),
  );
  const isOver = outage.to !== null;
  const title = isOver ? 'Last outage' : 'Current outage';
  return (
    <div className="vm-answer">
      <h3>
        {title} <span className="ui-quiet">{isOver ? formatDuration(ms) : elapsedText(ms)}</span>
      </h3>
      {phases.length > 0 && <PhaseBar label={title} phases={phases} elapsedMs={ms} />}
      <p className="ui-muted">
        {clock(outage.from)}: {cause}. <LinkButton onClick={onWhy}>Why?</LinkButton>
      </p>
    </div>
  );
}
