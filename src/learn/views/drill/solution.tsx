/** The drill panel's page while the console plays the solution. */
import { useExerciseRequest } from '../../../console/api-hooks/exercise.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Marked } from '../prose.tsx';
import { Goals } from './board/goals.tsx';
import { Log, useLog } from './board/log.tsx';
import { PageTop, DrillSection } from './section.tsx';
import { useLeftUntil } from './time-left.ts';

export function Solution({ drill }: { drill: ShownDrill }) {
  const runAction = useExerciseRequest();
  const isOver = useLeftUntil(drill.endMs) === 0;
  const entries = useLog({ ...drill, hints: [] }).filter(({ key }) => key !== 'start');
  const steps = drill.debrief?.verdict.solution ?? [];
  return (
    <>
      <PageTop label="Solution">
        <p>
          {isOver
            ? 'The solution has ended. Drag the time strip to look at any moment of it.'
            : 'The console is playing the solution. Your score stays as it is.'}
        </p>
        <div className="drill-buttons">
          <Button aria-disabled={isOver} onClick={() => !isOver && void runAction({ kind: 'skip' })}>
            Next step
          </Button>
          <Button aria-disabled={isOver} onClick={() => !isOver && void runAction({ kind: 'finish' })}>
            Skip to the end
          </Button>
        </div>
      </PageTop>
      {steps.length > 0 && (
        <DrillSection title="Steps">
          <ol className="drill-rows">
            {steps.map((step, index) => (
              <li key={index}>
                <div>
                  <Marked text={step} />
                </div>
              </li>
            ))}
          </ol>
        </DrillSection>
      )}
      <DrillSection title="Goals">
        <Goals drill={drill} />
      </DrillSection>
      {entries.length > 0 && (
        <DrillSection title="Log">
          <Log entries={entries} endMs={drill.endMs} />
        </DrillSection>
      )}
    </>
  );
}
