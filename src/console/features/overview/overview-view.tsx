/**
 * The Overview, which a user sees first: a headline, four figures and the picture. A side pane lists problems and
 * remedies.
 */
import { useState, type ReactNode } from 'react';
import type { CompareRequest } from '../../../simulation/domain/replay/comparison.ts';
import { outsideDrills } from '../../../simulation/domain/terms/hidden.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import type { ActionListProps } from '../../ui/menus/action-list.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { useIsColumn } from '../../ui/layout/column.ts';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { Panes } from '../../ui/layout/panes.tsx';
import { DialogPart, Part } from '../../ui/loading/part.tsx';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { DialogStep } from './build/step-dialogs.tsx';
import { Figures } from './figures.tsx';
import { Foot } from './foot.tsx';
import { News } from './news.tsx';
import { firstHostToFail, OverviewBand } from './overview-band.tsx';
import type { ActionName } from '../../../simulation/domain/actions.ts';
import { ShowPlanProvider } from './show-plan.tsx';
import './overview.css';

const StepDialogs = lazyComponent(async () => (await import('./build/step-dialogs.tsx')).StepDialogs);
const DetailsPane = lazyComponent(async () => (await import('./details.tsx')).DetailsPane);
const DetailsSheet = lazyComponent(async () => (await import('./details.tsx')).DetailsSheet);

/** The object that is selected in the picture. */
export type OverviewSelection = ActionListProps & { details: ReactNode };

export type OverviewCallbacks = {
  /** Opens the list of all faults. */
  onInject: (on: null) => void;
  onFaults: () => void;
  onCommand: (name: ActionName, on: string | null) => void;
  onImport: () => void;
  onCompare: (request: CompareRequest) => void;
  /** Resumes a node, and offers to bring its virtual machines back. */
  onResume: (host: HostId) => void;
};

type OverviewProps = Pick<ViewProps, 'selected' | 'tab' | 'onTab' | 'goTo'> &
  OverviewCallbacks & {
    picture: ReactNode;
    selection: OverviewSelection | null;
    /** Shows in the picture where a virtual machine can go. */
    onMove: () => void;
    migration: ReactNode;
    charts: ReactNode;
  };

export function OverviewView(props: OverviewProps) {
  const { goTo, tab, selected, picture, selection, onInject, onMove, onImport } = props;
  const isColumn = useIsColumn();
  const readOnly = useReadOnly();
  const hasVms = useDatacenter(({ tables }) => tables.vms.size > 0);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const isFirst = useDerived(firstHostToFail) !== undefined;
  const own: Action[] = [
    ...outsideDrills<Action>(
      { isRedacted },
      {
        id: 'inject',
        label: 'Break something…',
        icon: 'bolt',
        danger: true,
        shortcut: 'Ctrl+I',
        disabled: readOnly,
        run: () => onInject(null),
      },
    ),
    {
      id: 'move',
      label: 'Move a machine…',
      icon: 'migrate',
      disabled: readOnly ?? (hasVms ? undefined : 'There are no virtual machines.'),
      run: onMove,
    },
  ];
  if (isFirst)
    own.push({
      id: 'import',
      label: 'Import your cluster…',
      icon: 'folder',
      disabled: readOnly,
      run: () => onImport(),
    });
  const [step, setStep] = useState<DialogStep | null>(null);
  const onBuild = (next: DialogStep | 'cluster') =>
    next === 'cluster' ? props.onCommand('createCluster', null) : setStep(next);
  const closeStep = () => setStep(null);
  const closeDetails = () => goTo('overview', selected);
  const details = tab !== null && !isColumn && (
    <section className="ui-view-details overview-details" aria-label="Details">
      <Part name="The details pane">
        <DetailsPane {...props} onClose={closeDetails} />
      </Part>
    </section>
  );
  return (
    <ShowPlanProvider>
      {step && (
        <DialogPart title="Building a cluster" onClose={closeStep}>
          <StepDialogs step={step} onClose={closeStep} />
        </DialogPart>
      )}
      <ViewLayout
        title="Overview"
        band={<OverviewBand />}
        sections={[
          { title: 'Datacenter', actions: own, isBare: !selection },
          ...(selection ? [selection] : []),
        ]}
        news={
          <Part name="The list of problems" look="line">
            <News {...props} onBuild={onBuild} />
          </Part>
        }
        foot={!isRedacted && <Foot {...props} onBuild={onBuild} />}
        main={
          <div className="overview">
            <Figures goTo={goTo} />
            <div className="overview-picture" data-picture-room>
              <Panes
                id="overview-details"
                side="bottom"
                size="clamp(146px, 40%, 320px)"
                pane={details || null}
              >
                <Part name="The picture">{picture}</Part>
              </Panes>
            </div>
            {tab !== null && isColumn && (
              <DialogPart title="Details" onClose={closeDetails}>
                <DetailsSheet {...props} onClose={closeDetails} />
              </DialogPart>
            )}
          </div>
        }
      />
    </ShowPlanProvider>
  );
}
