/** A one-page handout for a story with a closing board. It is always rendered for printing, but never visible on screen. */
import type { PlayedStory } from '../../../simulation/domain/replay/story.ts';
import { isClosing, sceneWithHourCost } from '../talk.ts';
import { ClosingBoard } from './board.tsx';
import '../../../console/ui/print.css';
import './handout.css';

export function Handout({ story, hour }: { story: PlayedStory; hour: number | undefined }) {
  const closing = story.beats.findLast(isClosing);
  if (!closing) return null;
  const questions = story.beats.flatMap(({ whatIfs }) => whatIfs);
  return (
    <article className="stage-handout ui-printed" aria-label="Handout">
      <h1>{story.title}</h1>
      <h2>{closing.screen}</h2>
      <div className="stage">
        <ClosingBoard insurance={closing.insurance!} hour={hour} />
      </div>
      <h2>What we saw</h2>
      <ol>
        {story.beats
          .filter((beat) => beat !== closing)
          .map(({ screen, result }, i) => (
            <li key={i}>
              {screen} {result !== screen && <b>{result}</b>}
            </li>
          ))}
      </ol>
      {questions.length > 0 && <h2>Questions</h2>}
      <ul>
        {questions.map(({ question, scene }, i) => (
          <li key={i}>
            {question} <b>{sceneWithHourCost(scene, hour).result}</b>
          </li>
        ))}
      </ul>
      <p>
        Simulated by Failover Lab. An outage costs only the work that stops, and less outside office hours.
        The average year counts all kinds of failure, and restarts for updates. Prices are estimates before
        tax, with purchases spread over their term, and include licenses, support and operation. Get a quote
        before you decide.
      </p>
    </article>
  );
}
