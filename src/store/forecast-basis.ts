/** What the forecast of an action depends on, for a view that keeps one up to date. */
import { useDatacenter, useStore } from './hooks.tsx';

/** An answer about quorum must not outlive the votes that it counted, even for a moment. */
export const useVotesVersion = (): string =>
  useDatacenter(({ versions }) => [versions.faults, versions.nodes, versions.clusters].join());

/** A new `version` drops the answer at once. Other `records` only let it be renewed. */
export const useForecastBasis = () => {
  const store = useStore();
  const pausedAt = useDatacenter(({ transport, at }) => transport.mode === 'paused' && at);
  return {
    version: [useVotesVersion(), pausedAt].join(),
    records: () => Object.values(store.getState().versions),
  };
};
