/** The stations of the path: a line beside the topic, or a select above it in the single-column layout. */
import type { KeyboardEvent, ReactNode } from 'react';
import type { LearnItem } from '../../model/item.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { useIsColumn } from '../../../console/ui/layout/column.ts';
import { Bead } from './step-list.tsx';
import type { LearnStep } from './steps.ts';

/** A page beside the path, such as My drills, has no number and no steps. */
export type TopicChoice = { id: string; group: string; title: string; number?: number; steps: LearnStep[] };

type TopicListProps = {
  choices: readonly TopicChoice[];
  chosen: string;
  next: LearnItem | undefined;
  onChoose: (id: string) => void;
};

const progressTextOf = (steps: readonly LearnStep[]): string =>
  `${steps.filter(({ isDone }) => isDone).length} of ${steps.length} done`;

const groupsOf = (
  choices: readonly TopicChoice[],
  draw: (group: string, members: TopicChoice[]) => ReactNode,
) =>
  Array.from(
    Map.groupBy(choices, ({ group }) => group),
    ([group, members]) => draw(group, members),
  );

function Field({ choices, chosen, onChoose }: TopicListProps) {
  return (
    <select
      className="topics-field"
      aria-label="Topic"
      value={chosen}
      onChange={({ target }) => onChoose(target.value)}
    >
      {groupsOf(choices, (group, members) => (
        <optgroup key={group} label={group}>
          {members.map(({ id, number, title, steps }) => (
            <option key={id} value={id}>
              {number ? `${number}. ${title} (${progressTextOf(steps)})` : title}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}

/** The list is a single tab stop, and the arrow keys select within it. */
const moveInList = (event: KeyboardEvent<HTMLButtonElement>) => {
  const all = [...event.currentTarget.closest('nav')!.querySelectorAll('button')];
  const at = all.indexOf(event.currentTarget);
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  const button = all.at(to % all.length)!;
  button.focus();
  button.click();
};

function StationLine({
  choice: { number, title, steps },
  next,
}: { choice: TopicChoice } & Pick<TopicListProps, 'next'>) {
  const isDone = steps.every((step) => step.isDone);
  return (
    <>
      <span
        className="path-station"
        data-done={isDone || undefined}
        data-next={steps.some(({ item }) => item === next) || undefined}
      >
        {isDone ? <Icon name="check" size={14} /> : number}
      </span>{' '}
      <span>{title}</span>{' '}
      <span className="path-beads" role="img" aria-label={progressTextOf(steps)}>
        {steps.map((step, place) => (
          <Bead key={place} step={step} next={next} />
        ))}
      </span>
    </>
  );
}

function List({ choices, chosen, next, onChoose }: TopicListProps) {
  return (
    <nav className="topics-list" aria-label="Topics">
      {groupsOf(choices, (group, members) => (
        <div key={group}>
          <h3>{group}</h3>
          <ul>
            {members.map((choice) => (
              <li key={choice.id}>
                <button
                  type="button"
                  className={choice.id === chosen ? 'ui-selected' : undefined}
                  aria-current={choice.id === chosen || undefined}
                  tabIndex={choice.id === chosen ? 0 : -1}
                  onClick={() => onChoose(choice.id)}
                  onKeyDown={moveInList}
                >
                  {choice.number ? <StationLine choice={choice} next={next} /> : choice.title}
                </button>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </nav>
  );
}

export function TopicList(props: TopicListProps) {
  return useIsColumn() ? <Field {...props} /> : <List {...props} />;
}
