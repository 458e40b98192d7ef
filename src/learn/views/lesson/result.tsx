/** Shows the result of a lesson step, and what would have happened under other conditions. */
import { useState, type ReactNode } from 'react';
import type { Lesson, PlayedHalf, StepResult } from '../../model/lesson.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Prose } from '../prose.tsx';
import { scrollIntoViewRef } from './stage.tsx';

/** Plain explanations for the labels of the console's phase bars. */
const MEANINGS: Partial<Record<string, string>> = {
  Detection: 'The other nodes notice the loss',
  Unmonitored: 'The cluster waits for the node',
  Owner: 'Another node takes over the machine',
  Disk: 'Another node takes over the disk',
  Boot: 'Windows boots',
  App: 'The application starts',
  'Save memory': 'The memory is saved',
  'Restore memory': 'The memory is restored',
  Pause: 'The guest pauses',
};

export function LessonResult({ result: { text, outages } }: { result: StepResult }) {
  const longest = Math.max(1, ...outages.flatMap(({ phases }) => phases.map(({ ms }) => ms)));
  return (
    <>
      <Prose text={text} />
      {outages.map(({ name, phases }) => (
        <table key={name} className="lesson-phases">
          <caption className={outages.length > 1 ? undefined : 'ui-visually-hidden'}>{name}</caption>
          <tbody>
            {phases.map(({ label, ms, tone }, index) => (
              <tr key={index}>
                <th scope="row">
                  {MEANINGS[label] ?? label}
                  <span data-tone={tone} style={{ width: `${(100 * ms) / longest}%` }} />
                </th>
                <td>{formatDuration(ms)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </>
  );
}

/** Resolves to null if the run could not be played. */
type Play<T> = () => Promise<T | null>;

type PlayedQuestionProps<T> = { question: string; play: Play<T>; children: (played: T) => ReactNode };

/** A question whose answer is simulated when the learner clicks it. */
function PlayedQuestion<T>({ question, play, children }: PlayedQuestionProps<T>) {
  const [played, setPlayed] = useState<T | null>(null);
  return (
    <>
      <Button
        icon="why"
        aria-expanded={played !== null}
        onClick={() => (played ? setPlayed(null) : void play().then(setPlayed))}
      >
        {question}
      </Button>
      {played && children(played)}
    </>
  );
}

export function On2008({ play }: { play: Play<StepResult> }) {
  return (
    <PlayedQuestion question="And on Windows Server 2008?" play={play}>
      {(result) => (
        <div className="lesson-note lesson-stage" ref={scrollIntoViewRef}>
          <LessonResult result={result} />
        </div>
      )}
    </PlayedQuestion>
  );
}

type WhatIfProps = { whatIf: NonNullable<Lesson['whatIf']>; play: Play<PlayedHalf[]> };

export function WhatIf({ whatIf: { question, text }, play }: WhatIfProps) {
  return (
    <PlayedQuestion question={question} play={play}>
      {(halves) => (
        <figure className="lesson-halves" ref={scrollIntoViewRef}>
          {halves.map(({ label, running }) => (
            <div key={label}>
              <strong>{label} runs</strong>
              <ul aria-label={label}>
                {running.map(({ vm, isCopy }) => (
                  <li key={vm} data-copy={isCopy || undefined}>
                    {vm} <small>{isCopy ? 'second copy' : 'as before'}</small>
                  </li>
                ))}
              </ul>
            </div>
          ))}
          <figcaption>{text}</figcaption>
        </figure>
      )}
    </PlayedQuestion>
  );
}
