/** The entries of a job's context menu and of its section in the Actions pane. They load after the grid. */
import type { CommandName, RunAction } from '../../api-hooks/run-action.tsx';
import { offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import type { Action } from '../../ui/menus/action.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { restartOf, whyElsewhere, type JobRestart } from './restart.ts';

const NO_VM = 'This job does not belong to a single virtual machine.';

const navigationActions = (job: JobRow, goTo: ViewProps['goTo']): Action[] => {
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

export type JobActionCallbacks = Pick<ViewProps, 'goTo'> & {
  /** Opens the form of a command on an object. On a job, the form has the settings of that job. */
  onCommand: (name: CommandName, on: string | null) => void;
};

const restartAction = (
  restart: JobRestart,
  runAction: RunAction,
  { onCommand }: JobActionCallbacks,
  readOnly?: string,
): Action => {
  const entry: Action = { id: 'restart', label: 'Restart job', icon: 'refresh', disabled: readOnly };
  if (restart.kind === 'impossible') return { ...entry, disabled: readOnly ?? restart.why };
  const { asks } = restart;
  const openForm = () => onCommand(restart.command, restart.on);
  if (restart.kind === 'form') return { ...entry, label: 'Restart job…', asks, run: openForm };
  const elsewhere = { label: 'Restart with another target…', disabled: undefined, run: openForm };
  return {
    ...entry,
    asks,
    answered: (verdict) => (whyElsewhere(verdict) ? elsewhere : {}),
    run: () => void restart.start(runAction),
  };
};

type Context = {
  tables: Tables;
  runAction: RunAction;
  callbacks: JobActionCallbacks;
  readOnly: string | undefined;
};

export const jobActions = (job: JobRow, { tables, runAction, callbacks, readOnly }: Context): Action[] => [
  {
    id: 'cancel',
    label: 'Cancel job',
    icon: 'stop',
    disabled: readOnly,
    asks: offerText('cancelJob', job.id),
    run: () => void runAction('cancelJob', { job: job.id }),
  },
  restartAction(restartOf(job, tables), runAction, callbacks, readOnly),
  ...navigationActions(job, callbacks.goTo),
];
