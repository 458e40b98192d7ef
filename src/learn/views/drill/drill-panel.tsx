/** The panel beside the console that guides a drill from the ticket to the debrief. */
import { useEffect, type ReactNode } from 'react';
import { useStartAgain } from '../../../console/api-hooks/commands.ts';
import { useExerciseRequest } from '../../../console/api-hooks/exercise.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { LearnPanel } from '../panel.tsx';
import { recordScore } from '../progress-store.ts';
import { Board } from './board/board.tsx';
import { Debrief } from './debrief.tsx';
import { useEarlierScore } from './earlier-score.ts';
import { DrillNews } from './news.tsx';
import { Solution } from './solution.tsx';
import type { RecoveryTools } from './texts/recovery-steps.ts';
import './drill.css';

type DrillPanelProps = {
  drill: ShownDrill;
  /** Shows a moment of the attempt in the console. */
  onShow: (at: SimMs) => void;
  /** The button that leads the learner on after the debrief. */
  next: { label: string; run: () => void };
  onLeave: () => void;
  onOpen: RecoveryTools['onOpen'];
  notice?: ReactNode;
  /** The form that saves the result for a trainer. */
  children?: ReactNode;
};

export function DrillPanel({ drill, onShow, next, onLeave, onOpen, notice, children }: DrillPanelProps) {
  const { phase, isRetry, learner, debrief } = drill;
  const id = drill.id ?? drill.identity;
  const runAction = useExerciseRequest();
  const notify = useNotify();
  const restart = useStartAgain();
  const earlier = useEarlierScore(drill);
  const score = learner === undefined && !earlier ? debrief?.verdict.score : undefined;
  useEffect(() => {
    if (score !== undefined && !isRetry) recordScore(id, score);
  }, [id, score, isRetry]);

  const confirmed = {
    finish: () => void runAction({ kind: 'finish' }),
    again: () =>
      restart.mutate(
        {},
        {
          onError: ({ title, detail, next }) => notify({ kind: 'error', title, text: detail, next }),
        },
      ),
    leave: onLeave,
  };
  const kicker = (): string => {
    if (phase === 'solution') return 'Solution';
    if (learner !== undefined) return `Result of ${learner}`;
    return isRetry ? 'Debrief, second try' : 'Debrief';
  };
  const solutionButtons = (
    <>
      <Button onClick={confirmed.again}>Start again</Button>
      <Button look="primary" onClick={() => void runAction({ kind: 'review' })}>
        Back to the debrief
      </Button>
    </>
  );

  return (
    <>
      {debrief ? (
        <LearnPanel
          kicker={kicker()}
          title={drill.title}
          leaveLabel="Leave the drill"
          onLeave={onLeave}
          footer={phase === 'solution' && solutionButtons}
        >
          {phase === 'solution' ? (
            <Solution drill={drill} />
          ) : (
            <Debrief
              drill={drill}
              debrief={debrief}
              onShow={onShow}
              next={next}
              onAgain={confirmed.again}
              notice={notice}
            >
              {children}
            </Debrief>
          )}
        </LearnPanel>
      ) : (
        <Board drill={drill} on={confirmed} onOpen={onOpen} />
      )}
      <DrillNews drill={drill} />
    </>
  );
}
