import { useId } from 'react';
import { useNameOf } from '../../store/hooks.tsx';
import { Button } from '../../ui/button.tsx';
import { StatusShape, type Status } from '../../ui/status-badge.tsx';
import { forecastSummary, memoryWarning } from '../../explain/forecast-text.ts';
import type { KillForecast, Quorum } from '../../explain/kill-forecast.ts';
import { KillDowntime } from './kill-downtime.tsx';

const SHAPES: Record<Exclude<Quorum, 'kept'>, { status: Status; title: string }> = {
  unaffected: { status: 'info', title: 'The cluster is not affected' },
  challenged: { status: 'warning', title: 'The cluster stays up only if it gets the vote of the witness' },
  lost: { status: 'error', title: 'The cluster stops' },
  alone: { status: 'error', title: 'The cluster stops' },
};

type KillChoiceProps = { forecast: KillForecast; disabled: boolean; onKill: () => void };

/** One node with its button and what the click would do. */
export function KillChoice({ forecast, disabled, onKill }: KillChoiceProps) {
  const id = useId();
  return (
    <li className="kill-choice">
      <Button icon="bolt" disabled={disabled || forecast.off} aria-describedby={id} onClick={onKill}>
        <span>Kill {forecast.name}</span>
      </Button>
      <div id={id}>
        <Consequences forecast={forecast} />
      </div>
    </li>
  );
}

/** `isAlone`: the dialog is about this node only, and has room for the bar. */
type ConsequencesProps = { forecast: KillForecast; isAlone?: boolean };

export function Consequences({ forecast, isAlone }: ConsequencesProps) {
  const nameOf = useNameOf();
  const warning = memoryWarning(forecast);
  return (
    <div className="kill-consequences">
      <p>
        {!forecast.off && forecast.quorum !== 'kept' && <StatusShape {...SHAPES[forecast.quorum]} />}
        {forecastSummary(forecast)}
      </p>
      {forecast.hit.length > 0 && <p className="ui-muted">{forecast.hit.map(nameOf).join(', ')}</p>}
      {warning !== null && !forecast.off && <p className="kill-warning">{warning}</p>}
      {forecast.moving.length > 0 && <KillDowntime host={forecast.id} isAlone={isAlone} />}
    </div>
  );
}
