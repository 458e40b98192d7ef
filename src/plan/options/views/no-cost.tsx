/** The progress bar and the placeholders that Cost shows while it has no comparison. */
import type { Designs } from './use-designs.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { planningProgressText } from '../../../simulation/domain/business-figures/plan-text.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { EmptyState } from '../../../console/ui/controls/empty-state.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';

export function CostProgress({ run: { isBusy, decision, answersTried, cancel } }: { run: Designs }) {
  const progress = decision?.isComplete === false && decision;
  return (
    isBusy && (
      <>
        {' '}
        {progress || answersTried === null ? (
          <ProgressBar
            fraction={progress ? progress.played / progress.of : 0}
            label="Failures played"
            text={progress ? planningProgressText(progress) : ''}
          />
        ) : (
          <ProgressBar fraction={answersTried} label="Answers tried" text="Trying other answers…" />
        )}
        <Button onClick={cancel}>Cancel</Button>
      </>
    )
  );
}

export function NoCost({
  run: { error, retry, isEmpty, isRedacted },
  goTo,
}: Pick<ViewProps, 'goTo'> & { run: Designs }) {
  if (isRedacted) return <EmptyState icon="chart" title={HIDDEN.short} />;
  if (error)
    return (
      <EmptyState
        icon="warning"
        title="The cost could not be calculated"
        action={{ label: 'Try again', run: retry }}
      >
        {error.message}
      </EmptyState>
    );
  if (!isEmpty) return <EmptyState icon="chart" title="Calculating the cost…" />;
  return (
    <EmptyState
      icon="vm"
      title="No virtual machines to compare"
      action={{ label: 'Show the virtual machines', run: () => goTo('virtual-machines') }}
    >
      Create a virtual machine to see what its design costs beside others.
    </EmptyState>
  );
}
