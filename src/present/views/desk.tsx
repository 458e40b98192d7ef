/** The presenter's controls and notes, shown while the stage is in a second window. */
import { CommandButtons } from './command-buttons.tsx';
import { Forecast } from './forecast.tsx';
import { storyQuestionsOf } from './menu.ts';
import { Preparing } from './preparing.tsx';
import type { ScreenProps } from './screen.tsx';
import { StageMenu } from './stage-menu.tsx';
import { Stage } from './stage.tsx';
import { isClosing, type TalkPosition, type Talk } from './talk.ts';
import './desk.css';

function Buttons({ show, commands }: Pick<ScreenProps, 'show' | 'commands'>) {
  const { menu, back, pause, next, film, power, bringBack, black, leave } = commands;
  return (
    <div className="stage-desk-buttons">
      <CommandButtons
        commands={[menu, back, pause, next, film, black, commands.window, leave, power, bringBack]}
      />
      {show.fullScreen.hint && <strong role="alert">{show.fullScreen.hint}</strong>}
    </div>
  );
}

/** The presenter's bar below the console, which stays usable and has its own clock. */
export function DeskBar({ show, commands }: ScreenProps) {
  return (
    <section className="stage-desk" aria-label="Presenter">
      <Forecast show={show} />
      <Buttons show={show} commands={{ ...commands, pause: false }} />
    </section>
  );
}

function Notes({
  talk: { story, upcoming },
  position: { beat, aside, scene, at },
}: {
  talk: Talk;
  position: TalkPosition;
}) {
  const { title, say } = story.beats[beat];
  const next = story.beats.at(beat + 1);
  const ending = isClosing(scene)
    ? 'Next and Back move the slider. Esc opens the menu, which prints the handout.'
    : 'The story ends, and the menu opens.';
  const isFree = aside?.whatIf === null;
  return (
    <>
      <h2>
        {isFree
          ? 'Free play'
          : (aside?.whatIf?.question ?? `${beat + 1} of ${story.beats.length + upcoming.length}: ${title}`)}
      </h2>
      <p className="stage-say">{aside ? aside.whatIf?.answer : say}</p>
      {!isFree && at < scene.to && scene.result !== scene.screen && <p>Ends with: {scene.result}</p>}
      <h2>Next</h2>
      <p>
        {aside
          ? `Back to the story: ${title}`
          : next
            ? `${next.title}: ${next.screen}`
            : (upcoming.at(0) ?? ending)}
      </p>
    </>
  );
}

/** The presenter's view during a story. It replaces the console, whose datacenter is not the story's. */
export function PresenterDesk({ show, commands, menu }: ScreenProps) {
  const { talk, position, cover } = show;
  const questions = storyQuestionsOf(show).map((entry, i) => ({
    ...entry,
    label: `${i + 1}. ${entry.label}`,
  }));
  if (show.story.isLoading)
    return (
      <main className="stage-desk stage-desk-whole" aria-label="Presenter">
        <div className="stage-preview">
          <Preparing leave={commands.leave} progress={show.story.progress} />
        </div>
      </main>
    );
  return (
    <main className="stage-desk stage-desk-whole" aria-label="Presenter">
      <div className="stage-preview">
        {cover === 'menu' ? <StageMenu show={show} menu={menu} /> : <Stage show={show} commands={commands} />}
      </div>
      <section className="stage-notes" aria-label="Notes">
        {cover === 'black' && <h2>The audience sees a black screen.</h2>}
        {show.lead?.notes ?? (
          <>
            {talk && position && <Notes talk={talk} position={position} />}
            {questions.length > 0 && <h2>Questions</h2>}
            <CommandButtons commands={questions} />
            <h2>Forecast</h2>
            <Forecast show={show} />
          </>
        )}
      </section>
      <Buttons show={show} commands={commands} />
    </main>
  );
}
