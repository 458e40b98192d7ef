/** The section of the Report. It shares its analysis with the view, so that nothing is played twice. */
import { useEffect } from 'react';
import type { FindWeakPoints, Trial } from '../../domain/weak-points/analysis.ts';
import type { AskPrices } from '../../domain/weak-points/prices.ts';
import { RisksSummary } from '../../widgets/risk-tiles/risks-summary.tsx';
import { useDatacenter } from '../../store/hooks.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { AllFailures, Analyzed, CheckedAndAssumed, Pairs, ValidationLinks } from './details.tsx';
import { NoResult } from './no-result.tsx';
import { Price, PricesContext, usePrices } from './prices.tsx';
import { Status } from './status.tsx';
import { useAnalysis } from './use-analysis.ts';
import { useWatching, type DrawWatched } from './use-watching.tsx';
import '../../ui/print.css';

type RisksSectionProps = Pick<ViewProps, 'goTo'> & {
  find: FindWeakPoints;
  askPrices: AskPrices;
  dialog: DrawWatched;
  onReady: (isReady: boolean) => void;
};

const price = (trial: Trial) => <Price trial={trial} />;

export function RisksSection({ find, askPrices, dialog: draw, goTo, onReady }: RisksSectionProps) {
  const run = useAnalysis(find);
  const { result, drawings, isRunning } = run;
  const { watch, dialog } = useWatching(run, draw, null);
  const hasMachines = useDatacenter(({ tables }) => tables.vms.size > 0);
  const prices = usePrices(run, askPrices);
  const isReady = hasMachines && result !== null && !isRunning && prices.isComplete;
  useEffect(() => onReady(isReady), [onReady, isReady]);
  if (!result || !hasMachines) return <NoResult run={run} hasMachines={hasMachines} goTo={goTo} />;
  const { analysis } = result;
  const details = { analysis, isRunning, watch, applying: null };
  return (
    <PricesContext value={prices.known}>
      <article className="weak ui-printed" aria-label="Risks">
        <h3>Risks in detail</h3>
        <Analyzed {...details} />
        {(isRunning || run.isOutdated) && (
          <div className="weak-status">
            <Status run={run} />
          </div>
        )}
        {!isRunning && <RisksSummary analysis={analysis} drawings={drawings} part="others" price={price} />}
        {analysis.imported && <CheckedAndAssumed {...details} />}
        <AllFailures {...details} />
        <Pairs {...details} isPaper />
        <ValidationLinks goTo={goTo} />
        {dialog}
      </article>
    </PricesContext>
  );
}

/** Its part of the first page. The section has the progress, and the way to a new analysis. */
export function RisksOnFirstPage({ find, askPrices }: Pick<RisksSectionProps, 'find' | 'askPrices'>) {
  const run = useAnalysis(find);
  const { result, drawings, isRunning, isOutdated } = run;
  const { known } = usePrices(run, askPrices);
  const hasMachines = useDatacenter(({ tables }) => tables.vms.size > 0);
  if (!hasMachines) return null;
  if (!result || isRunning)
    return (
      <p className="ui-muted">
        {isRunning ? 'Playing every failure…' : 'To print the risks, find the weak points below.'}
      </p>
    );
  const { analysis } = result;
  return (
    <PricesContext value={known}>
      <RisksSummary analysis={analysis} drawings={drawings} part="first" price={price} />
      {!analysis.isComplete && <p>The analysis was canceled, so some failures are missing.</p>}
      {isOutdated && <p>The datacenter has changed since these failures were played.</p>}
    </PricesContext>
  );
}
