/** The entries of a job's context menu and of its block in the actions pane. They are loaded after the grid. */
import type { CommandName, Order } from '../../client/order.tsx';
import type { Tables } from '../../store/datacenter-store.ts';
import type { JobRow } from '../../store/job-rows.ts';
import type { Action } from '../../ui/action.ts';
import type { ViewProps } from '../../ui/view-props.ts';
import { restartOf, type Restart } from './restart.ts';

export { restartOf };

/** Kinds of job that can be undone halfway. Whether a running one still can be canceled is decided by the datacenter. */
const STOPPABLE: readonly JobRow['kind'][] = [
  'liveMigrate',
  'moveVm',
  'vmotion',
  'convertVm',
  'backUpVm',
  'restoreVm',
  'evacuateNode',
  'updateCluster',
  'createCluster',
  'startMaintenanceMode',
  'createVm',
  'cloneVm',
  'deployVm',
  'storeVm',
  'createTemplate',
  'convertDisk',
  'expandDisk',
  'addDisk',
];

const whyNotCancel = ({ state, kind }: JobRow): string | undefined => {
  if (state !== 'running') return 'This job has finished.';
  return STOPPABLE.includes(kind) ? undefined : 'This kind of job cannot be canceled.';
};

const NO_VM = 'This job does not belong to a single virtual machine.';

const leading = (job: JobRow, goTo: ViewProps['goTo']): Action[] => {
  const { vm, target } = job;
  const host = job.host ?? target;
  return [
    {
      id: 'vm',
      label: 'Show the virtual machine',
      icon: 'vm',
      disabled: vm === null ? NO_VM : undefined,
      separatorBefore: true,
      run: () => vm !== null && goTo('virtual-machines', vm),
    },
    {
      id: 'why',
      label: 'Why was it down?',
      icon: 'why',
      disabled: vm === null ? NO_VM : undefined,
      run: () => vm !== null && goTo('virtual-machines', vm, 'why'),
    },
    {
      id: 'host',
      label: host !== null && host === target ? 'Show the target' : 'Show the host',
      icon: 'host',
      disabled: host === null ? 'This job does not belong to a host.' : undefined,
      run: () => host !== null && goTo('hosts', host),
    },
  ];
};

export type Doors = Pick<ViewProps, 'goTo'> & {
  /** Opens the form of a command on an object. On a job, the form has the settings of that job. */
  onCommand: (name: CommandName, on: string | null) => void;
};

const restartAction = (restart: Restart, order: Order, { onCommand }: Doors, readOnly?: string): Action => ({
  id: 'restart',
  // The form asks for the target, so that the job is not sent to a node that cannot take it.
  label:
    restart.kind === 'elsewhere'
      ? 'Restart with another target…'
      : `Restart job${'command' in restart ? '…' : ''}`,
  icon: 'refresh',
  disabled: readOnly ?? (restart.kind === 'impossible' ? restart.why : undefined),
  run: () => {
    if (restart.kind === 'ready') void restart.start(order);
    if ('command' in restart) onCommand(restart.command, restart.on);
  },
});

type Context = { tables: Tables; order: Order; doors: Doors; readOnly: string | undefined };

export const jobActions = (job: JobRow, { tables, order, doors, readOnly }: Context): Action[] => [
  {
    id: 'cancel',
    label: 'Cancel job',
    icon: 'stop',
    disabled: readOnly ?? whyNotCancel(job),
    run: () => void order('cancelJob', { job: job.id }),
  },
  restartAction(restartOf(job, tables), order, doors, readOnly),
  ...leading(job, doors.goTo),
];
