/** An exercise on the stage: the picture beside a question, and at the end the result. */
import type { ReactNode } from 'react';
import { Bar } from '../../../console/ui/controls/bar.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Scenery } from '../../views/scenery.tsx';
import { StageHead } from '../../views/stage.tsx';
import type { TalkPosition } from '../../views/talk.ts';
import type { ShownFigure } from '../../views/use-caption.ts';
import { clockAt, waitAt } from '../model/clock.ts';
import { endingOf, type Ending } from '../model/ending.ts';
import type { RoomAnswer, TabletopStep } from '../model/tabletop.ts';
import { EndingBoard } from './ending.tsx';
import { QuestionCards, type Asking } from './question.tsx';
import type { Room } from './room.ts';
import './stage.css';

/** `of` returns the function that keeps an answer in the runbook, or null if it cannot be kept. */
export type Keeping = {
  of: (answer: RoomAnswer) => (() => void) | 'kept' | null;
  problem: string | undefined;
};

type StageProps = {
  room: Room;
  position: TalkPosition;
  asking: Asking & { onward: () => void };
  keeping: Keeping;
  isWaiting: boolean;
  onRecord: () => void;
  buttons: ReactNode;
};

const ignore = () => {};

const clockFigures = (step: TabletopStep, ms: number): ShownFigure[] => {
  const { time, weekday, day } = clockAt(step, ms);
  return [
    { value: time, label: `${weekday}, day ${day}`, isBad: false },
    ...(ms > 0 ? [waitAt(step, ms)] : []),
  ];
};

const costFigures = ({ costs }: Ending): ShownFigure[] =>
  [
    { value: costs.ours, label: 'lost with our decisions' },
    { value: costs.planned, label: 'lost with the runbook' },
  ].flatMap(({ value, label }) => (value === null ? [] : { value, label, isBad: false }));

/** While time passes, the sentence is the last decision. */
const passingText = ({ past, title }: TabletopStep): string => {
  const last = past.at(-1);
  return last
    ? `${last.chosen.inputs || last.chosen.toldAt ? '' : `${last.title}: `}${last.chosen.done}.`
    : title;
};

function Scenes({ step: { past, question, upcoming } }: { step: TabletopStep }) {
  const titles = [
    ...past.map(({ title }) => title),
    ...(question ? [question.title] : []),
    ...upcoming,
    'Result',
  ];
  return (
    <ol className="stage-beats tabletop-scenes" aria-label="Scenes">
      {titles.map((title, i) => (
        <li key={title} aria-current={i === past.length ? 'step' : undefined}>
          <Bar fraction={Number(i <= past.length)} />
          <span>{title}</span>
        </li>
      ))}
    </ol>
  );
}

export function TabletopStage({
  room: { step, tabletop },
  position,
  asking,
  keeping,
  isWaiting,
  onRecord,
  buttons,
}: StageProps) {
  const { question, choice } = asking;
  const ending =
    position.at >= position.scene.to && !step.question ? endingOf(step, tabletop.deadlineHours) : null;
  return (
    <div
      className="stage tabletop"
      data-scene={ending ? 'result' : question?.id}
      aria-busy={isWaiting || undefined}
    >
      <StageHead
        sentence={ending?.headline ?? question?.news ?? passingText(step)}
        figures={[]}
        leading={ending ? costFigures(ending) : clockFigures(step, position.at - step.failsAt)}
      />
      {ending ? (
        <EndingBoard {...{ ending, step, keeping }} />
      ) : (
        <div className="tabletop-middle">
          <Scenery position={position} selected={null} onPick={ignore} />
          <QuestionCards {...asking} currency={step.currency} />
        </div>
      )}
      <div className="stage-foot">
        <Scenes step={step} />
        {ending ? (
          <Button look="primary" icon="print" onClick={onRecord}>
            Print the record…
          </Button>
        ) : (
          <Button look="primary" disabled={!choice || isWaiting} onClick={asking.onward}>
            {isWaiting ? 'Preparing…' : 'Continue'}
          </Button>
        )}
        {buttons}
      </div>
    </div>
  );
}
