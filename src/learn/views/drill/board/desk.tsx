/** The panel of a running drill: task, goals, log and tools. Only the log scrolls. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { PASSING_SCORE } from '../../../../simulation/domain/exercise/drill.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { useDatacenter } from '../../../../console/store/hooks.tsx';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { StatusBadge } from '../../../../console/ui/controls/status-badge.tsx';
import { ToolButton } from '../../../../console/ui/controls/tool-button.tsx';
import { Dialog } from '../../../../console/ui/layout/dialog.tsx';
import { isDialogOpen } from '../../../../console/ui/layout/is-dialog-open.ts';
import { useScrollStop } from '../../../../console/ui/layout/use-scroll-stop.ts';
import type { Action } from '../../../../console/ui/menus/action.ts';
import { MenuButton } from '../../../../console/ui/menus/menu.tsx';
import { nextStepOf, openQuestionsOf } from '../texts/next-step.ts';
import { workInSight, type WorkInSight } from '../texts/work-in-sight.ts';
import { Prose } from '../../prose.tsx';
import { Confirm, type ConfirmationKind } from './confirm.tsx';
import { Goals } from './goals.tsx';
import { Warnings } from './guard.tsx';
import { Log, useLog } from './log.tsx';
import { DrillQuestions } from './questions.tsx';
import { Rules } from './rules.tsx';
import { TicketText } from './ticket.tsx';
import { Requests, Steps } from './tools.tsx';
import type { RecoveryTools } from '../texts/recovery-steps.ts';

export type DeskProps = {
  drill: ShownDrill;
  /** The panel is a sheet below the console. */
  isBelow: boolean;
  /** Ends the attempt. */
  on: Record<ConfirmationKind, () => void>;
  onOpen: RecoveryTools['onOpen'];
};

const MIN_LOG_HEIGHT = 96;

