import { Button } from '../../console/ui/controls/button.tsx';
import { SketchView } from '../../console/components/sketch/sketch.tsx';
import { Icon } from '../../console/ui/controls/icons.tsx';
import { ALL_STORIES, entryAt, type StageMenuEntry, type StageMenuSection } from './menu.ts';
import type { PresentationState } from './use-presentation.ts';
import './stage-menu.css';

/** A text with more characters than this, such as a plan, takes the space of the hint below it. */
const LONG = 130;

const focus = (button: HTMLElement | null) => button?.focus();

type EntriesProps = {
  section: StageMenuSection;
  current: string;
  onPoint: (id: string) => void;
  hasCards: boolean;
};

function Picture({ picture }: Required<Pick<StageMenuEntry, 'picture'>>) {
  return (
    <i className="stage-menu-picture">
      {typeof picture === 'string' ? <Icon name={picture} /> : <SketchView designs={picture} />}
    </i>
  );
}

function Entries({ section: { title, entries }, current, onPoint, hasCards }: EntriesProps) {
  const hasTopics = title === ALL_STORIES;
  const hasPictures = entries.every(({ picture }) => picture);
  return (
    <section aria-label={title}>
      {!hasCards && !hasTopics && <h2>{title}</h2>}
      <div className={hasTopics ? 'stage-topics' : undefined}>
        {Array.from(
          Map.groupBy(entries, ({ topic }) => hasTopics && topic),
          ([heading, members]) => (
            <div key={members[0].id}>
              {heading && <h2>{heading}</h2>}
              {members.map(({ id, label, key, topic, picture, run }) => (
                <button
                  key={id}
                  type="button"
                  ref={id === current ? focus : null}
                  // `ui-selected` would take the colors out of a picture.
                  className={id !== current ? undefined : hasPictures ? 'stage-current' : 'ui-selected'}
                  aria-keyshortcuts={key}
                  aria-describedby="stage-about"
                  onFocus={() => onPoint(id)}
                  onPointerMove={() => onPoint(id)}
                  onClick={run}
                >
                  {hasPictures && <Picture picture={picture!} />}
                  <span>{label}</span> {key && <kbd aria-hidden="true">{key}</kbd>}
                  {hasCards && topic && <small>{topic}</small>}
                </button>
              ))}
            </div>
          ),
        )}
      </div>
    </section>
  );
}

export function StageMenu({
  show: { section: only, cursor, setCursor, problem, talk, setCover, leave, isOpening },
  menu,
}: {
  show: PresentationState;
  menu: readonly StageMenuSection[];
}) {
  const current = entryAt(menu, cursor);
  const hasCards = isOpening && only === null;
  return (
    <div className={hasCards ? 'stage stage-menu stage-cards' : 'stage stage-menu'}>
      <div className="stage-menu-head">
        <h1>
          {talk?.story.title ??
            (only === null || only === ALL_STORIES ? 'Choose a story' : 'Choose a way back')}
        </h1>
        {!hasCards && <Button onClick={() => setCover(null)}>Close the menu</Button>}
        <Button onClick={leave}>Leave</Button>
      </div>
      <nav aria-label="Stories and menu">
        {Array.from(
          Map.groupBy(menu, ({ title, column = title }) => column),
          ([column, sections]) => (
            <div key={column}>
              {sections.map((section) => (
                <Entries
                  key={section.title}
                  section={section}
                  current={current.id}
                  onPoint={setCursor}
                  hasCards={hasCards}
                />
              ))}
            </div>
          ),
        )}
      </nav>
      <div className="stage-menu-foot">
        <p id="stage-about">{current.about !== problem && current.about}</p>
        {problem !== null && <p role="alert">{problem}</p>}
        <small className="ui-muted" hidden={(current.about?.length ?? 0) > LONG}>
          Move with Next and Back. Select with Enter or the clicker’s black-screen button.
          {!hasCards && (
            <>
              <br />
              Esc or the clicker’s start button closes this menu, or opens it for questions during a story.
            </>
          )}
        </small>
      </div>
    </div>
  );
}
