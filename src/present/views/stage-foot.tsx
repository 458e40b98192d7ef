/** The footer of the stage: the position in the talk, and the playback speed. */
import type { ReactNode } from 'react';
import { isStuck } from '../../console/view-models/outages/down.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { Bar } from '../../console/ui/controls/bar.tsx';
import { formatCount } from '../../lib/format/format.ts';
import type { TalkPosition, Talk } from './talk.ts';
import type { PresentationState } from './use-presentation.ts';
import { nextStepText } from '../../console/view-models/problems/to-do.ts';

const speedText = (speed: number | 'max', isFilm: boolean): string =>
  speed === 'max' ? 'Maximum' : `${isFilm && speed < 1_000 ? 'Film ' : ''}${formatCount(Math.round(speed))}×`;

const INVITATION = 'Click anything to break it, or use the arrow keys and Enter.';

export function LiveFoot({
  detail,
  show,
  children,
}: {
  detail: string;
  show: PresentationState;
  children: ReactNode;
}) {
  const { isFilm, isReadOnly, refusal } = show;
  const isIntact = useDatacenter(
    ({ tables, isRedacted, diagnosis }) => tables.faults.size === 0 && !isRedacted && !isStuck(diagnosis),
  );
  const { mode, speed, filmSpeed } = useDatacenter(({ transport }) => transport);
  const isPast = useDatacenter(({ past }) => past !== null);
  const nextStep = useDatacenter(nextStepText);
  return (
    <div className="stage-foot">
      {refusal === null ? (
        <p data-may-cut>
          {nextStep ?? detail} {isIntact && nextStep === null && !isReadOnly && !isPast && INVITATION}
        </p>
      ) : (
        <p key="refusal" role="alert" title={refusal} data-may-cut>
          {refusal}
        </p>
      )}
      {isPast && <p className="stage-badge">Replay</p>}
      <p className="stage-badge">{mode === 'paused' ? 'Paused' : speedText(filmSpeed ?? speed, isFilm)}</p>
      {children}
    </div>
  );
}

/** With more beats, only the current one has room for its title. */
const MAX_TITLES = 8;

function Beats({ talk, position: { beat, scene, at } }: { talk: Talk; position: TalkPosition }) {
  const titles = [...talk.story.beats.map(({ title }) => title), ...talk.upcoming];
  const played = at >= scene.to ? 1 : (at - scene.playsFrom) / (scene.to - scene.playsFrom);
  return (
    <nav className="stage-beats" aria-label="Beats">
      {titles.map((title, i) => (
        <button
          key={i}
          type="button"
          aria-label={title}
          aria-current={i === beat ? 'step' : undefined}
          onClick={() => talk.whenReady(i, (ready) => ready.play(i))}
        >
          <Bar fraction={i === beat ? played : Number(i < beat)} />
          {(titles.length <= MAX_TITLES || i === beat) && <span>{title}</span>}
        </button>
      ))}
    </nav>
  );
}

export function StoryFoot({
  talk,
  position,
  children,
}: {
  talk: Talk;
  position: TalkPosition;
  children: ReactNode;
}) {
  const { aside, scene, at, isPlaying, isWaiting, speed } = position;
  const isOver = at >= scene.to;
  const pace = isPlaying ? speedText(speed, scene.pace === 'film') : 'Paused';
  return (
    <div className="stage-foot" aria-busy={!talk.isComplete || undefined}>
      {aside ? (
        <p>
          <b>{aside.whatIf?.question ?? 'Free play: click a host to cut or restore its power.'}</b>{' '}
          {(isOver || !aside.whatIf) && 'Next returns to the story.'}
        </p>
      ) : (
        <Beats talk={talk} position={position} />
      )}
      <p className="stage-badge">{isWaiting ? 'Preparing…' : isOver ? null : pace}</p>
      {children}
    </div>
  );
}
