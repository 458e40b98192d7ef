/**
 * Calculates the yearly averages on demand. They do not affect the recommendation, so the failures behind them are simulated only
 * while a section shows them.
 */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState, type ReactNode } from 'react';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { DESIGN } from '../../../console/api-hooks/basis.ts';
import {
  planningProgressText,
  type PlanText,
} from '../../../simulation/domain/business-figures/plan-text.ts';
import type { CostPlan } from '../../../simulation/domain/business-figures/plan.ts';
import type {
  CostAnswer,
  PlanProgress,
  PlanWatch,
} from '../../../simulation/domain/business-figures/planning.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { Audience } from '../../../lib/browser/audience.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import { fetchJob } from '../../risks/views/fetch-job.ts';
import type { AveragedDesign } from '../model/option.ts';

export type PlayAverages = (job: RisksJob, watch: PlanWatch) => Promise<CostAnswer>;

type WithAveragesProps = {
  play: PlayAverages;
  /** Default: the open datacenter. */
  other?: AveragedDesign;
  children: (plan: CostPlan & PlanText) => ReactNode;
};

const audience = new Audience();

function AveragesQuery({ play, other, design, children }: WithAveragesProps & { design: string }) {
  const { apiFetch, view, scope } = useClient();
  const [progress, setProgress] = useState<PlanProgress>();
  const onProgress = (next: PlanProgress) => setProgress((last) => ({ ...last, ...next }));
  useEffect(() => audience.join(), []);
  const { whenSeen } = audience;
  const { data, error, refetch } = useQuery({
    queryKey: [scope, 'costPlan', design, other?.name],
    queryFn: async ({ signal }) =>
      play(other?.job ?? (await fetchJob({ apiFetch, view }, signal)), {
        onProgress,
        signal,
        whenSeen,
        isAlone: true,
      }),
    staleTime: 'static',
    // Keeps the result cached, because the section may be opened again.
    gcTime: 5 * MINUTE,
  });
  if (error)
    return (
      <p role="alert">
        The averages could not be calculated. {error.message}{' '}
        <Button onClick={() => void refetch()}>Try again</Button>
      </p>
    );
  const plan = data ? data.plan : progress?.estimate;
  return (
    <>
      {plan && children(plan)}
      {!data && (
        <ProgressBar
          fraction={progress ? progress.played / progress.of : 0}
          label="Averages calculated"
          text={progress ? planningProgressText(progress) : ''}
        />
      )}
    </>
  );
}

export function WithAverages(props: WithAveragesProps) {
  const design = useDatacenter(DESIGN);
  return <AveragesQuery key={design} design={design} {...props} />;
}
