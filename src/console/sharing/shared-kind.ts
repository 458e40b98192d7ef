/** How a kind of content in a shared HTML file is checked, opened and presented to its recipient. */
import type { ShownExercise } from '../../simulation/domain/exercise/exercise.ts';
import type { OpenResult } from '../../simulation/protocol/messages.ts';
import type { SharedContent } from '../../simulation/replay/files/shared-file.ts';
import type { ScenarioProblem } from '../../simulation/scenario/problems.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import type { ConsoleDialog } from '../routing/console-dialog.ts';
import type { useNotify } from '../ui/layout/notices.tsx';

export type SharedKindName = SharedContent['kind'];

export type Greeting<Dialog> = {
  /** No datacenter was stored. */
  isFirstVisit: boolean;
  exercise: ShownExercise | null;
  notify: ReturnType<typeof useNotify>;
  onOpen: (dialog: ConsoleDialog | Dialog) => void;
};

export type AcceptedContent<Dialog = never> = {
  /** Opens the datacenter of the content. A story has none for the console, and an agenda may have none. */
  open?: (open: Link['open']) => Promise<OpenResult>;
  /** Runs at every visit, before a datacenter is opened. */
  arrive?: () => Promise<void> | void;
  /** Runs once the console is shown. */
  greet?: (greeting: Greeting<Dialog>) => void;
};

export type RefusedContent = { ok: false; reason: string };

export type SharedKind<Dialog = never> = (
  content: SharedContent,
) => Promise<AcceptedContent<Dialog> | RefusedContent>;

export const refusedContent = ([{ field, reason }]: readonly ScenarioProblem[]): RefusedContent => ({
  ok: false,
  reason: field === '' ? reason : `${field}: ${reason}`,
});

/** The dialog that offers to open the content again, as it was shared. */
export const asShared = ({ file }: SharedContent): ConsoleDialog => ({
  kind: 'read',
  from: { type: 'read', bytes: file },
});
