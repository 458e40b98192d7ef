/** The dialogs that open from anywhere in the window, one at a time. Each is a lazily loaded chunk. */
import { useEffect, useState } from 'react';
import manualPages from 'virtual:manual-titles';
import type { CommandName } from '../../api/contract/commands.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import type { PlannedChange } from '../../simulation/domain/hosts/upgrades.ts';
import type { HostId, JobId, VmId } from '../../simulation/domain/ids.ts';
import type { ForecastRequest } from '../../console/features/commands/steps.ts';
import type { ReportSection } from '../../console/features/report/sections.ts';
import type { ReplicaDialogOf } from '../../console/features/virtual-machines/replica/entries.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { ContinueDialog } from '../connected.tsx';
import type { IncomingSource } from '../../console/datacenters/datacenter-files.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { CopyDialog, FaultDialog, ForecastDialog, MigrateDialog, ReplicaDialog } from './forecast-dialog.tsx';
import { useRoute } from '../../console/routing/routing.ts';
import { HiddenDialog, whyHidden } from './hidden-dialog.tsx';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';

const FaultsPanel = lazyComponent(
  async () => (await import('../../console/features/faults/faults-panel.tsx')).FaultsPanel,
);
const RestartDialog = lazyComponent(
  async () => (await import('../../console/features/commands/restart-dialog.tsx')).RestartDialog,
);
const BreakDialog = lazyComponent(
  async () => (await import('../../console/features/commands/break/break-dialog.tsx')).BreakDialog,
);
const SearchDialog = lazyComponent(async () => (await import('./search-dialog.tsx')).SearchDialog);
const Compare = lazyComponent(async () => (await import('./compare.tsx')).Compare);
const BranchesDialog = lazyComponent(
  async () => (await import('../../console/features/time-strip/branches-dialog.tsx')).BranchesDialog,
);
const HelpDialog = lazyComponent(async () => (await import('./help-dialog.tsx')).HelpDialog);
const GlossaryDialog = lazyComponent(
  async () => (await import('../../learn/pages/glossary.tsx')).GlossaryWithLessons,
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
const ChangeDialog = lazyComponent(
  async () => (await import('../../console/datacenters/change-dialog.tsx')).ChangeDialog,
);
const Import = lazyComponent(async () => (await import('../../plan/import/import.tsx')).Import);
const Report = lazyComponent(async () => (await import('./report.tsx')).ConsoleReport);
const OnCall = lazyComponent(async () => (await import('../../learn/pages/on-call.tsx')).OnCall);
const NewAgenda = lazyComponent(
  async () => (await import('../../learn/pages/agenda/new-agenda.tsx')).NewAgenda,
);
const Results = lazyComponent(async () => (await import('../../learn/pages/trainer/results.tsx')).Results);
const Learn = lazyComponent(async () => (await import('../../learn/pages/learn.tsx')).Learn);
const ShareDialog = lazyComponent(
  async () => (await import('../../console/datacenters/share-dialog.tsx')).ShareDialog,
);
const IncomingDialog = lazyComponent(async () => (await import('./incoming-dialog.tsx')).IncomingDialog);

export type OpenedDialog =
  /** `host` is the host that loses power; if null, the dialog asks. */
  | { kind: 'kill'; host: HostId | null }
  /**
   * The search for actions. `on` is the object that it was opened on. `command` opens that form immediately; on a job,
   * to restart it.
   */
  | { kind: 'orders'; on: string | null; command?: CommandName; to?: string }
  /** `on` is the object that the dialog was opened on. */
  | { kind: 'break'; on: string | null }
  | { kind: 'migrate'; vms: readonly VmId[]; to?: HostId }
  | { kind: 'copy'; vm: VmId; copy: string }
  | ({ kind: 'replicas' } & ReplicaDialogOf)
  | { kind: 'faults' }
  /** These two dialogs only explain why the command is unavailable during a drill. */
  | { kind: 'present' }
  | { kind: 'save' }
  | ({ kind: 'compare' } & CompareRequest)
  | { kind: 'help'; about: 'keys' | 'about' | 'file' }
  | { kind: 'glossary'; asked?: string }
  | { kind: 'continue' }
  | { kind: 'branches' }
  | { kind: 'start-again' }
  | { kind: 'open' }
  | { kind: 'new' }
  /** The New datacenter form, filled in from the open datacenter. */
  | { kind: 'change' }
  | { kind: 'import'; given?: File[]; isAgain?: true }
  | { kind: 'share' }
  | { kind: 'report'; section?: ReportSection; change?: PlannedChange }
  /** `asked` is the key of an item to start immediately. */
  | { kind: 'learn'; asked?: string }
  | { kind: 'on-call' }
  | { kind: 'agenda' }
  | { kind: 'results' }
  /** A datacenter, a drill, an agenda or a result that came in a file or in a link. `others` came with that file. */
  | { kind: 'read'; from: IncomingSource; others?: File[] };

const TITLES: Record<OpenedDialog['kind'], string> = {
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
  change: 'Change datacenter',
  import: 'Import',
  share: 'Share',
  report: 'Report',
  learn: 'Learn',
  'on-call': 'On call',
  agenda: 'Agenda for a class',
  results: 'Results',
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

export function Dialogs({ opened, ...props }: DialogsProps) {
  useFocusReturned();
  return (
    <DialogPart key={opened.kind} title={TITLES[opened.kind]} onClose={() => props.onOpen(null)}>
      <Chosen {...props} opened={opened} />
    </DialogPart>
  );
}

function Chosen({ opened, onOpen, apiMode, files, goTo, onPresent, actions }: DialogsProps) {
  const onClose = () => onOpen(null);
  const { go } = useRoute();
  const help = {
    manualPages,
    onWord: (asked: string) => onOpen({ kind: 'glossary', asked }),
    onLearn: (asked?: string) => onOpen({ kind: 'learn', asked }),
    onEvents: (query: string) => {
      onClose();
      go({ view: 'events', selected: null, tab: null, within: null, query });
    },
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
      return <NewDialog files={files} onClose={onClose} />;
    case 'change':
      return <ChangeDialog files={files} onClose={onClose} />;
    case 'import':
      return (
        <Import files={files} given={opened.given} isAgain={opened.isAgain} goTo={goTo} onClose={onClose} />
      );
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
    case 'on-call':
      return <OnCall files={files} onClose={onClose} />;
    case 'learn':
      return <Learn key={opened.asked} asked={opened.asked} files={files} goTo={goTo} onOpen={onOpen} />;
    case 'agenda':
      return <NewAgenda onClose={onClose} />;
    case 'results':
      return <Results files={files} onClose={onClose} />;
    case 'read':
      return (
        <IncomingDialog files={files} {...opened} goTo={goTo} onLearn={help.onLearn} onClose={onClose} />
      );
  }
}