/** Whether the task must fold into Ticket, because the log would otherwise be too low. */
const useFoldedTask = () => {
  const task = useRef<HTMLDivElement>(null);
  const log = useRef<HTMLDivElement>(null);
  const [isFolded, setFolded] = useState(false);
  useLayoutEffect(() => {
    let needed = 0;
    const measure = () => {
      const shown = task.current?.offsetHeight ?? 0;
      needed = shown || needed;
      if (needed > 0 && log.current) setFolded(log.current.offsetHeight + shown - needed < MIN_LOG_HEIGHT);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(log.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  return { task, log, isFolded };
};

/** Selects each field separately, so that the panel renders only when one changes. */
const useWorkInSight = (): WorkInSight | null => {
  const to = useDatacenter((state) => workInSight(state)?.to);
  const awaited = useDatacenter((state) => workInSight(state)?.awaited);
  return to && awaited ? { to, awaited } : null;
};

const questionsText = (drill: ShownDrill): string =>
  openQuestionsOf(drill) > 0
    ? `Answer ${formatQuantity(openQuestionsOf(drill), 'question')}`
    : `${formatQuantity(drill.questions.length, 'question')} answered`;

type DeskDialog = ConfirmationKind | 'ticket' | 'rules';
type OpenedProps = Pick<DeskProps, 'drill' | 'on'> & { opened: DeskDialog; onClose: () => void };

function Opened({ opened, drill, on, onClose }: OpenedProps) {
  if (opened !== 'ticket' && opened !== 'rules')
    return (
      drill.phase === 'running' && (
        <Confirm asked={opened} drill={drill} onConfirm={on[opened]} onClose={onClose} />
      )
    );
  return (
    <Dialog
      open
      title={opened === 'ticket' ? drill.title : 'Rules and points'}
      topic="Drill"
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      {opened === 'ticket' ? <TicketText drill={drill} /> : <Rules drill={drill} />}
    </Dialog>
  );
}

export function Desk({ drill, isBelow, on, onOpen }: DeskProps) {
  const { outlook, phase } = drill;
  const [opened, open] = useState<DeskDialog | null>(null);
  const [isAnswering, setAnswering] = useState(false);
  const [isExpanded, setExpanded] = useState(false);
  const { task, log, isFolded } = useFoldedTask();
  const entries = useLog(drill);
  const work = useWorkInSight();
  const logStop = useScrollStop<HTMLDivElement>();
  const top = useRef<HTMLDivElement>(null);
  const opener = useRef<Element>(null);
  // The button of the ticket is gone.
  useEffect(() => {
    if (document.activeElement === document.body && !isDialogOpen()) top.current?.focus();
  }, []);
  const isRunning = phase === 'running';
  const hasActed = entries.some(({ key, kind }) => key !== 'start' && kind !== 'hint');
  const ask = () => {
    opener.current = document.activeElement;
    setAnswering(true);
  };
  const stopAsking = () => {
    setAnswering(false);
    (opener.current as HTMLElement | null)?.focus();
  };
  const menu: Action[] = [
    { id: 'rules', label: 'Rules and points…', icon: 'book', run: () => open('rules') },
    { id: 'again', label: 'Start again…', icon: 'refresh', separatorBefore: true, run: () => open('again') },
    { id: 'leave', label: 'Leave the drill…', icon: 'close', run: () => open('leave') },
  ];
  const expand: Action = {
    id: 'expand',
    label: isExpanded ? 'Collapse the panel' : 'Goals and tools',
    run: () => setExpanded(!isExpanded),
  };
  return (
    <div
      className="desk"
      data-brief={(isBelow && !isExpanded) || undefined}
      data-folded={isFolded || undefined}
    >
      <div ref={top} className="desk-task" role="group" aria-label="Task" tabIndex={-1}>
        <div className="desk-head">
          <h2>{drill.isRetry ? 'Your second try' : 'Your task'}</h2>
          {isBelow && <ToolButton action={expand} />}
          <ToolButton action={{ id: 'ticket', label: 'Ticket', run: () => open('ticket') }} />
          {isRunning && <MenuButton label="Drill" actions={menu} />}
        </div>
        <div ref={task} hidden={isFolded}>
          <Prose text={drill.task} />
        </div>
      </div>
      <div className="desk-goals">
        <h3>
          Goals{' '}
          {outlook.possible !== null && (
            <span>{`${outlook.possible} points possible, ${PASSING_SCORE} pass`}</span>
          )}
        </h3>
        <Goals drill={drill} />
        {isRunning && drill.questions.length > 0 && (
          <button
            type="button"
            className="desk-ask"
            aria-expanded={isAnswering}
            onClick={isAnswering ? stopAsking : ask}
          >
            <Icon name={openQuestionsOf(drill) > 0 ? 'why' : 'check'} />
            <span>{questionsText(drill)}</span>
            <Icon name="chevron-right" size={12} />
          </button>
        )}
      </div>
      {isRunning && isAnswering && <DrillQuestions {...drill} onClose={stopAsking} />}
      <div ref={log} className="desk-log">
        <h3>Log</h3>
        <div ref={logStop} role="group" aria-label="Log">
          <Log entries={entries} endMs={drill.endMs} />
        </div>
      </div>
      <div className="desk-tools">
        {outlook.lost !== null && (
          <p className="desk-lost">
            <b>This attempt can no longer pass.</b> {outlook.lost}
          </p>
        )}
        {isRunning ? (
          <>
            <Requests drill={drill} onOpen={onOpen} />
            <Steps
              next={nextStepOf(drill, hasActed, work)}
              on={{ again: () => open('again'), answer: ask, finish: () => open('finish') }}
            />
            <Warnings />
          </>
        ) : (
          <StatusBadge status="busy" text="The rest of the time is passing" />
        )}
      </div>
      {opened !== null && <Opened {...{ opened, drill, on }} onClose={() => open(null)} />}
    </div>
  );
}
