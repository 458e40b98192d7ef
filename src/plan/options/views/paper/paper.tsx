/** The Decision section of the Report: the recommendation of Cost on two pages, and a third for many clusters. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useClient } from '../../../../console/api-hooks/client.tsx';
import { useAnswer } from '../../../../console/api-hooks/use-current.ts';
import type { Designs } from '../use-designs.ts';
import type { DesignSource } from '../../model/table.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { EmptyState } from '../../../../console/ui/controls/empty-state.tsx';
import { ProgressBar } from '../../../../console/ui/controls/progress-bar.tsx';
import { AllClusters } from './clusters.tsx';
import { ComparisonPage } from './comparison-page.tsx';
import { DecisionPage } from './decision-page.tsx';
import { designLayoutOf } from './layout.ts';
import { PaperPicture } from './picture.tsx';
import '../../../../console/components/paper/paper.css';
import { NOTHING_SIGNED, SignedTextsContext } from './word-limit.ts';

type PaperProps = {
  designs: Designs;
  /** Builds the datacenter of a design. */
  jobOf: (job: RisksJob, source: DesignSource) => Promise<RisksJob>;
  onReady: (isReady: boolean) => void;
};

const useLayout = ({ designs: { decision, job }, jobOf }: PaperProps) => {
  const design = decision?.recommended?.design;
  return useQuery({
    queryKey: [useClient().scope, 'layout', job?.saved.actions.length, design?.id],
    queryFn: async () => designLayoutOf(await jobOf(job!, design!.source), job!),
    enabled: design !== undefined && !design.clusters,
    staleTime: 'static',
    gcTime: 0,
  });
};

export function Paper(props: PaperProps) {
  const { designs, onReady } = props;
  const { decision, money, workingHour = 0, isEmpty, answersTried } = designs;
  const layout = useLayout(props);
  const signedTextsState = useState(NOTHING_SIGNED);
  const error = designs.error ?? layout.error;
  // Waits for the price year, because the pages name it, and count their words on the first render.
  const hasYear = useAnswer('enteredMoney').data !== undefined;
  const isWhole =
    hasYear &&
    decision?.isComplete === true &&
    answersTried === null &&
    money !== undefined &&
    !error &&
    !layout.isLoading;
  const isReady = isWhole && !designs.isBusy;
  useEffect(() => onReady(isReady), [onReady, isReady]);
  if (isEmpty) return <EmptyState icon="print" title="There are no virtual machines to decide about" />;
  if (error)
    return (
      <p role="alert">
        The designs could not be compared. {error.message}{' '}
        <Button onClick={layout.error ? () => void layout.refetch() : designs.retry}>Try again</Button>
      </p>
    );
  if (!isWhole)
    return (
      <ProgressBar
        fraction={answersTried ?? (decision ? decision.played / Math.max(1, decision.of) : 0)}
        label="Progress of the comparison"
        text="Testing the designs…"
      />
    );
  const picture = layout.data && <PaperPicture layout={layout.data} />;
  return (
    <SignedTextsContext value={signedTextsState}>
      {decision.recommended && (
        <DecisionPage
          decision={decision}
          column={decision.recommended}
          picture={picture}
          targetsAssumed={designs.targetsAssumed}
          money={money}
          workingHour={workingHour}
        />
      )}
      <ComparisonPage decision={decision} money={money} designs={designs} />
      <AllClusters decision={decision} />
    </SignedTextsContext>
  );
}
