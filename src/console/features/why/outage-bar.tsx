import type { OutageStory } from '../../view-models/advice/advice.ts';
import { outagePhases } from '../../view-models/outages/outage-phases.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { PhaseBar } from '../../ui/controls/phase-bar.tsx';
import { isDisasterEvent } from '../../../simulation/domain/film/disaster-steps.ts';

/** The phase bar of an outage. If the store has dropped its events, it uses those that come with the explanation. */
export function OutageBar({ vm, outage, causes, recovery }: OutageStory & { vm: Vm }) {
  const state = useDatacenter((all) => all);
  const isMirrored =
    (state.events[0]?.id ?? Infinity) <=
    ((causes.find(isDisasterEvent) ?? causes.at(-2))?.id ?? outage.because);
  const events = isMirrored
    ? state.events
    : [...causes, ...outage.circumstances, ...recovery].toSorted((a, b) => a.id - b.id);
  const phases = outagePhases(vm, outage, { ...state, events });
  const elapsedMs = outage.to === null ? state.at - outage.from : undefined;
  return <PhaseBar label={`Downtime of ${vm.name}`} phases={phases} elapsedMs={elapsedMs} />;
}
