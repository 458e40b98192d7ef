/** Plan, Cost: what this datacenter costs over three years beside other designs, and whether a cluster pays. */
import { useEffect, useState, type ReactNode } from 'react';
import { useCostPlan, useMoney } from '../../client/money.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import type { Action } from '../../ui/action.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ToolButton } from '../../ui/tool-button.tsx';
import { ViewLayout } from '../../ui/view-layout.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { CostSheet } from './cost-sheet.tsx';
import { FiguresDialog } from './figures-dialog.tsx';
import { FirstInputs } from './first-inputs.tsx';

/** Changes with every action, also one from another window, and whenever an object is added or removed. */
const freshness = ({ facts, names }: DatacenterState): string =>
  `${facts.findLast(({ kind }) => kind === 'ordered')?.id} ${names}`;

type CostProps = Pick<ViewProps, 'goTo'> & { years?: ReactNode };

/** The figures, and the page that shows them or says why there are none. */
const useCostPage = ({ goTo, years }: CostProps) => {
  const fresh = useDatacenter(freshness);
  const [figures, costs] = [useMoney(fresh), useCostPlan(fresh)];
  const [money, plan] = [figures.data, costs.data?.plan];
  const error = figures.error ?? costs.error;
  const readOnly = useReadOnly();
  const retry = () => void Promise.all([figures.refetch(), costs.refetch()]);
  const main = error ? (
    <EmptyState
      icon="warning"
      title="The cost could not be calculated"
      action={{ label: 'Try again', run: retry }}
    >
      {error.detail} {error.next}
    </EmptyState>
  ) : plan === null ? (
    <EmptyState
      icon="vm"
      title="No virtual machines to compare"
      action={{ label: 'Show the virtual machines', run: () => goTo('virtual-machines') }}
    >
      Create a virtual machine to see what its design costs beside others.
    </EmptyState>
  ) : money && plan ? (
    <CostSheet
      plan={plan}
      money={money}
      inputs={<FirstInputs money={money} plan={plan} readOnly={readOnly} />}
    >
      {years}
    </CostSheet>
  ) : (
    <EmptyState icon="chart" title="Calculating the cost…" />
  );
  return { main, money, amounts: costs.data?.amounts, isReady: Boolean(money && plan && !error) };
};

export function CostView({ onReport, ...props }: CostProps & { onReport: () => void }) {
  const { main, money, amounts, isReady } = useCostPage(props);
  const readOnly = useReadOnly();
  const [isEditing, setEditing] = useState(false);
  const actions: Action[] = [
    {
      id: 'figures',
      label: 'Change all figures…',
      icon: 'settings',
      disabled: readOnly ?? (isReady ? undefined : 'There is no comparison yet.'),
      run: () => setEditing(true),
    },
    { id: 'report', label: 'Report…', icon: 'print', run: onReport },
  ];
  return (
    <>
      <ViewLayout
        title="Cost"
        tools={actions.map((action) => (
          <ToolButton key={action.id} action={action} />
        ))}
        main={main}
        sections={[{ title: 'Cost', actions }]}
        foldActions
      />
      {isEditing && money && amounts && (
        <FiguresDialog money={money} amounts={amounts} onClose={() => setEditing(false)} />
      )}
    </>
  );
}

/** The section of the Report. */
export function CostSection({ onReady, ...props }: CostProps & { onReady: (isReady: boolean) => void }) {
  const { main, isReady } = useCostPage(props);
  useEffect(() => onReady(isReady), [onReady, isReady]);
  return main;
}
