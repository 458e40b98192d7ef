/** The view Plan, Options: what could be bought, at what price, and what each failure does then. */
import { type ReactNode, useState } from 'react';
import { lazyComponent } from '../../../console/ui/loading/lazy.tsx';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Strike } from '../../../simulation/domain/failures/strike.ts';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';
import { type AnsweringTools, type OptionsSource, type OptionsRun, useOptionsRun } from './use-options.ts';
import { type OptionTools, type OptionActions, useOptionActions } from './use-option-actions.ts';
import { type AveragesTools, Averages } from './averages.tsx';
import type { SetupStart } from '../../../console/features/setup/editor.ts';
import type { DecisionToPresent } from '../model/to-present.ts';
import { type Fold, Folds } from '../../components/plan-page/folds.tsx';
import { type Asking, useAsking } from './use-asking.ts';
import { WhatStays } from './what-stays.tsx';
import { Conditions, conditionsTitle } from './conditions.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { optionsLeadOf, resultTipOf } from '../model/text.ts';
import { bestIn } from '../model/comparison.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { PlanHeadline, PlanPage } from '../../components/plan-page/plan-page.tsx';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import { StoreOffer } from '../../inventory-facts/views/store-offer.tsx';
import type { PlanOption, OptionResult } from '../model/option.ts';
import { useIsColumn } from '../../../console/ui/layout/column.ts';
import { OptionCards, OptionsTable } from './options-table.tsx';
import { todayOf } from '../../../simulation/domain/targets/options.ts';
import { Presets } from '../../risks/views/targets/target-controls.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { useProposedKey } from './proposed.ts';
import { useImportAgain } from '../../components/plan-page/import-again.ts';
import { NOT_COUNTED } from '../../bill/model/bill.ts';
import { Questions } from './questions.tsx';
import { OptionDialog } from './option-dialog.tsx';
import { DialogPart } from '../../../console/ui/loading/part.tsx';
import { EmptyState } from '../../../console/ui/controls/empty-state.tsx';
import type { Action } from '../../../console/ui/menus/action.ts';
import { importedCostsText } from '../../../simulation/domain/import/imported-costs.ts';
import './folds.css';

const TargetsDialog = lazyComponent(
  async () => (await import('../../risks/views/targets/targets-dialog.tsx')).TargetsDialog,
);

export type WatchedResultProps = { setup: Scenario; strike: Strike; result: ReactNode; onClose: () => void };

type Props = Pick<ViewProps, 'tab'> &
  Pick<AnsweringTools, 'giveAnswers'> & {
    /** Shows the option with this key, or with null the table. */
    onTab: (key: string | null) => void;
    source: OptionsSource;
    tools: OptionTools;
    averages: AveragesTools;
    years: ReactNode;
    drawWatched: (watched: WatchedResultProps) => ReactNode;
    drawFigures: (onClose: () => void) => ReactNode;
    onSetup: (start: SetupStart) => void;
    onReport: () => void;
    onImportAgain: () => void;
    onPresent: (decision: DecisionToPresent) => void;
  };

const fold = (id: string, content: ReactNode, title = id): Fold => ({
  id,
  title,
  content: <div className="cost-details">{content}</div>,
});

const foldsOf = ({ averages, years }: Props, run: OptionsRun, asking: Asking): Fold[] => [
  fold('What stays', <WhatStays run={run} />),
  fold(
    'Conditions',
    <Conditions run={run} disabled={asking.disabled} answer={asking.answer} />,
    conditionsTitle(run.comparison),
  ),
  fold(
    'Averages',
    <>
      <p>
        Averages rest on estimated failure rates, so they play no part in the recommendation.{' '}
        {run.setup && importedCostsText(run.setup)}
      </p>
      <div className="cost-details cost-averages">
        {run.setup && <Averages {...averages} setup={run.setup} />}
      </div>
      <h4>Years ahead</h4>
      {years}
    </>,
  ),
];

function Progress({ run: { progress, answersTried } }: { run: OptionsRun }) {
  if (progress !== null)
    return <ProgressBar fraction={progress} label="Progress of the options" text="Playing the failures…" />;
  return (
    answersTried !== null && (
      <ProgressBar fraction={answersTried} label="Answers tried" text="Trying other answers…" />
    )
  );
}

function NoOptions({
  run: { isRedacted, error, retry },
  onSetup,
}: Pick<Props, 'onSetup'> & { run: OptionsRun }) {
  if (isRedacted) return <EmptyState icon="chart" title={HIDDEN.short} />;
  if (error === null)
    return (
      <EmptyState
        icon="vm"
        title="No virtual machine runs, so there is nothing to plan for"
        action={{ label: 'Open Setup', run: () => onSetup({ section: 'machines' }) }}
      />
    );
  return (
    <div role="alert">
      <EmptyState
        icon="warning"
        title="The options could not be compared"
        action={{ label: 'Try again', run: retry }}
      >
        {error}
      </EmptyState>
    </div>
  );
}

