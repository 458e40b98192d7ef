/** The pages of the panel while the clock can run: the learner's attempt, and the solution. */
import { useTransport } from '../../../client/commands.ts';
import { useExerciseOrder } from '../../../client/exercise.ts';
import { FULL_SCORE } from '../../../domain/learn/drill.ts';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { Button } from '../../../ui/button.tsx';
import { LinkButton } from '../../../ui/link-button.tsx';
import { StatusBadge } from '../../../ui/status-badge.tsx';
import { Marked, Prose } from '../prose.tsx';
import { Checks } from './checks.tsx';
import { Hints } from './hints.tsx';
import { Questions } from './questions.tsx';
import { Repairs } from './repairs.tsx';
import { Figure, PageTop, Section } from './section.tsx';
import { countdownText, useLeftUntil } from './time-left.ts';

type Props = { drill: ShownDrill };

function TimeLeft({ drill }: Props) {
  return <Figure name="Time left">{countdownText(useLeftUntil(drill.endMs))}</Figure>;
}

function Paused() {
  const isPaused = useDatacenter(({ transport, past }) => transport.mode === 'paused' && past === null);
  const { mutate } = useTransport();
  return (
    isPaused && (
      <p className="ui-muted">
        The clock is paused. <LinkButton onClick={() => mutate({ kind: 'play' })}>Resume</LinkButton>
      </p>
    )
  );
}

export function Running({ drill }: Props) {
  const isOpen = drill.phase === 'running';
  return (
    <>
      <PageTop label="Task">
        <dl className="drill-figures">
          <TimeLeft drill={drill} />
          <Figure name="Still possible">
            {drill.score} <small>of {FULL_SCORE} points</small>
          </Figure>
        </dl>
        <Prose text={drill.task} />
        <details className="drill-story">
          <summary>What happened before</summary>
          <Prose text={drill.story} />
        </details>
        {isOpen ? <Paused /> : <StatusBadge status="busy" text="The rest of the time is passing" />}
      </PageTop>
      <Checks checks={drill.checks} />
      {isOpen && (
        <>
          <Questions questions={drill.questions} />
          <Repairs repairs={drill.repairs} endMs={drill.endMs} canRequest />
          <Hints hints={drill.hints} left={drill.hintsLeft} />
        </>
      )}
    </>
  );
}

export function Solution({ drill }: Props) {
  const order = useExerciseOrder();
  const isOver = useLeftUntil(drill.endMs) === 0;
  const steps = drill.debrief?.verdict.solution ?? [];
  return (
    <>
      <PageTop label="Solution">
        <dl className="drill-figures">
          <TimeLeft drill={drill} />
        </dl>
        <p>
          {isOver
            ? 'The solution has ended. Drag the time strip to look at any moment of it.'
            : 'The console is playing the solution. Your score stays as it is.'}
        </p>
        {!isOver && <Paused />}
      </PageTop>
      {steps.length > 0 && (
        <Section title="Steps">
          <ol className="drill-bullets">
            {steps.map((step, index) => (
              <li key={index}>
                <Marked text={step} />
              </li>
            ))}
          </ol>
        </Section>
      )}
      <Checks checks={drill.checks} />
      <Repairs repairs={drill.repairs.filter(({ endsAt }) => endsAt !== null)} endMs={drill.endMs} />
      <div>
        <Button aria-disabled={isOver} onClick={() => !isOver && void order({ kind: 'finish' })}>
          Skip to the end
        </Button>
      </div>
    </>
  );
}
