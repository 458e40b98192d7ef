/** Plan, Cost: the price first, the designs side by side, and the break-even on one scale. All else is in the folds. */
import { useState, type ReactNode } from 'react';
import type { Money } from '../../domain/money/money.ts';
import { costHeadline, type Comparison } from '../../domain/money/side-by-side.ts';
import { BreakEvenChart } from '../../widgets/break-even-chart.tsx';
import { Folds, type Fold } from '../../widgets/plan-page/folds.tsx';
import { PlanHeadline, PlanPage } from '../../widgets/plan-page/plan-page.tsx';
import { useReadOnly } from '../../store/rows.ts';
import type { Action } from '../../ui/menus/action.ts';
import { Button } from '../../ui/controls/button.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { BreakEvenScale } from './break-even-scale.tsx';
import { AllCosts, Assumptions, ImportedCosts, LastChange, type Costed } from './cost-details.tsx';
import { LicenseTable } from './cost-tables.tsx';
import { DesignColumns } from './design-columns.tsx';
import { CompanyInputs, FigureInput } from './figure-inputs.tsx';
import { FiguresDialog } from './figures-dialog.tsx';
import { CostProgress, NoCost } from './no-cost.tsx';
import { useCostPlan, type CostSource } from './use-cost-plan.ts';
import './cost.css';

type SheetProps = {
  comparison: Comparison;
  costed: Costed | undefined;
  money: Money;
  years: ReactNode;
  changeAll: Action;
};

const foldsOf = ({ costed, money, years, changeAll }: SheetProps): Fold[] => {
  const fold = (title: string, draw: (costed: Costed) => ReactNode): Fold => ({
    id: title,
    title,
    content: costed ? (
      <div className="cost-details">{draw(costed)}</div>
    ) : (
      <EmptyState icon="chart" title="Playing the failures…" />
    ),
  });
  return [
    fold('Your figures', ({ plan }) => (
      <>
        <CompanyInputs plan={plan} money={money} />
        <BreakEvenChart plan={plan} />
        <p>
          <Button disabled={changeAll.disabled !== undefined} onClick={changeAll.run}>
            {changeAll.label}
          </Button>
        </p>
      </>
    )),
    fold('All costs', (all) => (
      <>
        <LastChange {...all} />
        <AllCosts {...all} />
      </>
    )),
    fold('Licenses', ({ plan }) => <LicenseTable plan={plan} />),
    fold('Assumptions', (all) => (
      <>
        <ImportedCosts />
        <Assumptions {...all} />
      </>
    )),
    { id: 'years', title: 'Years ahead', content: years },
  ];
};

function Sheet(props: SheetProps) {
  const { comparison, money } = props;
  const { sentence, detail } = costHeadline(comparison);
  return (
    <>
      <div aria-live="polite">
        <PlanHeadline sentence={sentence}>{detail}</PlanHeadline>
      </div>
      <Folds folds={foldsOf(props)}>
        <DesignColumns comparison={comparison} />
        <div className="cost-even">
          <FigureInput name="costOfWorkingHour" money={money} placeholder="Enter yours" />
          <BreakEvenScale plan={comparison.plan} />
        </div>
      </Folds>
    </>
  );
}

type CostViewProps = CostSource & Pick<ViewProps, 'goTo'> & { onReport: () => void; years?: ReactNode };

export function CostView({ onReport, years, goTo, ...source }: CostViewProps) {
  const run = useCostPlan(source);
  const { comparison, costed, money, error } = run;
  const [isEditing, setEditing] = useState(false);
  const changeAll: Action = {
    id: 'figures',
    label: 'Change all figures…',
    icon: 'settings',
    disabled: useReadOnly(),
    run: () => setEditing(true),
  };
  return (
    <>
      <PlanPage title="Cost" onReport={onReport} more={[changeAll]} status={<CostProgress run={run} />}>
        {comparison && money && !error ? (
          <Sheet {...{ comparison, costed, money, years, changeAll }} />
        ) : (
          <NoCost run={run} goTo={goTo} />
        )}
      </PlanPage>
      {isEditing && <FiguresDialog onClose={() => setEditing(false)} />}
    </>
  );
}
