import type { SimEventId } from '../../../simulation/domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { lessonsOf } from '../../view-models/disaster/lessons.ts';

/** What would have helped against the disaster that this event began. */
export function DisasterLessons({ because }: { because: SimEventId }) {
  const state = useDatacenter((it) => it);
  const disaster = [...state.tables.disasters.values()].find((it) => it.because === because);
  const lessons = disaster ? lessonsOf(disaster, state) : [];
  return (
    lessons.length > 0 && (
      <section aria-label="What would have helped">
        <h3 className="why-title">What would have helped</h3>
        <ul className="why-lessons">
          {lessons.map(({ title, text }) => (
            <li key={title}>
              <b>{title}.</b> {text}
            </li>
          ))}
        </ul>
      </section>
    )
  );
}
