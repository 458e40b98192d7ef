/** The pane beside the picture: what to do, what to try next, and links to the details. */
import { useFilm } from '../../api-hooks/film.ts';
import { useServiceProblems } from '../../api-hooks/impact.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { BuildStep } from '../../view-models/advice/build-steps.ts';
import { failedAt } from '../../view-models/outages/machine-outages.ts';
import { isAwayIn } from '../../view-models/outages/down.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { ActionButton } from '../../ui/menus/action-list.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { Part } from '../../ui/loading/part.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { NextStepsProps } from './next-steps.tsx';
import type { OverviewCallbacks } from './overview-view.tsx';
import { useProblems } from './problems.ts';
import { Section } from './section.tsx';
import { UpgradeStep, useWaitingUpgrade } from './upgrade-step.tsx';
import { hasLostFiles } from '../../store/selectors/storage/shown-stores.ts';

const NextSteps = lazyComponent(async () => (await import('./next-steps.tsx')).NextSteps);
const BuildList = lazyComponent(async () => (await import('./build/build-list.tsx')).BuildList);
const DisasterNews = lazyComponent(async () => (await import('./disaster-news.tsx')).DisasterNews);
const WhatToDo = lazyComponent(async () => (await import('./what-to-do.tsx')).WhatToDo);

const LINKS = [
  { id: 'time', label: 'Where the time goes', icon: 'clock' },
  { id: 'events', label: 'Events', icon: 'jobs' },
  { id: 'charts', label: 'Charts', icon: 'chart' },
] as const;

const isLastFaultDisaster = ({ events, tables }: DatacenterState): boolean => {
  const because = [...tables.disasters.values()].at(-1)?.because;
  return because !== undefined && !events.some(({ kind, id }) => kind === 'faultInjected' && id > because);
};

/** Selects the conditions that decide which sections the pane shows. */
const situation = stableValue((state: DatacenterState) => ({
  isFirstFault: state.events.filter(({ kind }) => kind === 'faultInjected').length === 1,
  isAway: isAwayIn(state),
  isDisaster: !state.isRedacted && (hasLostFiles(state) || isLastFaultDisaster(state)),
  // In a drill, the build steps would give away the solution.
  isBuilding:
    !state.isRedacted &&
    [...state.tables.arrays.values()].some(({ bare }) => bare) &&
    state.tables.vms.size <= 1,
  hasHistory: failedAt(state) !== undefined || state.tables.jobs.size + state.tables.faults.size > 0,
}));

export const useNews = () => {
  const hasProblems = useProblems().length > 0;
  const now = useDerived(situation);
  const troubled = useServiceProblems()?.troubled ?? [];
  const isWrong = hasProblems || troubled.length > 0;
  const film = useFilm();
  const isOver = useDatacenter(
    ({ at, exercise }) => exercise === null && at >= (film?.ending?.at ?? Infinity),
  );
  const isResult = isOver && !now.isDisaster && (film!.ending!.ways !== null || now.isFirstFault);
  // A healthy datacenter without a history has nothing to do, and does not load the code for it.
  return { ...now, isResult, isWrong, mayHaveStep: isWrong || now.hasHistory || now.isAway };
};

export type NewsProps = Pick<ViewProps, 'goTo' | 'onTab'> &
  NextStepsProps &
  Pick<OverviewCallbacks, 'onFaults' | 'onResume'> & { onBuild: (step: BuildStep) => void };

export function News(props: NewsProps) {
  const { goTo, onTab, onFaults, onResume } = props;
  const { mayHaveStep, isResult, hasHistory, isBuilding, isDisaster } = useNews();
  const isUpgrading = useWaitingUpgrade() !== undefined;
  if (!mayHaveStep && !isBuilding && !isUpgrading) return null;
  return (
    <div className="overview-news">
      {isBuilding && (
        <Part name="The steps of the build" look="line" loading={null}>
          <BuildList onStep={props.onBuild} />
        </Part>
      )}
      {mayHaveStep && (
        <Part name="What to do" look="line" loading={null}>
          <WhatToDo {...{ goTo, onFaults, onResume }} isQuiet={isBuilding} />
        </Part>
      )}
      {isDisaster && (
        <Part name="What survived" look="line" loading={null}>
          <DisasterNews />
        </Part>
      )}
      {isUpgrading && (
        <Section title="Upgrade">
          <UpgradeStep />
        </Section>
      )}
      {isResult && (
        <Part name="What to try next" look="line" loading={null}>
          <NextSteps {...props} />
        </Part>
      )}
      {hasHistory && (
        <Section title="Look closer">
          {LINKS.map((link) => (
            <ActionButton key={link.id} action={{ ...link, run: () => onTab(link.id) }} />
          ))}
        </Section>
      )}
    </div>
  );
}
