/**
 * Connects Cost and Years ahead to their workers, to the Map for a cell, and to the code that opens a recommended
 * design.
 */
import type { DecisionToPresent } from '../options/model/to-present.ts';
import type { ShownFailure } from '../options/views/cell-dialog.tsx';
import { CostView } from '../options/views/cost-view.tsx';
import type { OpenDesign } from '../options/views/use-design-action.ts';
import type { PlayAverages } from '../options/views/with-averages.tsx';
import { YearsAhead } from '../years/views/years-ahead.tsx';
import { playDesigns, jobOfDesign } from '../options/worker/client.ts';
import { playYears } from '../years/worker/client.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import { EnterBackups } from '../inventory-facts/views/store-offer.tsx';
import { answeringToolsOf } from './answering-tools.ts';
import { changeDesign } from './change-design.ts';
import type { ViewContext } from '../../console/routing/slots.ts';
import type { PlanDialog } from './import-dialog.ts';
import { planCost } from '../years/worker/averages/client.ts';

const DesignFailure = lazyComponent(async () => (await import('./design-failure.tsx')).DesignFailure);

const years = <YearsAhead play={playYears} />;

const playAverages: PlayAverages = async (job, source, watch) =>
  planCost((source ? await jobOfDesign(job, source) : job).saved.state, watch);

const drawFailure = (shown: ShownFailure) => (
  <DialogPart title="The failure" onClose={shown.onClose}>
    <DesignFailure {...shown} />
  </DialogPart>
);

export function Cost({ goTo, files, onOpen, onPrint, onPresent }: ViewContext<PlanDialog>) {
  const props = {
    goTo,
    onReport: () => onPrint('cost'),
    onImportAgain: () => onOpen({ kind: 'import', isAgain: true }),
    onPresent: (decision: DecisionToPresent) => onPresent({ decision }),
  };
  const openDesign: OpenDesign = (source) =>
    changeDesign(files, ({ apply, open }) =>
      source.kind === 'fixed' && !source.scenario ? apply(source.trial) : open(source.scenario!),
    );
  return (
    <EnterBackups value={() => onOpen({ kind: 'setup', section: 'protection' })}>
      <CostView
        {...props}
        {...answeringToolsOf(files)}
        {...{ playDesigns, playAverages, years, drawFailure, openDesign }}
      />
    </EnterBackups>
  );
}
