/** The goals of a drill as circles, and its limits as shields. */
import type { LiveCheck } from '../../../../simulation/domain/exercise/attempt.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import type { LimitBar } from '../../../../simulation/domain/exercise/drill-forecast.ts';
import { Bar } from '../../../../console/ui/controls/bar.tsx';
import { remainingTimeText } from '../texts/tags.ts';
import { Marked } from '../../prose.tsx';
import { BoardIcon, type BoardMark } from './board-icon.tsx';

type ByState<T> = Record<LiveCheck['kind'], Record<LiveCheck['state'], T>>;

const LABELS: ByState<string> = {
  goal: { met: 'Reached', open: 'Not reached yet', reduced: 'Partly missed', broken: 'Missed' },
  limit: { met: 'Kept so far', open: 'Not kept at the moment', reduced: 'Exceeded', broken: 'Broken' },
};

const MARKS: ByState<BoardMark | undefined> = {
  goal: { met: 'check', open: undefined, reduced: 'warning', broken: 'cross' },
  limit: { met: undefined, open: 'warning', reduced: 'warning', broken: 'cross' },
};

export const checkStateText = ({ kind, state }: LiveCheck): string => LABELS[kind][state];

function Meter({ usedMs, limitMs }: LimitBar) {
  return (
    <p className="desk-meter">
      <Bar fraction={usedMs / limitMs} tone="error" />
      {usedMs > limitMs
        ? `${remainingTimeText(usedMs - limitMs)} over`
        : `${remainingTimeText(limitMs - usedMs)} left`}
    </p>
  );
}

export function Goals({ drill: { checks, outlook } }: { drill: ShownDrill }) {
  const isAnyEssential = checks.some(({ essential }) => essential);
  const rows = checks.map((check, index) => ({ check, index, bar: outlook.bars.at(index) }));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the focus shows the progress, and scrolls a long list
    <ul className="desk-goal-list" aria-label="Goals and limits" tabIndex={0}>
      {rows
        .toSorted((a, b) => Number(a.check.kind === 'limit') - Number(b.check.kind === 'limit'))
        .map(({ check, index, bar }) => {
          const isBroken = check.state === 'broken' || check.state === 'reduced';
          return (
            <li key={index}>
              <BoardIcon
                name={check.kind}
                mark={MARKS[check.kind][check.state]}
                title={checkStateText(check)}
              />
              <div>
                {check.progress && !isBroken && (
                  <p className="desk-tip" data-floating>
                    {check.progress}
                  </p>
                )}
                <Marked text={check.text} />
                {isAnyEssential && !check.essential && <span className="ui-muted"> (optional)</span>}
                {bar ? (
                  <Meter {...bar} />
                ) : (
                  isBroken && check.progress && <p className="desk-meter">{check.progress}</p>
                )}
              </div>
            </li>
          );
        })}
    </ul>
  );
}
