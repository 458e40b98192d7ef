/** The keys, the menu and the dialogs of an exercise. */
import { useEffect, useEffectEvent, useState, useSyncExternalStore } from 'react';
import { printAsShown } from '../../../console/ui/export/export-data.ts';
import { messageOf } from '../../../lib/message-of.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Lead } from '../../views/lead.ts';
import type { StageMenuEntry } from '../../views/menu.ts';
import type { Talk } from '../../views/talk.ts';
import type { PresenterCommand } from '../../views/use-commands.ts';
import { endingOf } from '../model/ending.ts';
import type { AnsweredScene, RoomAnswer, Tabletop, TabletopStep } from '../model/tabletop.ts';
import { ObstacleDialog, OpeningDialog, RecordDialog, type Opening } from './dialogs.tsx';
import { Facilitator } from './facilitator.tsx';
import type { Room } from './room.ts';
import { TabletopStage, type Keeping } from './stage.tsx';

type LeadProps = Pick<Room, 'change' | 'isStored'> & {
  address: string | null;
  problem: string | null;
  tabletop: Tabletop | null;
  shown: { step: TabletopStep; talk: Talk } | null;
  isWaiting: boolean;
  keep: (tabletop: Tabletop, keeps: NonNullable<RoomAnswer['keeps']>) => Promise<void>;
  isKept: (...args: Parameters<LeadProps['keep']>) => boolean;
  opening: Opening | false;
  onClose: () => void;
};

const never = () => () => {};

const answersOf = (past: readonly AnsweredScene[]) =>
  Object.fromEntries(past.map(({ id, chosen }) => [id, chosen.id]));

const useMinutes = (isRunning: boolean, change: Room['change']): void => {
  const count = useEffectEvent(() => change(({ minutesUsed }) => ({ minutesUsed: minutesUsed + 1 })));
  useEffect(() => {
    if (!isRunning) return;
    const timer = setInterval(() => count(), MINUTE);
    return () => clearInterval(timer);
  }, [isRunning]);
};

const useKeeping = ({ tabletop, keep, isKept }: LeadProps): Keeping => {
  const [state, setState] = useState<{ isBusy?: true; problem?: string }>({});
  const run = (answer: RoomAnswer) => {
    if (state.isBusy) return;
    setState({ isBusy: true });
    keep(tabletop!, answer.keeps!).then(
      () => setState({}),
      (error: unknown) => setState({ problem: messageOf(error) }),
    );
  };
  return {
    problem: state.problem,
    of: (answer) => {
      if (!answer.keeps || tabletop!.isSample) return null;
      return isKept(tabletop!, answer.keeps) ? 'kept' : () => run(answer);
    },
  };
};

/** A clicker has no digits, so Next moves a cursor over the cards, and its black-screen button chooses, as in the menu. */
const useChoice = ({ tabletop, shown, isWaiting, change }: LeadProps, isStill: boolean) => {
  const question = (isStill && shown?.step.question) || null;
  const [pointed, setPointed] = useState<{ at: unknown; index: number } | null>(null);
  const choice = question?.answers.find(({ id }) => id === tabletop!.choice) ?? null;
  const cursor = pointed?.at === question && !choice ? pointed.index : null;
  const point = (index: number | null) => setPointed(index === null ? null : { at: question, index });
  const choose = (index: number) => {
    if (!isWaiting) change(() => ({ choice: question!.answers[index].id }));
  };
  const onward = () => {
    if (choice)
      change(() => ({
        answers: { ...answersOf(shown!.step.past), [question!.id]: choice.id },
        choice: null,
      }));
    else point(((cursor ?? -1) + 1) % question!.answers.length);
  };
  const back = () => {
    const { past } = shown!.step;
    if (choice) {
      point(question!.answers.indexOf(choice));
      change(() => ({ choice: null }));
    } else if (past.length > 0)
      change(() => ({ answers: answersOf(past.slice(0, -1)), choice: past.at(-1)!.chosen.id }));
  };
  const keys: PresenterCommand[] = [
    ...(question?.answers ?? []).map(({ label }, i) => ({ label, key: String(i + 1), run: () => choose(i) })),
    ...(cursor === null
      ? []
      : ['B', 'Enter'].map((key) => ({ label: 'Choose', key, run: () => choose(cursor) }))),
  ];
  return { question, choice, cursor, choose, onward, back, keys };
};

const entriesOf = ({ step, tabletop }: Room, keeping: Keeping, showRecord: () => void): StageMenuEntry[] => [
  {
    id: 'record',
    label: step.question ? 'Notes and actions…' : 'Print the record…',
    about:
      'The participants, a note for each scene, and actions with their owners. They stay in this browser.',
    run: showRecord,
  },
  ...(step.question ? [] : endingOf(step, tabletop.deadlineHours).decisions).flatMap(({ answer }) => {
    const run = keeping.of(answer);
    const about = 'Changes the runbook of the open datacenter. Undo in the console takes it back.';
    return typeof run === 'function'
      ? { id: answer.id, label: `Keep in the runbook: ${answer.done}`, about, run }
      : [];
  }),
];

const dialogOf = (
  props: LeadProps,
  room: Room | null,
  record: (() => void) | null,
): Pick<Lead, 'dialog' | 'inDialog'> => {
  const { problem, opening, tabletop, change, isStored, onClose } = props;
  if (problem !== null)
    return {
      dialog: <ObstacleDialog {...{ problem, onClose }} />,
      inDialog: { next: onClose, back: onClose },
    };
  if (opening && tabletop)
    return {
      dialog: <OpeningDialog {...opening} {...{ tabletop, change, isStored, onClose }} />,
      inDialog: { next: opening.onStart },
    };
  if (!room || !record) return { dialog: null, inDialog: {} };
  return {
    dialog: <RecordDialog {...room} onClose={record} />,
    inDialog: { next: room.step.question ? record : printAsShown, back: record },
  };
};

export const useLead = (props: LeadProps): Lead => {
  const { address, tabletop, shown, isWaiting, change, isStored, opening } = props;
  const talk = shown?.talk ?? null;
  const isStill = useSyncExternalStore(talk?.position.subscribe ?? never, () => {
    const position = talk?.position.getState();
    return position !== undefined && position.at >= position.scene.to;
  });
  const [showsRecord, setShowsRecord] = useState(false);
  const asking = useChoice(props, isStill);
  const keeping = useKeeping(props);
  const room = tabletop && shown && { tabletop, step: shown.step, change, isStored };
  useMinutes(!opening && Boolean(room?.step.question), change);
  const onRecord = () => setShowsRecord(true);
  const unlessWaiting = (run: () => void) => () => isWaiting || run();
  const next = (onEnd: () => void) =>
    isStill ? (asking.question ? asking.onward() : onEnd()) : talk!.showAt(0);
  return {
    talk,
    address,
    clock: (onEnd) => ({
      back: { label: 'Back', icon: 'step-back', key: 'PageUp', run: unlessWaiting(asking.back) },
      next: { label: 'Next', icon: 'step', key: 'PageDown', run: unlessWaiting(() => next(onEnd)) },
    }),
    keys: asking.keys,
    entries: room ? entriesOf(room, keeping, onRecord) : [],
    draw: (position, buttons) => (
      <TabletopStage {...{ room: room!, position, asking, keeping, isWaiting, onRecord, buttons }} />
    ),
    notes: room && <Facilitator {...room} />,
    ...dialogOf(props, room, showsRecord ? () => setShowsRecord(false) : null),
  };
};
