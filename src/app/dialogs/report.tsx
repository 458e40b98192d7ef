/** Connects the Report to its worker, its links, and the lazily loaded sections of other features. */
import { use } from 'react';
import type { PlannedChange } from '../../simulation/domain/hosts/upgrades.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import { readPresentStatus } from '../../console/features/overview/present.ts';
import { ReportDialog, type DrawSection } from '../../console/features/report/report-dialog.tsx';
import type { ReportSection } from '../../console/features/report/sections.ts';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { requestForm } from '../../console/store/window/requested-form.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { SLOTS } from '../parts.tsx';

const Validation = lazyComponent(
  async () => (await import('../../console/features/validation/validation.tsx')).ValidationSection,
);
const ChangePlan = lazyComponent(
  async () => (await import('../../console/features/report/change/section.tsx')).ChangePlanSection,
);

type ReportProps = Pick<ViewProps, 'goTo'> & {
  files: LazyFiles;
  section?: ReportSection;
  change?: PlannedChange;
  onCompare: (request: CompareRequest) => void;
  onClose: () => void;
};

export function ConsoleReport({ files, goTo, onCompare, change, ...props }: ReportProps) {
  const { link, withoutNames } = use(files());
  const leaveFor: typeof goTo = (...args) => {
    props.onClose();
    goTo(...args);
  };
  const draw: DrawSection = (id, onReady) => {
    const Section = SLOTS.reportSections?.[id];
    if (Section) return <Section files={files} goTo={leaveFor} onReady={onReady} />;
    if (id === 'change') return <ChangePlan initial={change} onReady={onReady} />;
    return <Validation goTo={leaveFor} onReady={onReady} onShow={(practice) => onCompare({ practice })} />;
  };
  const tools = {
    start: startWhatIf,
    presentOf: readPresentStatus,
    linkTo: link,
    neutralLinkTo: withoutNames,
  };
  // A change plan returns to the dialog that opened it, which starts the job.
  const close = change
    ? () => requestForm({ command: `${change.job}Cluster`, on: change.cluster })
    : props.onClose;
  return <ReportDialog {...props} onClose={close} tools={tools} draw={draw} />;
}
