/** The dialogs of the console that open from anywhere in the window. Each part declares its own beside them. */
import type { CommandName } from '../../api/contract/commands.ts';
import type { PlannedChange } from '../../simulation/domain/hosts/upgrades.ts';
import type { HostId, VmId } from '../../simulation/domain/ids.ts';
import type { CompareRequest } from '../../simulation/domain/replay/comparison.ts';
import type { IncomingSource } from '../datacenters/datacenter-files.ts';
import type { ReportSection } from '../features/report/sections.ts';
import type { ReplicaDialogOf } from '../features/virtual-machines/replica/entries.ts';
import type { SetupStart } from '../features/setup/editor.ts';
import type { EditedOption } from '../../simulation/domain/targets/options.ts';

export type ConsoleDialog =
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
  /** `draft` is the id of a stored draft to go on with. With `option`, Setup edits that instead of today's setup. */
  | ({ kind: 'setup'; draft?: number; option?: EditedOption } & SetupStart)
  | { kind: 'share' }
  | { kind: 'report'; section?: ReportSection; change?: PlannedChange }
  /** A datacenter, a drill, an agenda or a result that came in a file or in a link. `others` came with that file. */
  | { kind: 'read'; from: IncomingSource; others?: File[] };
