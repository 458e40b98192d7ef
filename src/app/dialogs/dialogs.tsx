/** The dialogs that open from anywhere in the window, one at a time. Each is a lazily loaded chunk. */
import { useEffect, useState } from 'react';
import manualPages from 'virtual:manual-titles';
import type { JobId } from '../../simulation/domain/ids.ts';
import type { ForecastRequest } from '../../console/features/commands/steps.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { ContinueDialog } from '../connected.tsx';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { CopyDialog, FaultDialog, ForecastDialog, MigrateDialog, ReplicaDialog } from './forecast-dialog.tsx';
import { useRoute } from '../../console/routing/routing.ts';
import { HiddenDialog, whyHidden } from './hidden-dialog.tsx';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import type { ConsoleDialog } from '../../console/routing/console-dialog.ts';
import type { DialogRow } from '../../console/routing/slots.ts';
import { PART_DIALOGS, SLOTS, type OpenedDialog } from '../parts.tsx';

const FaultsPanel = lazyComponent(
  async () => (await import('../../console/features/faults/faults-panel.tsx')).FaultsPanel,
);
const RestartDialog = lazyComponent(
  async () => (await import('../../console/features/commands/restart-dialog.tsx')).RestartDialog,
);
const BreakDialog = lazyComponent(
  async () => (await import('../../console/features/commands/break/break-dialog.tsx')).BreakDialog,
);
const SearchDialog = lazyComponent(async () => {
  const [{ searchWith }, items = []] = await Promise.all([
    import('./search-dialog.tsx'),
    SLOTS.searchItems?.(),
  ]);
  return searchWith(items);
});
const Compare = lazyComponent(async () => (await import('./compare.tsx')).Compare);
const BranchesDialog = lazyComponent(
  async () => (await import('../../console/features/time-strip/branches-dialog.tsx')).BranchesDialog,
);
const HelpDialog = lazyComponent(async () => (await import('./help-dialog.tsx')).HelpDialog);
const GlossaryDialog =
  SLOTS.Glossary ??
  lazyComponent(
    async () => (await import('../../console/features/glossary/glossary-dialog.tsx')).GlossaryDialog,
  );
const StartAgainDialog = lazyComponent(
  async () => (await import('./start-again-dialog.tsx')).StartAgainDialog,
);
const OpenDialog = lazyComponent(
  async () => (await import('../../console/datacenters/open-dialog.tsx')).OpenDialog,
);

const NewDialog = lazyComponent(
  async () => (await import('../../console/datacenters/new-dialog.tsx')).NewDialog,
);
const Setup = lazyComponent(
  async () => (await import('../../console/datacenters/setup-dialog.tsx')).SetupOfOpen,
);
const Report = lazyComponent(async () => (await import('./report.tsx')).ConsoleReport);
const ShareDialog = lazyComponent(
  async () => (await import('../../console/datacenters/share-dialog.tsx')).ShareDialog,
);
const IncomingDialog = lazyComponent(async () => (await import('./incoming-dialog.tsx')).IncomingDialog);

const TITLES: Record<ConsoleDialog['kind'], string> = {
  kill: 'Kill a node',
  orders: 'Commands and faults',
  break: 'Break something',
  faults: 'Active faults',
  present: 'Present',
  save: 'Save',
  replicas: 'Failover',
  copy: 'Go back to a copy',
  migrate: 'Migrate virtual machines',
  compare: 'Compare',
  help: 'Help',
  glossary: 'Glossary',
  continue: 'Continue from here',
  branches: 'Branches',
  'start-again': 'Start over',
  open: 'Open',
  new: 'New datacenter',
  setup: 'Setup',
  share: 'Share',
  report: 'Report',
  read: 'Open datacenter',
};

type DialogsProps = {
  opened: OpenedDialog;
  onOpen: (next: OpenedDialog | null) => void;
  apiMode: () => string;
  files: LazyFiles;
  goTo: ViewProps['goTo'];
  onPresent: () => void;
  /** The window's menu items, so that the search can find them. */
  actions: readonly Action[];
};

/**
 * Restores the focus when the last dialog closes. A dialog returns the focus to its opener, which is gone if that was
 * another dialog.
 */
const useFocusReturned = () => {
  const [opener] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus();
    },
    [opener],
  );
};

const isOfConsole = (opened: OpenedDialog): opened is ConsoleDialog => opened.kind in TITLES;

