import { useId } from 'react';
import { useExerciseOrder } from '../../../client/exercise.ts';
import type { ShownRepair } from '../../../domain/learn/exercise.ts';
import type { SimMs } from '../../../domain/units.ts';
import { formatDuration } from '../../../format/format.ts';
import { Button } from '../../../ui/button.tsx';
import { StatusBadge } from '../../../ui/status-badge.tsx';
import { Marked } from '../prose.tsx';
import { Section } from './section.tsx';
import { countdownText, useLeftUntil } from './time-left.ts';

export const OUTCOMES = {
  helped: { status: 'good', text: 'Done: a fault was repaired' },
  useless: { status: 'info', text: 'Done: nothing was wrong there' },
  late: { status: 'warning', text: 'Not done before the drill ended' },
} as const;

function UnderWay({ endsAt, endMs }: { endsAt: SimMs; endMs: SimMs }) {
  const left = `${countdownText(useLeftUntil(endsAt))} left`;
  return <StatusBadge status="busy" text={endsAt > endMs ? `${left}, longer than the drill` : left} />;
}

type Shared = { endMs: SimMs; canRequest?: boolean };

function Repair({ id, text, takes, endsAt, outcome, endMs, canRequest }: ShownRepair & Shared) {
  const order = useExerciseOrder();
  const [textId, buttonId] = [useId(), useId()];
  const isUnderWay = endsAt !== null && outcome === null;
  return (
    <li>
      <div>
        <span id={textId}>
          <Marked text={text} />
        </span>
        <p className="drill-detail">
          {endsAt === null && `Takes ${formatDuration(takes)}`}
          {isUnderWay && <UnderWay endsAt={endsAt} endMs={endMs} />}
          {outcome && <StatusBadge {...OUTCOMES[outcome]} />}
        </p>
      </div>
      {canRequest && (
        <Button
          id={buttonId}
          aria-labelledby={`${buttonId} ${textId}`}
          aria-disabled={isUnderWay}
          onClick={() => !isUnderWay && void order({ kind: 'repair', repair: id })}
        >
          {outcome ? 'Request again' : 'Request'}
        </Button>
      )}
    </li>
  );
}

export function Repairs({ repairs, ...shared }: { repairs: readonly ShownRepair[] } & Shared) {
  if (repairs.length === 0) return null;
  return (
    <Section anchor="repairs" title="Repairs by a technician">
      <ul className="drill-rows">
        {repairs.map((repair) => (
          <Repair key={repair.id} {...repair} {...shared} />
        ))}
      </ul>
    </Section>
  );
}
