/** The weak points: what stays down, why, and the smallest tested change that removes each. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Analysis, Risk } from '../model/analysis.ts';
import { originText } from '../model/origins.ts';
import { fixScriptOf } from '../model/script.ts';
import { lostDisksText, caseTitle, VERDICT_LABELS, downReasonsText } from '../model/text.ts';
import { remedyText, groupedRisks, riskEffect, riskTitle } from '../model/risk-text.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { StatusShape } from '../../../console/ui/controls/status-badge.tsx';
import { ApplyButton, FixScript, type FixControls } from './applying.tsx';
import { Caveats } from './caveats.tsx';
import { Price } from './prices.tsx';
import { VERDICT_APPEARANCES } from './verdict.tsx';

/** Opens a failure by its index among the cases, alone or compared with the remedy of its weak point. */
export type WatchFailure = (index: number, remedy?: Risk['remedy']) => void;

const MAX_NAMED = 8;

type ListProps = { analysis: Analysis; isRunning: boolean; watch: WatchFailure; applying: FixControls };

function Item({ point, analysis, isRunning, watch, applying }: ListProps & { point: Risk }) {
  const [{ worst, remedy, origin }, { cases }] = [point, analysis];
  const verdict = point.isUnprotected ? 'unprotected' : 'down';
  const title = caseTitle(cases[worst]);
  const down = point.reasons.flatMap(({ vms }) => vms);
  const untested = isRunning
    ? 'Testing changes…'
    : 'No change was tested, because the analysis was canceled.';
  return (
    <li>
      <StatusShape status={VERDICT_APPEARANCES[verdict].status} title={VERDICT_LABELS[verdict]} />
      <div>
        <h5>
          {riskTitle(point, cases)}
          {origin && origin !== 'assumed' && (
            <small className="weak-origin">{originText(analysis, point)}</small>
          )}
        </h5>
        <p>
          {riskEffect(point, cases)} {downReasonsText(point.reasons)}
          {down.length > 2 && <small className="weak-names">{listed(down, MAX_NAMED)}</small>}
        </p>
        <p className={remedy?.found ? 'weak-remedy' : 'ui-muted'}>{remedy ? remedyText(remedy) : untested}</p>
        {remedy?.found && <Price trial={remedy.found} />}
        {remedy?.found && <FixScript text={fixScriptOf(remedy.found, analysis, cases[worst].cluster)} />}
        {origin === 'assumed' && <Caveats topics={point.caveats} />}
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
        {remedy?.found && <ApplyButton applying={applying} trial={remedy.found} of={title} />}
      </div>
    </li>
  );
}

const TITLES = {
  known: 'Weak points and what removes them',
  double: 'Weak points with two hosts out',
  assumed: 'Weak points if our assumptions hold',
};

export function RiskList({ which, ...props }: ListProps & { which: keyof typeof TITLES }) {
  const { isComplete, imported } = props.analysis;
  const all = groupedRisks(props.analysis)[which];
  // Fixable risks come first, but only once the analysis is complete, so that the list does not shift.
  const risks = isComplete
    ? all.toSorted((a, b) => Number(!a.remedy?.found) - Number(!b.remedy?.found))
    : all;
  if (risks.length === 0 && (!isComplete || imported || which !== 'known')) return null;
  return (
    <section aria-labelledby={`weak-${which}`}>
      <h4 id={`weak-${which}`}>{TITLES[which]}</h4>
      {risks.length === 0 ? (
        <p className="ui-muted">
          {lostDisksText(props.analysis.cells) ||
            'None. No failure that was played leaves a virtual machine down.'}
        </p>
      ) : (
        <ul className="weak-list">
          {risks.map((point) => (
            <Item key={`${point.cases[0]} ${point.isUnprotected}`} point={point} {...props} />
          ))}
        </ul>
      )}
    </section>
  );
}
