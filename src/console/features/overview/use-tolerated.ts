import { useAnswer } from '../../api-hooks/use-current.ts';
import { weakestOf, type Headline } from '../../view-models/headline/headline.ts';
import { reassures, withTolerance } from '../../view-models/headline/tolerated.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { useClusterHealth } from '../../store/selectors/rows.ts';

/**
 * Turns a calm or green headline into a warning if one node's loss would not be survived. It shares its query with the figure
 * *Cluster can lose*, so the two agree and one simulation serves both.
 */
export const useTolerated = (headline: Headline): Headline => {
  const cluster = weakestOf(useClusterHealth())?.id;
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { data } = useAnswer('tolerance', {
    params: { cluster: cluster! },
    enabled: cluster !== undefined && !isRedacted && reassures(headline),
  });
  return withTolerance(headline, data, useNameOf());
};
