/**
 * Connects Cost and Years ahead to their workers, to the Map for a cell, and to the code that opens a recommended
 * design.
 */
import type { DecisionToPresent } from './model/to-present.ts';
import type { ShownFailure } from './views/cell-dialog.tsx';
import { CostView } from './views/cost-view.tsx';
import type { OpenDesign } from './views/use-design-action.ts';
import type { PlayAverages } from './views/with-averages.tsx';
import { YearsAhead } from '../years/views/years-ahead.tsx';
import { planCost, playDesigns, jobOfDesign } from './worker/client.ts';
import { playYears } from '../years/worker/client.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import { EnterBackups } from '../inventory-facts/views/store-offer.tsx';
import { answeringToolsOf } from '../inventory-facts/answering-tools.ts';
import { changeDesign } from '../risks/change-design.ts';
import type { ViewContext } from '../../console/routing/slots.ts';
import type { PlanDialog } from '../import/import-dialog.ts';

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
