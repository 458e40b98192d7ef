import { useId } from 'react';
import { useUpdateForecast } from '../../../api-hooks/forecasts.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ActionArgs } from '../../../../simulation/domain/actions.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import { unmeasuredWarnings } from '../../../../simulation/domain/hosts/job-figures.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { refusalText } from '../../../../simulation/domain/refusals.ts';
import { reasonAndNext } from '../../../../simulation/domain/refusals/refusal-info.ts';
import {
  AFTER_UPDATE_LABELS,
  FAILBACK_LABELS,
  UPDATE_LABELS,
  type UpdateForecast,
} from '../../../../simulation/domain/hosts/updates.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { HIDDEN } from '../../../../simulation/domain/terms/hidden.ts';
import { useEntity, useNameOf, useDatacenter } from '../../../store/hooks.tsx';
import { useChangeChoices } from '../../../store/window/change-choices.ts';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { PhaseBar } from '../../../ui/controls/phase-bar.tsx';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';
import { PlanButtons, StayDown } from './rehearsal-parts.tsx';
import '../hosts.css';

/** `earlier` holds the settings of the job that is being restarted. */
type UpdateDialogProps = {
  cluster: ClusterId;
  earlier?: Partial<ActionArgs['updateCluster']>;
  onClose: () => void;
};

/** Updates the nodes of a cluster one at a time. It first forecasts the duration and the downtime. */
export function UpdateDialog({ cluster, earlier, onClose }: UpdateDialogProps) {
  const runAction = useRunAction();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const name = useNameOf()(cluster);
  const isAware = can(useEntity('clusters', cluster)?.os, 'clusterAwareUpdating');
  const [{ updates, afterward }, choose] = useChangeChoices(cluster, earlier);
  const args = { cluster, updates, afterward };
  const updateForecast = useUpdateForecast(args, 'true');
  const refused = updateForecast?.refusal ? reasonAndNext(refusalText(updateForecast.refusal)) : undefined;
  const start = () => {
    const ms = updateForecast?.stops === null ? updateForecast.ms : null;
    const forecast = ms === null ? undefined : { ms, leastMs: ms, mostMs: ms };
    return runAction('updateCluster', { ...args, forecast });
  };
  return (
    <ActionDialog
      title={`Update ${name}`}
      topic="Update cluster"
      word="rollingUpdate"
      height={64}
      wide
      onClose={onClose}
      description={
        isAware
          ? 'Cluster-Aware Updating drains one node at a time, beginning with the one that has the fewest roles. The node installs the updates, restarts and is resumed.'
          : 'The updates are approved in WSUS. Then one node at a time is paused and emptied, installs them, restarts and is resumed.'
      }
      label={`Update ${name}`}
      blocked={refused}
      onConfirm={start}
      otherButtons={<PlanButtons change={{ job: 'update', cluster }} onClose={onClose} />}
    >
      <div className="hosts-halves">
        <Choice
          legend="Install"
          words={UPDATE_LABELS}
          chosen={updates}
          onChoose={(it) => choose({ updates: it })}
        />
        <Choice
          legend="Afterward"
          words={isAware ? FAILBACK_LABELS : AFTER_UPDATE_LABELS}
          chosen={afterward}
          onChoose={(it) => choose({ afterward: it })}
        />
      </div>
      {updateForecast === undefined && <EmptyState title="Calculating the forecast…" />}
      {updateForecast === null && (
        <EmptyState title={isRedacted ? HIDDEN.forecast : 'The forecast could not be loaded'} />
      )}
      {updateForecast?.refusal === null && <Forecast name={name} told={updateForecast} />}
      <ViewScript orders={() => [{ name: 'updateCluster', args }]} />
    </ActionDialog>
  );
}

type ChoiceProps<T extends string> = {
  legend: string;
  words: Record<T, string>;
  chosen: T;
  onChoose: (choice: T) => void;
};

function Choice<T extends string>({ legend, words, chosen, onChoose }: ChoiceProps<T>) {
  const name = useId();
  return (
    <fieldset className="hosts-ways">
      <legend>{legend}</legend>
      {(Object.keys(words) as T[]).map((choice) => (
        <label key={choice}>
          <input type="radio" name={name} checked={choice === chosen} onChange={() => onChoose(choice)} />
          {words[choice]}
        </label>
      ))}
    </fieldset>
  );
}

function Forecast({ name, told }: { name: string; told: UpdateForecast }) {
  const nameOf = useNameOf();
  const { ms, stops, nodes, moves, machines, updates, downtimeMs, noSpareMs, degradedMs, price } = told;
  if (ms === null)
    return <ForecastSentence>{name} has too many virtual machines for a forecast.</ForecastSentence>;
  const turns = nodes.map((node) => ({ label: nameOf(node.host), ms: node.ms ?? 0 }));
  const back = {
    label: 'Move back',
    ms: moves.at(-1)?.during === null ? turns.reduce((left, turn) => left - turn.ms, ms) : 0,
  };
  return (
    <div className="hosts-stack" role="status">
      {stops === null ? (
        <div className="hosts-forecast">
          <ForecastSentence>
            {name} will be updated after about <strong>{formatDuration(ms)}</strong>, with{' '}
            {formatQuantity(moves.length, 'move')} and {formatDuration(downtimeMs)} of downtime in all.
          </ForecastSentence>
          <PhaseBar label="Course of the job" phases={[...turns, back]} />
          <p>
            {noSpareMs === 0
              ? 'The cluster has a spare node throughout. '
              : `The cluster has no spare node for ${formatDuration(noSpareMs)}. `}
            {degradedMs > 0 && `Volumes are degraded for ${formatDuration(degradedMs)}. `}
            {price && priceText(price, told.isPriceMinimum)}
          </p>
          {updates.length > 0 && <p className="ui-muted">Installs {listed(updates)}.</p>}
        </div>
      ) : (
        <StatusBadge status="warning" text={`This job will stop before its end. ${stops}.`} />
      )}
      <StayDown outages={told.outages} />
      <ForecastWarnings of={{ warnings: unmeasuredWarnings(told) }} />
      <PlainTable
        title="What users will notice"
        rows={machines}
        rowId={({ vm }) => vm}
        emptyText="No virtual machine has to move or stop."
        columns={[
          { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
          { title: 'Moves', numeric: true, cell: (machine) => machine.moves },
          { title: 'Downtime', numeric: true, cell: (machine) => formatDuration(machine.downtimeMs) },
        ]}
      />
    </div>
  );
}
