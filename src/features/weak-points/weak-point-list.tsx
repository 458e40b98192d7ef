/** The weak points: what stays down, why, and the smallest tested change that removes each. */
import { listed } from '../../domain/text/listed.ts';
import type { Analysis, WeakPoint } from '../../domain/weak-points/analysis.ts';
import { caseTitle, VERDICT_LABELS, whyText } from '../../domain/weak-points/text.ts';
import { remedyText, weakPointEffect, weakPointTitle } from '../../domain/weak-points/weak-point-text.ts';
import { Button } from '../../ui/button.tsx';
import { StatusShape } from '../../ui/status-badge.tsx';
import { Caveats } from './caveats.tsx';
import { LOOKS } from './verdict.tsx';

/** A failure by its place among the cases, alone or beside the remedy of its weak point. */
export type Watch = (place: number, remedy?: WeakPoint['remedy']) => void;

const MOST_NAMED = 8;

type ListProps = { analysis: Analysis; isRunning: boolean; watch: Watch };

function Item({ point, analysis: { cases }, isRunning, watch }: ListProps & { point: WeakPoint }) {
  const { worst, remedy } = point;
  const verdict = point.isUnprotected ? 'unprotected' : 'down';
  const title = caseTitle(cases[worst]);
  const down = point.reasons.flatMap(({ vms }) => vms);
  const untested = isRunning
    ? 'Testing changes…'
    : 'No change was tested, because the analysis was canceled.';
  return (
    <li>
      <StatusShape status={LOOKS[verdict].status} title={VERDICT_LABELS[verdict]} />
      <div>
        <h5>{weakPointTitle(point, cases)}</h5>
        <p>
          {weakPointEffect(point, cases)} {whyText(point.reasons)}
          {down.length > 2 && <small className="weak-names">{listed(down, MOST_NAMED)}</small>}
        </p>
        <p className={remedy?.found ? 'weak-remedy' : 'ui-muted'}>{remedy ? remedyText(remedy) : untested}</p>
        <Caveats topics={point.caveats} />
      </div>
      <div className="weak-buttons">
        <Button icon="play" aria-label={`Watch it: ${title}`} onClick={() => watch(worst)}>
          Watch it
        </Button>
        {remedy?.found && (
          <Button
            icon="columns"
            aria-label={`Compare the change: ${title}`}
            onClick={() => watch(worst, remedy)}
          >
            Compare the change
          </Button>
        )}
      </div>
    </li>
  );
}

export function WeakPointList(props: ListProps) {
  const { weakPoints, isComplete } = props.analysis;
  if (weakPoints.length === 0 && !isComplete) return null;
  return (
    <section aria-labelledby="weak-list">
      <h4 id="weak-list">Weak points and what removes them</h4>
      {weakPoints.length === 0 ? (
        <p className="ui-muted">None. No failure that was played leaves a virtual machine down.</p>
      ) : (
        <ul className="weak-list">
          {weakPoints.map((point) => (
            <Item key={`${point.cases[0]} ${point.isUnprotected}`} point={point} {...props} />
          ))}
        </ul>
      )}
    </section>
  );
}
