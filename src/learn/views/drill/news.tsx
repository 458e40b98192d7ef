import { useState } from 'react';
import { FULL_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import type { ShownDrill } from '../../../simulation/domain/exercise/exercise.ts';
import { logOf, untimedNotesOf } from './texts/log.ts';
import { checkStateText } from './board/goals.tsx';

const linesOf = (drill: ShownDrill): string[] => {
  const { phase, checks, outlook, debrief } = drill;
  if (phase === 'debrief' && debrief)
    return [
      `${debrief.verdict.passed ? 'Passed' : 'Not passed'} with ${debrief.verdict.score} of ${FULL_SCORE} points.`,
    ];
  return [
    ...checks.map((check) => `${checkStateText(check)}: ${check.text}.`),
    ...untimedNotesOf(drill),
    // The console announces jobs itself.
    ...logOf({ drill, jobs: [], noted: [] }).map(({ kind, text }) =>
      kind === 'pending' ? `Requested: ${text}.` : text,
    ),
    ...(outlook.lost === null ? [] : [`This attempt can no longer pass. ${outlook.lost}`]),
  ];
};

/** Announces changes in the panel to screen readers while the learner works in the console. */
export function DrillNews({ drill }: { drill: ShownDrill }) {
  const lines = linesOf(drill);
  const [announced, setAnnounced] = useState({ lines, news: '' });
  if (lines.join() !== announced.lines.join())
    setAnnounced({ lines, news: lines.filter((line) => !announced.lines.includes(line)).join(' ') });
  return (
    <p className="ui-visually-hidden" role="status" aria-label="News of the drill">
      {announced.news.replaceAll('*', '')}
    </p>
  );
}
