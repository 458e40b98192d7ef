import type { MigrationForecast } from '../../../api-hooks/forecasts.ts';
import { type MigrationParts } from '../../../../simulation/domain/forecasts/forecast.ts';
import { HIDDEN } from '../../../../simulation/domain/terms/hidden.ts';
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import { useDatacenter, useNameOf } from '../../../store/hooks.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { PhaseBar, type Phase } from '../../../ui/controls/phase-bar.tsx';
import type { TargetChoice } from './choices.ts';
import { longest, seconds, type MigrationMethod } from '../details/phases.ts';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';
import { Estimate } from '../../../components/estimate.tsx';

type GapNoteProps = {
  parts: readonly TargetChoice[];
  kind: MigrationMethod;
  /** Undefined until it is known. */
  forecast: MigrationForecast | undefined;
};

/** States the downtime of a migration, with any warnings about the chosen target. */
export function GapNote({ parts, kind, forecast }: GapNoteProps) {
  const several = parts.reduce((count, { able }) => count + able.length, 0) > 1;
  const isRedacted = useDatacenter((state) => state.isRedacted);
  return (
    <div role="status" className="vm-notes">
      {isRedacted && <p className="ui-muted">{HIDDEN.forecast}</p>}
      {forecast && <Outcome forecast={forecast} several={several} kind={kind} />}
      <ForecastWarnings of={forecast} />
      {parts.map((choice) => (
        <Warnings key={choice.host} choice={choice} several={several} />
      ))}
    </div>
  );
}

type OutcomeProps = { forecast: MigrationForecast; several: boolean; kind: MigrationMethod };

function Outcome({ forecast, several, kind }: OutcomeProps) {
  const nameOf = useNameOf();
  const downtime = longest(forecast);
  const failing = forecast.machines.filter(({ why }) => why !== null);
  const slowest = several ? forecast.machines.find((one) => one.downtime === downtime) : forecast.machines[0];
  const isShared = useDatacenter(({ tables }) =>
    (slowest && tables.vms.get(slowest.vm)?.luns)?.every((lun) => tables.luns.get(lun)?.kind !== 'plain'),
  );
  const hasRange = downtime !== null && downtime.leastMs < downtime.mostMs;
  return (
    <>
      {downtime && (
        <>
          <ForecastSentence>
            {several ? ALL_DONE[kind] : `${nameOf(slowest!.vm)} will be unavailable for`}{' '}
            <Estimate of={several ? forecast.all : (slowest!.downtime ?? downtime)} format={seconds} />.
            {forecast.price && ` ${priceText(forecast.price)}`}
          </ForecastSentence>
          {slowest?.parts && (
            <PhaseBar label={`Migration of ${nameOf(slowest.vm)}`} phases={barOf(slowest.parts, kind)} />
          )}
          <p className="ui-muted">
            {several
              ? `The bar shows ${nameOf(slowest!.vm)}, which has the longest downtime. ${TOGETHER[kind]}`
              : METHOD[kind === 'quick' && isShared ? 'shared' : kind]}
            {hasRange && ' Nine out of ten migrations fall within this range.'}
          </p>
        </>
      )}
      {failing.map(({ vm, why }) => (
        <p key={vm} className="vm-warning">
          The migration of {nameOf(vm)} will fail: {why?.replace(/\.$/, '')}.
        </p>
      ))}
    </>
  );
}

const METHOD: Record<MigrationMethod | 'shared', string> = {
  shared:
    'Memory is saved to the shared volume, which all nodes can use, and is restored on the other node. The guest does not restart.',
  live: 'Memory is copied while the guest keeps running. The guest then pauses briefly and resumes on the other node. Sessions stay connected.',
  quick:
    'Memory is saved to the LUN, the LUN moves to the other node, and the memory is restored there. The guest does not restart.',
};

const ALL_DONE: Record<MigrationMethod, string> = {
  live: 'All migrations will be finished in',
  quick: 'All virtual machines will be available again in',
};

const TOGETHER: Record<MigrationMethod, string> = {
  live: 'A node takes part in only a limited number of live migrations at a time, so some virtual machines may have to wait.',
  quick: 'The virtual machines are migrated at the same time and share the storage links.',
};

const barOf = ({ saveMs, ownerMs, restoreMs }: MigrationParts, kind: MigrationMethod): Phase[] =>
  kind === 'live'
    ? [
        { label: 'Copy memory while running', ms: saveMs },
        { label: 'Pause', ms: ownerMs, tone: 'error' },
      ]
    : [
        { label: 'Save memory', ms: saveMs },
        { label: 'Disk', ms: ownerMs },
        { label: 'Restore memory', ms: restoreMs },
      ];

type WarningsProps = { choice: TargetChoice; several: boolean };

function Warnings({ choice, several }: WarningsProps) {
  const nameOf = useNameOf();
  return (
    <>
      {choice.busy !== null && (
        <p>
          {nameOf(choice.busy)} is taking part in another live migration.{' '}
          {several ? 'The new migrations will wait' : 'The new migration will wait'} until that one has
          finished.
        </p>
      )}
      {choice.along.length > 0 && (
        <p className="vm-warning">
          {choice.along
            .map(
              ({ vm, awayMs }) =>
                `${nameOf(vm)} is on the same LUN, so it is migrated too and is unavailable for ${seconds(awayMs)}`,
            )
            .join('; ')}
          .
        </p>
      )}
      {choice.unfit.length > 0 && (
        <p className="vm-warning">
          The processors of {nameOf(choice.host)} lack features that the saved state of{' '}
          {choice.unfit.map(nameOf).join(' and ')} requires. The cluster will therefore move{' '}
          {choice.unfit.length > 1 ? 'these virtual machines' : 'this virtual machine'} back or to another
          node.
        </p>
      )}
      {choice.doubts.map((doubt) => (
        <p key={doubt} className="vm-warning">
          {doubt}
        </p>
      ))}
      {choice.rivals.length > 0 && (
        <p className="vm-warning">
          {choice.rivals.map(nameOf).join(' and ')} on {nameOf(choice.host)}{' '}
          {choice.rivals.length > 1 ? 'have' : 'has'} the same anti-affinity class as{' '}
          {several ? 'one of the selected virtual machines' : 'this virtual machine'}. If that node is lost,
          they go down together.
        </p>
      )}
      {choice.meeting.length > 0 && (
        <p className="vm-warning">
          {choice.meeting.map(nameOf).join(' and ')} have the same anti-affinity class. If{' '}
          {nameOf(choice.host)} is lost, {choice.meeting.length > 2 ? 'all of them' : 'both'} go down.
        </p>
      )}
      {choice.freeMB === null && (
        <p className="vm-warning">
          {nameOf(choice.host)} is not responding, although the cluster still shows it as Up.
        </p>
      )}
      {choice.rating?.reasons.map(
        ({ kind, text }) =>
          kind === 'memory' && (
            <p key={kind} className="vm-warning">
              {text}
            </p>
          ),
      )}
    </>
  );
}
