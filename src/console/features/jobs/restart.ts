/** Decides how a job is restarted. The engine decides whether it would accept the restart now. */
import type { CommandName, RunAction } from '../../api-hooks/run-action.tsx';
import { plainActions } from '../../../simulation/domain/actions.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { offerText, type OfferedAction } from '../../../simulation/domain/forecasts/offers.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import { VM_ACTION_NAMES } from '../../store/selectors/vms/vm-actions.ts';
import type { ActionVerdict } from '../../ui/menus/action.ts';

export type JobRestart =
  | {
      kind: 'ready';
      command: CommandName;
      on: string;
      asks: string;
      start: (runAction: RunAction) => Promise<boolean>;
    }
  /** Opens a form first, to show the settings, or the forecast of an action that takes something down. */
  | { kind: 'form'; command: CommandName; on: string; asks?: string }
  | { kind: 'impossible'; why: string };

const MOVES = ['quickMigrate', 'liveMigrate', 'moveGroup'] as const;
const WITH_FORECAST = ['shutDownHost', 'restartHost', 'stopClusterService'] as const;
const RESTARTED_WITHOUT_FORM = [
  ...VM_ACTION_NAMES,
  ...plainActions('group'),
  'moveGroup',
  'pauseNode',
  'resumeNode',
  'startClusterService',
  'stopMaintenanceMode',
  'evacuateNode',
  'startHost',
] as const satisfies readonly OfferedAction[];
/** These jobs remove their object when they fail, so a missing object does not prevent a restart. */
const CREATING = ['createVm', 'cloneVm', 'deployVm', 'convertVm'] as const;

const among = <N extends string>(names: readonly N[], kind: string): N | undefined =>
  names.find((name) => name === kind);

const impossible = (why: string): JobRestart => ({ kind: 'impossible', why });

const REMOVED = 'This job cannot be restarted because the object that it changed no longer exists.';

const objectOf = ({ vm, group, host }: JobRow, tables: Tables) => {
  if (vm !== null) return { field: 'vm', on: vm, exists: tables.vms.has(vm) };
  if (group !== null) return { field: 'group', on: group, exists: tables.groups.has(group) };
  return host === null ? null : { field: 'host', on: host, exists: tables.hosts.has(host) };
};

export const restartOf = (job: JobRow, tables: Tables): JobRestart => {
  const { state, kind, id, target } = job;
  if (state === 'running') return impossible('This job is still running.');
  if (state === 'completed') return impossible('This job completed successfully.');
  const inForm: JobRestart = { kind: 'form', command: kind, on: id };
  const object = objectOf(job, tables);
  const [directAction, withForecast] = [among(RESTARTED_WITHOUT_FORM, kind), among(WITH_FORECAST, kind)];
  // A host that could not be added is also removed.
  if (!object || among(CREATING, kind) || (object.field === 'host' && !directAction && !withForecast))
    return inForm;
  const { field, on, exists } = object;
  if (!exists) return impossible(REMOVED);
  if (withForecast) return { kind: 'form', command: withForecast, on, asks: offerText(withForecast, on) };
  const to: HostId | null | undefined = among(MOVES, kind) && target;
  if (!directAction || to === null) return inForm;
  const start = (runAction: RunAction) =>
    runAction(directAction, { [field]: on, ...(to && { to }) } as never);
  return { kind: 'ready', command: directAction, on, asks: offerText(directAction, on, to), start };
};

/** Returns the reason of a refusal that concerns the target, which the user can change in the command's form. */
export const whyElsewhere = ({ refusal }: ActionVerdict): string | undefined =>
  refusal?.field === 'to' && refusal.code !== 'already-there' ? refusal.reason : undefined;