function Lead({
  run: { comparison, isComplete },
  isAsking,
  onPresent,
  onPrint,
}: Pick<Props, 'onPresent'> & { run: OptionsRun; isAsking: boolean; onPrint: (key: string) => void }) {
  const { headline, detail } = comparison
    ? optionsLeadOf(comparison)
    : { headline: 'Comparing the options…', detail: '' };
  const best = comparison && bestIn(comparison);
  const buttons = best && (
    <div className="planning-buttons">
      <Button disabled={!isComplete} onClick={() => onPresent({ decision: comparison, key: best.key })}>
        Present it
      </Button>
      <Button look={isAsking ? 'plain' : 'primary'} onClick={() => onPrint(best.key)}>
        Print the proposal…
      </Button>
    </div>
  );
  return (
    <div aria-live="polite">
      <PlanHeadline sentence={headline} button={buttons}>
        {wholeFigures(detail)} {!isAsking && <StoreOffer />}
      </PlanHeadline>
    </div>
  );
}

type BoardProps = Pick<Props, 'onTab'> & {
  run: OptionsRun;
  actions: OptionActions;
  onWatch: (option: PlanOption, result: OptionResult) => void;
};

function Board({ run: { comparison, setup }, actions, onTab, onWatch }: BoardProps) {
  const Table = useIsColumn() ? OptionCards : OptionsTable;
  if (!comparison) return null;
  const newOption = (
    <Button
      icon="add"
      disabled={actions.disabled !== undefined}
      title={actions.disabled}
      onClick={() => actions.editCopy('My option', todayOf(setup!))}
    >
      New option
    </Button>
  );
  return (
    <>
      {!comparison.hasTargets && <Presets targets={null} />}
      {comparison.unfit.map(({ name, reason }) => (
        <p key={name} role="alert">
          “{name}” is left out. {reason}{' '}
          <LinkButton onClick={() => actions.remove(name)}>Delete it</LinkButton>
        </p>
      ))}
      {(comparison.hasTargets || comparison.options.length > 1) && (
        <Table {...{ comparison, newOption, onWatch }} onOpen={({ key }) => onTab(key)} />
      )}
    </>
  );
}

type Opened = 'targets' | 'figures' | Omit<WatchedResultProps, 'onClose'> | null;

export function OptionsView(props: Props) {
  const { tab, onTab, onSetup, onReport } = props;
  const run = useOptionsRun(props.source);
  const { comparison, isRedacted, entries } = run;
  const [asking, actions] = [
    useAsking(comparison?.inquiry, props.giveAnswers),
    useOptionActions(props.tools, run, onTab),
  ];
  const [opened, open] = useState<Opened>(null);
  const onClose = () => open(null);
  const onPrint = (key: string | null) => {
    useProposedKey.setState(key, true);
    onTab(null);
    onReport();
  };
  const onWatch = ({ name, setup }: PlanOption, result: OptionResult) =>
    open({ setup, strike: result.cell.strike, result: <strong>{`${name}. ${resultTipOf(result)}`}</strong> });
  const more: Action[] = [
    {
      id: 'figures',
      label: 'Change all figures…',
      icon: 'settings',
      disabled: entries.disabled,
      run: () => open('figures'),
    },
    ...useImportAgain(comparison?.isImported ? props.onImportAgain : undefined),
  ];
  const shown = comparison?.options.find(({ key }) => key === tab);
  const isEmpty = isRedacted || run.error !== null || comparison?.options.length === 0;
  return (
    <PlanPage
      title="Options"
      onReport={() => onPrint(null)}
      more={more}
      status={<Progress run={run} />}
      button={!isRedacted && <Button onClick={() => open('targets')}>Targets…</Button>}
    >
      {isEmpty ? (
        <NoOptions run={run} onSetup={onSetup} />
      ) : (
        <>
          <Lead {...props} {...{ run, onPrint }} isAsking={asking.slots.length > 0} />
          <Folds folds={foldsOf(props, run, asking)} note={<small className="ui-muted">{NOT_COUNTED}</small>}>
            <Questions asking={asking} />
            <Board {...{ run, actions, onTab, onWatch }} />
          </Folds>
        </>
      )}
      {shown && (
        <OptionDialog
          option={shown}
          comparison={comparison!}
          {...{ entries, actions }}
          onPrint={() => onPrint(shown.key)}
          onClose={() => onTab(null)}
        />
      )}
      {opened === 'figures' && props.drawFigures(onClose)}
      {opened === 'targets' && (
        <DialogPart title="Targets" onClose={onClose}>
          <TargetsDialog
            services={run.setup?.services}
            onSetup={() => onSetup({ section: 'services' })}
            onClose={onClose}
          />
        </DialogPart>
      )}
      {typeof opened === 'object' && opened && props.drawWatched({ ...opened, onClose })}
    </PlanPage>
  );
}
