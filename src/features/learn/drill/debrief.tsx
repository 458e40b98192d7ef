import type { ReactNode } from 'react';
import { useExerciseOrder } from '../../../client/exercise.ts';
import type { CostliestMoment, Verdict, VerdictRow } from '../../../domain/learn/attempt.ts';
import { FULL_SCORE, PASSING_SCORE } from '../../../domain/learn/drill.ts';
import type { Debrief as Judged, ShownDrill } from '../../../domain/learn/exercise.ts';
import { formatCount, formatDuration } from '../../../format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { Button } from '../../../ui/button.tsx';
import { StatusBadge, StatusShape } from '../../../ui/status-badge.tsx';
import { Marked, Prose } from '../prose.tsx';
import { OUTCOMES } from './repairs.tsx';
import { Figure, PageTop, Section } from './section.tsx';

const downtimeText = (ms: number, stillDown?: number): string =>
  stillDown ? `${formatCount(stillDown)} still down` : ms === 0 ? 'None' : formatDuration(ms);

function Score({ verdict, isRetry }: { verdict: Verdict; isRetry: boolean }) {
  const { score, passed, downtimeMs, parMs, stillDown, parStillDown } = verdict;
  return (
    <PageTop label="Result">
      <dl className="drill-figures">
        <Figure name="Score">
          {score} <small>of {FULL_SCORE}</small>
        </Figure>
        <Figure name="Result">
          <StatusBadge status={passed ? 'good' : 'error'} text={passed ? 'Passed' : 'Not passed'} />
        </Figure>
      </dl>
      <p className="ui-muted">
        {!passed && `${PASSING_SCORE} points pass. `}
        {isRetry
          ? 'You had seen the debrief, so this score is not recorded.'
          : 'Learn keeps your best score.'}
      </p>
      {downtimeMs + parMs > 0 && (
        <>
          <dl className="drill-figures" data-small>
            <Figure name="Your downtime">{downtimeText(downtimeMs, stillDown)}</Figure>
            <Figure name="Par">{downtimeText(parMs, parStillDown)}</Figure>
          </dl>
          <p className="drill-detail">
            All virtual machines together, since you took over. The par is that of the model solution, which
            is not always the fastest way.
          </p>
        </>
      )}
    </PageTop>
  );
}

function Row({ text, points, of, reason }: VerdictRow) {
  const [status, title] =
    points >= of
      ? (['good', 'All points'] as const)
      : points > 0
        ? (['warning', 'Some points'] as const)
        : (['error', 'No points'] as const);
  return (
    <li>
      <StatusShape status={points < 0 ? 'info' : status} title={points < 0 ? 'Deducted' : title} />
      <div>
        <Marked text={text} />
        <div className="drill-detail">
          <Prose text={reason} />
        </div>
      </div>
      <span className="drill-points">{points < 0 ? `−${-points}` : `${points} of ${of}`}</span>
    </li>
  );
}

type DebriefProps = {
  drill: ShownDrill;
  debrief: Judged;
  onShow: (moment: CostliestMoment) => void;
  children: ReactNode;
};

export function Debrief({ drill, debrief: { verdict, text }, onShow, children }: DebriefProps) {
  const order = useExerciseOrder();
  const clockText = useClockText();
  const { passed, cause, mistakes, costliest, rows, repairs } = verdict;
  // A learner who failed asks first where the points went.
  const lesson = (
    <>
      {text && (
        <Section title="What to remember">
          <Prose text={text} />
        </Section>
      )}
      <div>
        <Button icon="play" onClick={() => void order({ kind: 'solution' })}>
          Play the solution
        </Button>
      </div>
    </>
  );
  return (
    <>
      <Score verdict={verdict} isRetry={drill.isRetry} />
      {cause && (
        <Section title="The hidden cause">
          <Prose text={cause} />
        </Section>
      )}
      {mistakes.map(({ title, feedback }, index) => (
        <div key={index} className="drill-mistake">
          <Section title={title}>
            <Prose text={feedback} />
          </Section>
        </div>
      ))}
      {passed && lesson}
      {costliest && (
        <Section title="The moment that cost most">
          <p>{costliest.text}</p>
          <div className="drill-buttons">
            <Button onClick={() => onShow(costliest)}>Show me</Button>
            <Button onClick={() => void order({ kind: 'retry', at: costliest.retryAt })}>
              Try again from here
            </Button>
          </div>
          <p className="drill-detail">
            The try begins at {clockText(costliest.retryAt)}, while this extra downtime can still be avoided.
            Its score is not recorded.
          </p>
        </Section>
      )}
      <Section title="Points">
        <ul className="drill-rows">
          {rows.map((row, index) => (
            <Row key={index} {...row} />
          ))}
        </ul>
      </Section>
      {repairs.length > 0 && (
        <Section title="Repairs that you requested">
          <ul className="drill-rows">
            {repairs.map((repair, index) => (
              <li key={index}>
                <div>
                  <Marked text={repair.text} />
                  <p className="drill-detail">
                    <StatusBadge {...OUTCOMES[repair.outcome]} />
                  </p>
                </div>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {!passed && lesson}
      {!drill.isRetry && children && (
        <Section title="Only if a trainer asks for your result">{children}</Section>
      )}
    </>
  );
}
