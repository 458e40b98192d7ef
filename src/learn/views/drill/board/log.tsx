import { useState } from 'react';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { useTimeText } from '../../../../console/store/clock.ts';
import { useDatacenter } from '../../../../console/store/hooks.tsx';
import { useJobRows } from '../../../../console/store/selectors/job-rows.ts';
import { Bar } from '../../../../console/ui/controls/bar.tsx';
import { logOf, untimedNotesOf, type LogEntry } from '../texts/log.ts';
import { remainingTimeText } from '../texts/tags.ts';
import { Prose } from '../../prose.tsx';
import { useLeftUntil } from '../time-left.ts';
import { dayOf } from '../../../../simulation/domain/text/clock-text.ts';

export const useLog = (drill: ShownDrill): LogEntry[] => {
  const [noted, setNoted] = useState<{ text: string; seenAt: SimMs }[]>([]);
  const jobs = useJobRows();
  const fresh = untimedNotesOf(drill).filter((text) => !noted.some((one) => one.text === text));
  // Follows the clock only while there is something to date.
  const now = useDatacenter(({ at, past }) => (fresh.length > 0 ? (past?.now ?? at) : 0));
  if (fresh.length > 0) setNoted([...noted, ...fresh.map((text) => ({ text, seenAt: now }))]);
  return logOf({ drill, jobs, noted });
};

function Awaited({ from, to, text, endMs }: { from: SimMs; to: SimMs; text: string; endMs: SimMs }) {
  const left = useLeftUntil(to);
  return (
    <>
      <span className="desk-when">in {remainingTimeText(left)}</span>
      <Prose text={to > endMs ? `${text}. This takes longer than the drill.` : text} />
      <Bar fraction={1 - left / (to - from)} tone="busy" />
    </>
  );
}

const UNTIMED = { hint: 'Hint', pending: 'Running', answer: 'News', step: '' };

export function Log({ entries, endMs }: { entries: readonly LogEntry[]; endMs: SimMs }) {
  const timeText = useTimeText();
  const startsAt = useDatacenter(({ datacenter, exercise }) =>
    exercise?.kind === 'drill' && exercise.disaster ? datacenter?.startsAt : undefined,
  );
  // A recovery takes days.
  const whenText = (at: SimMs) =>
    startsAt ? `Day ${dayOf(startsAt, at) + 1}, ${timeText(at).slice(0, 'hh:mm'.length)}` : timeText(at);
  return (
    <ol className="desk-log-list">
      {entries.map(({ key, at, from, kind, text }) => (
        <li key={key} data-entry={kind}>
          {from !== undefined && at !== null ? (
            <Awaited {...{ from, text, endMs }} to={at} />
          ) : (
            <>
              <span className="desk-when">{at === null ? UNTIMED[kind] : whenText(at)}</span>
              <Prose text={text} />
            </>
          )}
        </li>
      ))}
    </ol>
  );
}
