/** Plan, Cost: what this datacenter costs over three years beside other designs, and whether a cluster pays. */
import { useState, type ReactNode } from 'react';
import { useCostPlan, useMoney } from '../../client/money.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import type { Action } from '../../ui/action.ts';
import { usePrint } from '../../ui/door/use-let-out.ts';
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

type CostViewProps = Pick<ViewProps, 'goTo'> & { years?: ReactNode };

export function CostView({ goTo, years }: CostViewProps) {
  const fresh = useDatacenter(freshness);
  const [figures, costs] = [useMoney(fresh), useCostPlan(fresh)];
  const [money, plan] = [figures.data, costs.data?.plan];
  const error = figures.error ?? costs.error;
  const readOnly = useReadOnly();
  const printPage = usePrint();
  const [isEditing, setEditing] = useState(false);
  const missing = money && plan ? undefined : 'There is no comparison yet.';
  const edit: Action = {
    id: 'figures',
    label: 'Change all figures…',
    icon: 'settings',
    disabled: readOnly ?? missing,
    run: () => setEditing(true),
  };
  const print: Action = {
    id: 'print',
    label: 'Print…',
    icon: 'print',
    disabled: missing,
    run: printPage,
  };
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
  return (
    <>
      <ViewLayout
        title="Cost"
        tools={[edit, print].map((action) => (
          <ToolButton key={action.id} action={action} />
        ))}
        main={main}
        sections={[{ title: 'Cost', actions: [edit, print] }]}
        foldActions
      />
      {isEditing && money && costs.data && (
        <FiguresDialog money={money} amounts={costs.data.amounts} onClose={() => setEditing(false)} />
      )}
    </>
  );
}
