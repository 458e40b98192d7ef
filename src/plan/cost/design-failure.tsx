/** Shows the failure behind a cell of Cost on the Map, played on a copy of its design. */
import { useQuery } from '@tanstack/react-query';
import { FailureDialog } from '../risks/views/failure-dialog.tsx';
import type { ShownFailure } from './views/cell-dialog.tsx';
import { WatchedMap } from '../../console/features/map/watched-map.tsx';
import { jobOfDesign } from './worker/client.ts';
import { startWatching } from '../risks/worker/watch/client.ts';
import { Part } from '../../console/ui/loading/part.tsx';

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
