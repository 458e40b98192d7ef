/**
 * The Plan > Cost view: the targets, the designs, and the cheapest design that meets the targets. Everything else is in
 * collapsible sections.
 */
import { useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { useDesigns } from './use-designs.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { clusterTable } from '../model/cluster-text.ts';
import type { PlayDesigns } from '../model/table.ts';
import type { DecisionToPresent } from '../model/to-present.ts';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { useIsColumn } from '../../../console/ui/layout/column.ts';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';
import type { Action } from '../../../console/ui/menus/action.ts';
import { DesignTable, type DesignControls } from './design-table/design-table.tsx';
import { Folds, type Fold } from '../../components/plan-page/folds.tsx';
import { useImportAgain } from '../../components/plan-page/import-again.ts';
import { PlanPage } from '../../components/plan-page/plan-page.tsx';
import { Averages } from './averages.tsx';
import { CellDialog, type ChosenCell, type ShownFailure } from './cell-dialog.tsx';
import { isCompared, type ComparedDesigns } from './compared.ts';
import { Conditions, conditionsTitle } from './conditions.tsx';
import { DesignCards } from './design-cards.tsx';
import { FigureInputs } from './figure-inputs.tsx';
import { FigureTable } from './figure-table.tsx';
import { FiguresDialog } from './figures-dialog.tsx';
import { CostProgress, NoCost } from './no-cost.tsx';
import { AssumedNote, OutageLine } from './outage-line.tsx';
import { Bills } from './prices.tsx';
import { Questions } from './questions.tsx';
import { QuoteInput } from './quote-input.tsx';
import { Option, Presets, TargetSelect } from '../../risks/views/targets/target-controls.tsx';
import { useAsking, type Asking } from './use-asking.ts';
import { useDesignAction, type OpenDesign } from './use-design-action.ts';
import { Verdict } from './verdict.tsx';
import type { PlayAverages } from './with-averages.tsx';
import type { AnsweringTools } from './use-inquiry.ts';
import './cost.css';

type InjectedProps = {
  playAverages: PlayAverages;
  years: ReactNode;
  drawFailure: (shown: ShownFailure) => ReactNode;
};

type SheetProps = InjectedProps & {
  run: ComparedDesigns;
  asking: Asking;
  changeAll: Action;
  designAction: Action | undefined;
};

const fold = (id: string, content: ReactNode, title = id): Fold => ({
  id,
  title,
  content: <div className="cost-details">{content}</div>,
});

const foldsOf = ({ run, asking, playAverages, years, changeAll }: SheetProps): Fold[] => {
  const { decision, money } = run;
  const quotes: FigureName[] = decision.columns[0].key === 'stay' ? ['renewalQuote'] : [];

  if (decision.alreadyOwned && money.stillDue > 0) quotes.push('stillDue');
  const allFigures = (
    <p>
      <Button disabled={changeAll.disabled !== undefined} onClick={changeAll.run}>
        {changeAll.label}
      </Button>
    </p>
  );
  return [
    fold(
      'Prices',
      <>
        <FigureInputs title="All designs get the same terms" names={[...quotes, 'termYears']} money={money}>
          <QuoteInput decision={decision} money={money} />
        </FigureInputs>
        <Bills decision={decision} />
        {decision.yours.bill.byCluster &&
          decision.columns.map((column) => (
            <FigureTable
              key={column.key}
              title={`${column.name}, by cluster`}
              {...clusterTable(column, decision)}
            />
          ))}
        {allFigures}
      </>,
    ),
    fold(
      'Conditions',
      <>
        <Conditions run={run} disabled={asking.disabled} answer={asking.answer} />
        {allFigures}
      </>,
      conditionsTitle(decision),
    ),
    fold(
      'Averages',
      <>
        {asking.slots.length > 0 && <OutageLine {...run} />}
        <p>Averages rest on estimated failure rates, so they play no part in the recommendation.</p>
        <div className="cost-details cost-averages">
          <Averages run={run} play={playAverages} />
        </div>
        <h4>Years ahead</h4>
        {years}
      </>,
    ),
  ];
};

const controlsOf = (
  { decision, targetsAssumed, job, money }: ComparedDesigns,
  onShow: (cell: ChosenCell) => void,
): DesignControls => ({
  title: targetsAssumed ? 'Their targets, our reading' : 'Your targets',
  presets: <Presets targets={decision.targets} />,
  keeps: decision.targets && (
    <>
      {decision.keeps.storage !== undefined && <Option name="keepsStorage" isOn={decision.keeps.storage} />}
      {decision.keeps.platform !== undefined && (
        <Option name="keepsPlatform" isOn={decision.keeps.platform} />
      )}
    </>
  ),
  target: (name) => <TargetSelect name={name} minutes={decision.targets![name]} />,
  caption: ({ key, caption }) =>
    (key === 'yours' || key === 'sameHosts') && (
      <>
        {(key === 'sameHosts' || decision.alreadyOwned) && caption}
        <Option name="alreadyOwned" isOn={decision.alreadyOwned} />
      </>
    ),
  onShow: (column, row) => {
    const outcome = column.cells[row];
    if (outcome) onShow({ job, money, column, outcome });
  },
});

function Sheet(props: SheetProps) {
  const { run, asking, designAction, drawFailure } = props;
  const isAsking = asking.slots.length > 0;
  const [openFold, setOpenFold] = useState<string | null>(null);
  const [cell, setCell] = useState<ChosenCell | null>(null);
  const Designs = useIsColumn() ? DesignCards : DesignTable;
  const { recommended, columns } = run.decision;
  const isEstimated = recommended && columns[0].key === 'stay' && run.money.renewalQuote === 0 && !run.isBusy;
  const onQuote = () => {
    flushSync(() => setOpenFold('Prices'));
    document.querySelector<HTMLElement>('.cost-details input')?.focus();
  };
  const onAssumptions = () => {
    setCell(null);
    setOpenFold('Conditions');
  };
  return (
    <>
      <Verdict
        decision={run.decision}
        action={isAsking ? undefined : designAction}
        isAsking={isAsking}
        onQuote={isEstimated && !isAsking ? onQuote : undefined}
      />
      <Folds
        folds={foldsOf(props)}
        state={[openFold, setOpenFold]}
        note={isAsking && <AssumedNote {...run} />}
      >
        <Questions asking={asking} />
        {!run.decision.targets && <Presets targets={null} />}
        <div className="cost-designs">
          <Designs decision={run.decision} controls={controlsOf(run, setCell)} />
        </div>
        {!isAsking && <OutageLine {...run} note={<AssumedNote {...run} />} />}
      </Folds>
      {cell && (
        <CellDialog
          {...cell}
          draw={drawFailure}
          onAssumptions={onAssumptions}
          onClose={() => setCell(null)}
        />
      )}
    </>
  );
}

type CostViewProps = InjectedProps &
  AnsweringTools &
  Pick<ViewProps, 'goTo'> & {
    playDesigns: PlayDesigns;
    openDesign: OpenDesign;
    onReport: () => void;
    onImportAgain: () => void;
    onPresent: (decision: DecisionToPresent) => void;
  };

export function CostView(props: CostViewProps) {
  const { playDesigns, findQuestions, onReport, onImportAgain, onPresent, goTo } = props;
  const asking = useAsking(useDesigns(playDesigns, { findQuestions }), props.giveAnswers);
  const { run } = asking;
  const designAction = useDesignAction(run, props.openDesign);
  const [isEditing, setEditing] = useState(false);
  const changeAll: Action = {
    id: 'figures',
    label: 'Change all figures…',
    icon: 'settings',
    disabled: useReadOnly(),
    run: () => setEditing(true),
  };
  const present = isCompared(run) && run.decision.targets && (
    <Button disabled={!run.isCurrent || !run.decision.isComplete} onClick={() => onPresent(run)}>
      Present this decision
    </Button>
  );
  return (
    <>
      <PlanPage
        title="Cost"
        onReport={onReport}
        button={present}
        more={[
          ...(designAction && asking.slots.length > 0 ? [designAction] : []),
          changeAll,
          ...useImportAgain(run.decision?.yours.design.clusters && onImportAgain),
        ]}
        status={<CostProgress run={run} />}
      >
        {isCompared(run) ? (
          <Sheet {...props} {...{ run, asking, changeAll, designAction }} />
        ) : (
          <NoCost run={run} goTo={goTo} />
        )}
      </PlanPage>
      {isEditing && <FiguresDialog onClose={() => setEditing(false)} />}
    </>
  );
}
