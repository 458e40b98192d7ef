import { FULL_SCORE, HINT_PRICE, PASSING_SCORE } from '../../../domain/learn/drill.ts';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import { useClockText } from '../../../store/clock.ts';
import { Prose } from '../prose.tsx';
import { PageTop, Section } from './section.tsx';

export function Briefing({ drill }: { drill: ShownDrill }) {
  const clockText = useClockText();
  return (
    <>
      <PageTop label="Briefing">
        <p className="ui-muted">
          Level {drill.level} of 3, about {drill.takes}
        </p>
        <Prose text={drill.story} />
      </PageTop>
      <Section title="Your task">
        <Prose text={drill.task} />
      </Section>
      <Section title="Rules">
        <ul className="drill-bullets ui-muted">
          <li>
            You take over at {clockText(drill.takeoverMs)}, and the drill ends at {clockText(drill.endMs)}.
            The clock waits until you choose Start.
          </li>
          <li>Work in the console. It shows only what an administrator would see.</li>
          <li>Pausing, speeding up and finishing early cost nothing.</li>
          <li>
            {PASSING_SCORE} of {FULL_SCORE} points pass.
            {drill.hintsLeft > 0 && ` A hint costs ${HINT_PRICE}.`}
          </li>
        </ul>
      </Section>
    </>
  );
}
