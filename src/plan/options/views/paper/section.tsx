/** The section Proposal of the Report, which shows its pages once all options are compared. */
import { useEffect, useState } from 'react';
import { type OptionsSource, useOptionsRun } from '../use-options.ts';
import { useProposedKey } from '../proposed.ts';
import { bestIn } from '../../model/comparison.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Proposal } from './proposal.tsx';
import { ProgressBar } from '../../../../console/ui/controls/progress-bar.tsx';
import { Presets } from '../../../risks/views/targets/target-controls.tsx';
import { EmptyState } from '../../../../console/ui/controls/empty-state.tsx';

type Props = { source: OptionsSource; onReady: (isReady: boolean) => void };

export function ProposalSection({ source, onReady }: Props) {
  const { comparison, entries, isComplete, progress, answersTried, error, retry } = useOptionsRun(source);
  const [key] = useState(useProposedKey.getState);
  useEffect(() => useProposedKey.setState(null, true), []);
  const option =
    isComplete && comparison?.hasTargets
      ? (comparison.options.find((it) => it.key === key) ?? bestIn(comparison))
      : null;
  useEffect(() => {
    onReady(option !== null);
  }, [onReady, option]);
  if (error !== null)
    return (
      <p role="alert">
        The options could not be compared. {error} <Button onClick={retry}>Try again</Button>
      </p>
    );
  if (option) return <Proposal {...{ option, entries }} comparison={comparison!} />;
  if (!isComplete)
    return (
      <ProgressBar
        fraction={progress ?? answersTried ?? 0}
        label="Progress of the comparison"
        text="Comparing the options…"
      />
    );
  if (comparison?.options.length === 0)
    return <EmptyState icon="print" title="No virtual machine runs, so there is nothing to propose" />;
  if (comparison?.hasTargets) return <EmptyState icon="print" title="No option can be proposed" />;
  return (
    <EmptyState icon="print" title="A proposal needs targets">
      <Presets targets={null} />
    </EmptyState>
  );
}
