/** The places of the window that a part can fill. `Dialog` is the dialogs that the part declares. */
import type { FC, ReactNode } from 'react';
import type { CommandName } from '../../api/contract/commands.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import type { ReadFile } from '../../simulation/replay/files/saved-file.ts';
import type { ActionRequest } from '../api-hooks/client.tsx';
import type { ScriptProps } from '../api-hooks/view-script.tsx';
import type { IncomingSource } from '../datacenters/datacenter-files.ts';
import type { FileHooks } from '../datacenters/file-hooks.ts';
import type { LazyFiles } from '../datacenters/lazy-files.ts';
import type { ReportSection } from '../features/report/sections.ts';
import type { SharedKind, SharedKindName } from '../sharing/shared-kind.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import type { ViewProps } from '../ui/layout/view-props.ts';
import type { ViewName } from '../ui/layout/views.ts';
import type { LazyComponent } from '../ui/loading/lazy.tsx';
import type { ConsoleDialog } from './console-dialog.ts';
import type { Route } from './routing.ts';
import type { CostAnswer } from '../../simulation/domain/business-figures/planning.ts';
import type { HelpItem } from '../features/commands/search/help.ts';
import type { GlossaryProps } from '../features/glossary/glossary-dialog.tsx';
import type { SetupStart } from '../features/setup/editor.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { RunbookStrike } from '../../simulation/domain/failures/strike.ts';

export type WindowTools<Dialog = never> = {
  files: LazyFiles;
  goTo: ViewProps['goTo'];
  /** Replaces the open dialog. Null closes it. */
  onOpen: (dialog: ConsoleDialog | Dialog | null) => void;
};

/** Callbacks for the dialogs and actions that belong to the window rather than to one view. */
export type ViewCallbacks = {
  onKill: (host: HostId | null) => void;
  onHeal: (host: HostId) => void;
  /** Resumes a node, then offers to bring back the virtual machines that left it. */
  onResume: (host: HostId) => void;
  /** Opens the faults that can be injected into an object, or all faults. */
  onInject: (on: string | null) => void;
  /** Opens the form of a command, prefilled from the object `on`. */
  onCommand: (name: CommandName, on: string | null) => void;
  onFaults: () => void;
  onSetup: (start: SetupStart) => void;
  onImport: () => void;
  /** Makes an agenda for the open datacenter. */
  onAgenda: () => void;
  /** Starts the drill for a runbook. Left out without Learn. */
  onPractice?: ((setup: Scenario, strike: RunbookStrike) => void) | undefined;
  onReport: () => void;
  /** Opens the Report with this section. */
  onPrint: (section: ReportSection) => void;
  onCompare: (request: CompareRequest) => void;
  /** Opens the stage, which gets these further props. */
  onPresent: (props: object) => void;
};

/** All that the window gives a view. */
export type ViewContext<Dialog = never> = ViewProps & ViewCallbacks & WindowTools<Dialog>;

export type DialogTools<Dialog = never> = WindowTools<Dialog> & { onClose: () => void };

export type DialogRow<Opened, Dialog> = {
  title: string;
  render: (opened: Opened, tools: DialogTools<Dialog>) => ReactNode;
};

/** A file or link that holds no datacenter, and the files that were chosen with it. */
export type OtherContent = { read: ReadFile & { ok: false }; from: IncomingSource; chosenFiles: File[] };

/** Returns the dialog for such content, or null if it is not the part's. */
export type ContentReader<Dialog = never> = (
  content: OtherContent,
) => Promise<((tools: DialogTools<Dialog>) => ReactNode) | null>;

export type SectionProps = Pick<WindowTools, 'files' | 'goTo'> & { onReady: (isReady: boolean) => void };

export type Slots<Dialog = never> = {
  views?: Partial<Record<ViewName, LazyComponent<ViewContext<Dialog>>>>;
  /** The dialog of an address that names no view. */
  dialogAt?: (hash: string) => Dialog | null;
  /** What the entry Import of the File menu opens. */
  importDialog?: Dialog;
  /** What the button Learn opens, or a link to one of its items. */
  learnDialog?: (asked?: string) => Dialog;
  /** Makes an agenda for the open datacenter. Setup and Risks lead there. */
  agendaDialog?: Dialog;
  /** Starts the drill for a runbook. */
  drillDialog?: (setup: Scenario, strike: RunbookStrike) => Dialog;
  /** Further items for the search, which `learnDialog` starts. */
  searchItems?: () => Promise<readonly HelpItem[]>;
  /** Replaces the console's glossary. */
  Glossary?: FC<GlossaryProps>;
  reportSections?: Partial<Record<ReportSection, FC<SectionProps>>>;
  /** Stays mounted from just after the first picture on. */
  Background?: FC<WindowTools<Dialog>>;
  /** The panel beside the view. */
  Side?: FC<WindowTools<Dialog> & { route: Route; go: (next: Partial<Route>) => void }>;
  /** The pane below the view. */
  Drawer?: FC;
  /** Covers the window while the user presents. */
  Stage?: FC<DialogTools<Dialog> & { selected: string | null }>;
  /** View Script, in the dialog of an action. */
  Script?: FC<ScriptProps>;
  /** Rejects if the user declines an action after a warning. */
  guardAction?: (state: DatacenterState, action: ActionRequest) => Promise<void>;
  /** Answers `GET /cost/plan` of the API, in the pool. */
  planCost?: (state: { version: number }) => Promise<CostAnswer>;
  fileHooks?: FileHooks;
  readContent?: ContentReader<Dialog>;
  sharedKinds?: Partial<Record<SharedKindName, () => Promise<SharedKind<Dialog>>>>;
};

/** A row for each dialog that a part declares. */
export type DialogRows<Dialog extends { kind: string }> = {
  [Kind in Dialog['kind']]: DialogRow<Extract<Dialog, { kind: Kind }>, Dialog>;
};
