/** Shows the failure behind a cell of Cost on the Map, played on a copy of its design. */
import { useQuery } from '@tanstack/react-query';
import { FailureDialog } from '../../features/compare/failure-dialog.tsx';
import type { ShownFailure } from '../../features/cost/cell-dialog.tsx';
import { WatchedMap } from '../../features/map/watched-map.tsx';
import { jobOfDesign } from '../../analysis/cost/client.ts';
import { startWatching } from '../../analysis/risks/watch/client.ts';
import { Part } from '../../ui/loading/part.tsx';

export function DesignFailure({ job, design, result, ...shown }: ShownFailure) {
  const { data } = useQuery({
    queryKey: ['design', design.id],
    queryFn: () => jobOfDesign(job, design.source),
    staleTime: 'static',
    gcTime: 0,
    throwOnError: true,
  });
  const map = (
    <Part name="The Map">
      <WatchedMap cluster={shown.failure.cluster} />
    </Part>
  );
  return data && <FailureDialog {...shown} job={data} ofCost={result} start={startWatching} map={map} />;
}
