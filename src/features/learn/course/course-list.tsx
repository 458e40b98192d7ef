import { COURSE } from '../../../domain/learn/course.ts';
import { FULL_SCORE } from '../../../domain/learn/drill.ts';
import { bestScore, type Progress } from '../../../domain/learn/progress.ts';
import { StatusBadge } from '../../../ui/status-badge.tsx';
import { drillsOf, hasPassed, type Item } from './next-up.ts';

type CourseListProps = { progress: Progress; onBegin: (item: Item) => void };

function BestScore({ progress, id, takes }: { progress: Progress; id: string; takes: string }) {
  const best = bestScore(progress, id);
  if (best === null) return <span className="ui-quiet">{takes.split(/[,;]/, 1)[0]}</span>;
  const text = `Best: ${best} of ${FULL_SCORE}`;
  return hasPassed(progress, id) ? <StatusBadge status="good" text={text} /> : <span>{text}</span>;
}

/** The lessons, and below each its drills. */
export function CourseList({ progress, onBegin }: CourseListProps) {
  return (
    <ol className="course-list" aria-label="Lessons">
      {COURSE.map((lesson, index) => (
        <li key={lesson.id}>
          <button type="button" className="course-row" onClick={() => onBegin({ kind: 'lesson', ...lesson })}>
            <span className="course-number">{index + 1}</span> <strong>{lesson.title}</strong>{' '}
            {progress.lessons.includes(lesson.id) && <StatusBadge status="good" text="Completed" />}
          </button>
          {drillsOf(index + 1).map(({ id, title, takes }) => (
            <button
              key={id}
              type="button"
              className="course-row course-drill"
              onClick={() => onBegin({ kind: 'drill', id, title })}
            >
              <span>
                <span className="ui-quiet">Drill:</span> {title}
              </span>{' '}
              <BestScore progress={progress} id={id} takes={takes} />
            </button>
          ))}
        </li>
      ))}
    </ol>
  );
}
