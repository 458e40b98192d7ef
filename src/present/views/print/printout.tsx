/** What a story prints: its handout, or a slide for each beat, which shows the stage as that beat ends. */
import { useEffect } from 'react';
import type { PlayedStory } from '../../../simulation/domain/replay/story.ts';
import { DatacenterProvider } from '../../../console/store/hooks.tsx';
import { Handout } from '../closing/handout.tsx';
import { leadingInStory } from '../leading-figures.ts';
import { Scenery } from '../scenery.tsx';
import { StageHead } from '../stage.tsx';
import { isBoard, type TalkPosition } from '../talk.ts';
import './slides.css';

export type PrintoutProps = {
  story: PlayedStory;
  hour: number | undefined;
  form: 'handout' | 'slides' | 'notes';
  stills: readonly TalkPosition[];
  onDrawn?: () => void;
};

const ignore = () => {};

function Slide({ story, position }: { story: PlayedStory; position: TalkPosition }) {
  const { scene, beat, figures, seekableRun } = position;
  return (
    <DatacenterProvider store={seekableRun.store}>
      <div className="stage" data-board={isBoard(scene) || undefined}>
        <StageHead
          sentence={scene.result}
          figures={isBoard(scene) ? null : figures}
          leading={leadingInStory(position)}
        />
        <Scenery position={position} selected={null} onPick={ignore} />
        <div className="stage-foot">
          {/* The audience of the stage has seen how the beat began. A reader has not. */}
          <p>{scene.screen === scene.result ? story.title : scene.screen}</p>
          {beat + 1} of {story.beats.length}
        </div>
      </div>
    </DatacenterProvider>
  );
}

export function Printout({ story, hour, form, stills, onDrawn }: PrintoutProps) {
  useEffect(() => onDrawn?.(), [onDrawn]);
  if (form === 'handout') return <Handout story={story} hour={hour} />;
  return (
    <article className="stage-slides ui-printed" aria-label="Slides">
      {stills.map((position, i) => (
        <section key={i}>
          <div>
            <Slide story={story} position={position} />
          </div>
          {form === 'notes' && <p>{story.beats[i].say}</p>}
        </section>
      ))}
    </article>
  );
}
