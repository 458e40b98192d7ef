/** The result of a rehearsed upgrade: its rounds, what blocks it, and who has downtime. */
import { ForecastWarnings } from '../../../components/forecast-warnings.tsx';
import { priceText } from '../../../../simulation/domain/forecasts/move-price.ts';
import { unmeasuredWarnings } from '../../../../simulation/domain/hosts/job-figures.ts';
import type { UpgradeForecast, UpgradeRound } from '../../../../simulation/domain/hosts/upgrades.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { OS_NAMES, OS_YEARS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { FUNCTIONAL_LEVELS } from '../../../../simulation/domain/versions/rolling-upgrade.ts';
import { formatDuration, formatQuantity } from '../../../../lib/format/format.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { ForecastSentence } from '../../../ui/controls/forecast-sentence.tsx';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { StayDown } from './rehearsal-parts.tsx';

const MAX_NAMES = 4;

const durationOrNone = (ms: number): string => (ms === 0 ? 'None' : formatDuration(ms));

const endOf = ({ os, blocker, afterward }: UpgradeRound): string => {
  if (blocker !== null) return 'Blocked';
  const hasPool = afterward.some(({ action }) => action === 'updateStoragePool');
  return `Update to functional level ${FUNCTIONAL_LEVELS[os]}${hasPool ? ', then the pool' : ''}. No way back.`;
};

const DEGRADED_COLUMN = {
  title: 'Degraded volumes',
  numeric: true,
  cell: (round: UpgradeRound) => durationOrNone(round.degradedMs),
};

export function Rehearsal({ forecast }: { forecast: UpgradeForecast }) {
  const nameOf = useNameOf();
  const { rounds, ms, machines, runningSetupMs, price } = forecast;
  const warnings = unmeasuredWarnings(forecast);
  const { os: goal, blocker } = rounds.at(-1)!;
  const isRunning = runningSetupMs !== undefined;
  return (
    <div className="hosts-stack" role="status">
      {ms === null && (
        <StatusBadge status="warning" text={`The round to ${OS_YEARS[goal]} is blocked. ${blocker}`} />
      )}
      {isRunning && (
        <p>
          The round to {OS_YEARS[rounds[0].os]} is in progress, with {formatDuration(runningSetupMs)} a node
          for Setup. Only its rest is counted. The time chosen above applies to later rounds.
        </p>
      )}
      {Boolean(ms) && (
        <ForecastSentence>
          {OS_NAMES[goal]} takes {formatQuantity(rounds.length, 'round')} and about{' '}
          <strong>{formatDuration(ms!)}</strong>
          {isRunning && ' from now'}.{' '}
          {machines.length === 0
            ? 'No virtual machine stops.'
            : `It stops ${formatQuantity(machines.length, 'virtual machine')}.`}
          {price && price.waitMs !== 0 && ` ${priceText(price, forecast.isPriceMinimum)}`}
        </ForecastSentence>
      )}
      <PlainTable
        title="Rounds"
        rows={rounds}
        rowId={({ os }) => os}
        columns={[
          {
            title: 'To',
            cell: ({ os }) => `${OS_YEARS[os]}${isRunning && os === rounds[0].os ? ' (rest)' : ''}`,
          },
          {
            title: 'Nodes, in order',
            cell: ({ nodes }) => listed(nodes.map(nameOf), MAX_NAMES) || 'No turn',
          },
          { title: 'Duration', numeric: true, cell: (round) => durationOrNone(round.ms) },
          {
            title: 'No spare node',
            numeric: true,
            cell: (round) => durationOrNone(round.noSpareMs),
          },
          ...(rounds.some(({ degradedMs }) => degradedMs > 0) ? [DEGRADED_COLUMN] : []),
          { title: 'Afterward', cell: endOf },
        ]}
      />
      {rounds.map(
        ({ os, vmVersions }) =>
          vmVersions.length > 0 && (
            <StatusBadge
              key={os}
              status="warning"
              text={`Before ${OS_YEARS[os]}, shut down ${listed(vmVersions.map(nameOf), MAX_NAMES)}, and upgrade the configuration version. That cannot be undone.`}
            />
          ),
      )}
      <StayDown outages={forecast.outages} />
      {warnings.length > 0 && rounds.length > 1 && <p>From the round to {OS_YEARS[rounds[0].os]}:</p>}
      <ForecastWarnings of={{ warnings }} />
      {machines.length > 0 && (
        <PlainTable
          title="What users will notice"
          rows={machines}
          rowId={({ vm }) => vm}
          columns={[
            { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
            { title: 'Downtime', numeric: true, cell: ({ downtimeMs }) => formatDuration(downtimeMs) },
          ]}
        />
      )}
      <p className="ui-muted">
        A rehearsal shows order and capacity. It cannot predict faults between versions, or of drivers.
      </p>
    </div>
  );
}