/** Each row takes only its own kind, which the compiler cannot follow through the lookup. */
const rowOf = ({ kind }: OpenedDialog) =>
  (PART_DIALOGS as Record<string, unknown>)[kind] as DialogRow<OpenedDialog, OpenedDialog>;

export function Dialogs({ opened, ...props }: DialogsProps) {
  useFocusReturned();
  const { files, goTo, onOpen } = props;
  const onClose = () => onOpen(null);
  return (
    <DialogPart
      key={opened.kind}
      title={isOfConsole(opened) ? TITLES[opened.kind] : rowOf(opened).title}
      onClose={onClose}
    >
      {isOfConsole(opened) ? (
        <Chosen {...props} opened={opened} />
      ) : (
        rowOf(opened).render(opened, { files, goTo, onOpen, onClose })
      )}
    </DialogPart>
  );
}

function Chosen({
  opened,
  onOpen,
  apiMode,
  files,
  goTo,
  onPresent,
  actions,
}: DialogsProps & { opened: ConsoleDialog }) {
  const onClose = () => onOpen(null);
  const { go } = useRoute();
  const help = {
    manualPages,
    onWord: (asked: string) => onOpen({ kind: 'glossary', asked }),
    onLearn: (asked?: string) => onOpen(SLOTS.learnDialog?.(asked) ?? null),
    onEvents: (query: string) => {
      onClose();
      go({ view: 'events', selected: null, tab: null, within: null, query });
    },
  };
  const forSetup = {
    files,
    onImport: () => onOpen({ kind: 'import' }),
    onAgenda: () => onOpen(SLOTS.agendaDialog ?? null),
    onClose,
  };
  const forecast = (request: ForecastRequest) => <ForecastDialog {...request} onClose={onClose} />;
  const why = useDatacenter((state) => state.isRedacted && whyHidden(opened));
  if (why) return <HiddenDialog title={TITLES[opened.kind]} why={why} onClose={onClose} />;
  switch (opened.kind) {
    case 'present':
    case 'save':
      return null;
    case 'kill':
      return <FaultDialog host={opened.host} open onClose={onClose} />;
    case 'migrate':
      return <MigrateDialog vms={opened.vms} to={opened.to} onClose={onClose} />;
    case 'copy':
      return <CopyDialog {...opened} onClose={onClose} />;
    case 'replicas':
      return <ReplicaDialog {...opened} onClose={onClose} />;
    case 'orders': {
      const props = { ...opened, goTo, actions, forecast, onClose };
      return opened.on?.startsWith('job:') && opened.command && opened.command !== 'cancelJob' ? (
        <RestartDialog {...props} job={opened.on as JobId} />
      ) : (
        <SearchDialog {...props} help={help} onOpen={onOpen} onPresent={onPresent} />
      );
    }
    case 'break':
      return <BreakDialog on={opened.on} onClose={onClose} />;
    case 'faults':
      return <FaultsPanel onInject={() => onOpen({ kind: 'break', on: null })} onClose={onClose} />;
    case 'compare':
      return <Compare request={opened} onClose={onClose} />;
    case 'help':
      return <HelpDialog open={opened.about} apiMode={apiMode} onClose={onClose} />;
    case 'glossary':
      return (
        <GlossaryDialog
          asked={opened.asked}
          onLesson={help.onLearn}
          onEvents={help.onEvents}
          onClose={onClose}
        />
      );
    case 'continue':
      return <ContinueDialog onClose={onClose} />;
    case 'branches':
      return (
        <BranchesDialog
          onCompare={(branch) => onOpen({ kind: 'compare', branch })}
          onContinue={() => onOpen({ kind: 'continue' })}
          onClose={onClose}
        />
      );
    case 'start-again':
      return <StartAgainDialog onClose={onClose} />;
    case 'open':
      return <OpenDialog files={files} onOpen={onOpen} />;
    case 'new':
      return <NewDialog {...forSetup} />;
    case 'setup':
      return <Setup {...opened} {...forSetup} />;
    case 'share':
      return <ShareDialog files={files} onClose={onClose} />;
    case 'report':
      return (
        <Report
          {...opened}
          files={files}
          goTo={goTo}
          onCompare={(request) => onOpen({ kind: 'compare', ...request })}
          onClose={onClose}
        />
      );
    case 'read':
      return <IncomingDialog {...opened} {...{ files, goTo, onOpen, onClose }} />;
  }
}
