/** Beside the picture of a disaster: which copies survived, and what would have helped. */
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { lastDisasterIn } from '../../view-models/disaster/current.ts';
import { lessonsOf } from '../../view-models/disaster/lessons.ts';
import { copyRowsOf } from '../../view-models/disaster/survivors.ts';
import { RepeatWithStore } from './repeat-with-store.tsx';
import { Section } from './section.tsx';

const SHAPES = {
  survived: { status: 'good', title: 'Survived' },
  partly: { status: 'warning', title: 'Partly lost' },
  destroyed: { status: 'error', title: 'Lost' },
  deleted: { status: 'error', title: 'Lost' },
} as const;

const news = stableValue((state) => {
  const disaster = lastDisasterIn(state);
  return disaster && { rows: copyRowsOf(disaster, state), lessons: lessonsOf(disaster, state) };
});

export function DisasterNews() {
  const { rows = [], lessons = [] } = useDerived(news) ?? {};
  const store = lessons.at(0)?.store;
  return (
    <>
      {rows.length > 0 && (
        <Section title="What survived">
          <ul>
            {rows.map(({ name, fate, text }) => (
              <li key={name + text} className="overview-problem">
                <StatusShape {...SHAPES[fate]} />
                <span className="overview-text">
                  <b>{name}</b> {text}
                </span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {lessons.length > 0 && (
        <Section title="What would have helped">
          {lessons.map(({ title, text }) => (
            <p key={title}>
              <b>{title}.</b> {text}
            </p>
          ))}
          {store && <RepeatWithStore store={store} />}
        </Section>
      )}
    </>
  );
}
