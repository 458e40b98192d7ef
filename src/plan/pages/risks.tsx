/** Connects Risks, as a view and as a section of the Report, to its workers, the Map and Compare. */
import { ImportAnswers } from '../options/views/import-answers.tsx';
import { MarkedMap } from '../risks/views/marked-map/marked-map.tsx';
import { RisksSection } from '../risks/views/risks-section.tsx';
import type { WatchedFailureProps } from '../risks/views/use-watching.tsx';
import { RisksView } from '../risks/views/risks-view.tsx';
import { findRisks } from '../risks/worker/client.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { EnterBackups } from '../inventory-facts/views/store-offer.tsx';
import { answeringToolsOf } from './answering-tools.ts';
import type { ViewContext } from '../../console/routing/slots.ts';
import type { PlanDialog } from './import-dialog.ts';
import { drawWatched, drawFigures } from './dialogs.tsx';
import { tableSourceOf } from './table-source.ts';
import type { RequestPrices } from '../risks/model/prices.ts';
import { askTable } from '../risks/worker/table/client.ts';
import { fixCallbacksOf } from './change-design.ts';

const WatchedFailure = lazyComponent(async () => (await import('./watched-failure.tsx')).WatchedFailure);

const Validation = lazyComponent(
  async () => (await import('../../console/features/validation/validation.tsx')).ValidationSection,
);

const askPrices: RequestPrices = (request) => askTable('pricesOf', [request]);

const dialog = (watched: WatchedFailureProps) => (
  <DialogPart title="The failure" onClose={watched.onClose}>
    <WatchedFailure {...watched} />
  </DialogPart>
);

export function Risks({
  files,
  goTo,
  tab,
  onTab,
  onPrint,
  onOpen,
  onCompare,
  onAgenda,
}: ViewContext<PlanDialog>) {
  const onImportAgain = () => onOpen({ kind: 'import', isAgain: true });
  return (
    <EnterBackups value={() => onOpen({ kind: 'setup', section: 'protection' })}>
      <RisksView
        {...{ goTo, tab, onTab, drawWatched, drawFigures, onAgenda }}
        source={tableSourceOf(files)}
        find={findRisks}
        askPrices={askPrices}
        dialog={dialog}
        map={(props) => <MarkedMap {...props} />}
        facts={<ImportAnswers {...answeringToolsOf(files)} />}
        changes={fixCallbacksOf({ files, goTo })}
        validation={<Validation goTo={goTo} onShow={(practice) => onCompare({ practice })} isShort />}
        onReport={() => onPrint('continuity')}
        onSetup={(start) => onOpen({ kind: 'setup', ...start })}

        onImport={onImportAgain}
      />
    </EnterBackups>
  );
}

export const RisksInReport = (props: Pick<ViewProps, 'goTo'> & { onReady: (isReady: boolean) => void }) => (
  <RisksSection {...props} find={findRisks} askPrices={askPrices} dialog={dialog} />
);
