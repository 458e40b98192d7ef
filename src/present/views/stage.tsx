/** What the audience sees: one sentence, a few figures, the picture. */
import { Fragment, type ReactNode } from 'react';
import { useBusinessImpact, useWork } from '../../console/api-hooks/impact.ts';
import type { BusinessImpact } from '../../simulation/domain/services/business-impact.ts';
import { useNow } from '../../console/store/hooks.tsx';
import { StageFigures } from './figures.tsx';
import { leadingFigures, leadingInStory } from './leading-figures.ts';
import { Scenery } from './scenery.tsx';
import { LiveFoot, StoryFoot } from './stage-foot.tsx';
import { isBoard, type TalkPosition } from './talk.ts';
import { useCaption, type ShownFigure } from './use-caption.ts';
import { useCard } from './use-card.tsx';
import type { PresenterCommands } from './use-commands.ts';
import type { PresentationState } from './use-presentation.ts';
import { wholeFigures } from '../../console/ui/text/whole-figures.ts';
import './stage.css';
import './small-screens.css';

/** Splits a text after its first sentence, so that lines prefer to break there, and keeps each number with its unit. */
const partsOf = (text: string): string[] => wholeFigures(text).split(/(?<=^[^.]*\.) /);

/**
 * Lowercase letters per line in the largest font and in the next smaller one, depending on the figures beside the
 * sentence.
 */
const LINE = { led: [30, 37], narrow: [34, 42], wide: [43, 54] };

/**
 * Estimates a text's width in lowercase letters. Capitals count extra, because uppercase names are much wider than
 * words.
 */
const widthOf = (text: string): number => text.length + 0.35 * text.replaceAll(/[^A-Z]/g, '').length;

/**
 * Returns the length class that sets a sentence's font size. The header fits two lines of the largest font, or three of
 * the next.
 */
const lengthOf = (text: string, room: keyof typeof LINE) => {
  const [largest, next] = LINE[room].map((line) =>
    partsOf(text).reduce((sum, part) => sum + Math.ceil(widthOf(part) / line), 0),
  );
  return text.length > 100 || next > 3 ? 'longest' : largest > 2 ? 'long' : undefined;
};

const storyCaption = ({
  scene,
  at,
  figures,
}: TalkPosition): { sentence: string; figures: ShownFigure[] } => ({
  sentence: at < scene.to ? scene.screen : scene.result,
  figures,
});

/** Returns the business impact of a question from the audience during a story, or else that of the open datacenter. */
const impactAt = (position: TalkPosition | null, ofOpen: BusinessImpact | undefined) =>
  position ? (position.impact ?? position.seekableRun.businessImpact()) : ofOpen;

/** `figures` is null above a board, which has its own. */
type HeadProps = {
  sentence: string;
  figures: readonly ShownFigure[] | null;
  leading: readonly ShownFigure[];
  isLive?: boolean;
};

export function StageHead({ sentence, figures, leading, isLive }: HeadProps) {
  const room = leading.length > 0 ? 'led' : figures?.length ? 'narrow' : 'wide';
  return (
    <div className="stage-head">
      <h1 data-length={lengthOf(sentence, room)} aria-live="polite" aria-atomic="true">
        {partsOf(sentence).map((part) => (
          <Fragment key={part}>
            <span>{part}</span>{' '}
          </Fragment>
        ))}
      </h1>
      {figures && <StageFigures figures={figures} leading={leading} isLive={isLive} />}
    </div>
  );
}

type StageProps = { show: PresentationState; commands: PresenterCommands; children?: ReactNode };

/** `children` go at the end of the footer. */
export function Stage(props: StageProps) {
  const { lead, position } = props.show;
  return lead && position ? lead.draw(position, props.children) : <StoryStage {...props} />;
}

function StoryStage({ show, commands, children }: StageProps) {
  const { talk, position, selected } = show;
  const { pick, card } = useCard(show, commands.power);
  const ofOpen = useBusinessImpact(position === null);
  const hasStoryCaption = position !== null && position.aside?.whatIf !== null;
  const live = useCaption(position === null, hasStoryCaption ? undefined : impactAt(position, ofOpen));
  const { sentence, figures } = hasStoryCaption ? storyCaption(position) : live;
  const hasBoard = position !== null && isBoard(position.scene);
  const work = useWork(position === null);
  const now = useNow();
  const leading = hasStoryCaption
    ? leadingInStory(position)
    : leadingFigures(position ? position.impact : ofOpen, now, live.showsIncident);
  return (
    <div
      className="stage"
      data-board={hasBoard || undefined}
      data-beat={position ? position.beat + 1 : undefined}
      data-at={position?.at}
    >
      <StageHead
        sentence={sentence}
        figures={hasBoard ? null : figures}
        leading={leading}
        isLive={!hasStoryCaption}
      />
      <Scenery
        position={position}
        work={work}
        selected={selected}
        onPick={pick}
        onHour={(hour) => talk?.setHour(hour)}
      />
      {card}
      {talk && position ? (
        <StoryFoot talk={talk} position={position}>
          {children}
        </StoryFoot>
      ) : (
        <LiveFoot detail={live.detail} show={show}>
          {children}
        </LiveFoot>
      )}
    </div>
  );
}
