/** Formats the forecast downtime after the power loss of a host. */
import { estimateText, type DurationEstimate } from '../../../simulation/domain/forecasts/forecast.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { formatDuration } from '../../../lib/format/format.ts';

const clusterOf = (host: HostId, { hosts, clusters }: Tables) => {
  const id = hosts.get(host)?.cluster;
  return id ? clusters.get(id) : undefined;
};

/** A narrower range would only show how its ends are rounded. */
const NARROWEST_MS = 2 * SECOND;

export const useHostLoss = (host: HostId) => {
  const isPaused = useDatacenter(({ transport }) => transport.mode === 'paused');
  const heartbeatMs = useDatacenter(({ tables }) => clusterOf(host, tables)?.heartbeat.delayMs ?? 0);
  // While the clock runs, the failure can come at any point between two heartbeats.
  const slackMs = isPaused ? 0 : heartbeatMs;
  const hasRange = ({ leastMs, mostMs }: DurationEstimate) => mostMs - leastMs + 2 * slackMs >= NARROWEST_MS;
  return {
    hasRange,
    downtimeText: (span: DurationEstimate) =>
      hasRange(span)
        ? estimateText(
            { ms: span.ms, leastMs: span.leastMs - slackMs, mostMs: span.mostMs + slackMs },
            formatDuration,
          )
        : formatDuration(span.ms),
  };
};
