/** Shows the failure behind a cell of Cost on the Map, played on a copy of its design. */
import { useQuery } from '@tanstack/react-query';
import { WatchedCase } from './watched-strike.tsx';
import type { ShownFailure } from '../options/views/cell-dialog.tsx';
import { askCost } from '../options/worker/client.ts';

export function DesignFailure({ job, design, result, strike, onClose }: ShownFailure) {
  const { data } = useQuery({
    queryKey: ['design', design.id],
    queryFn: () => askCost('setupOfDesign', [job, design.source]),
    staleTime: 'static',
    gcTime: 0,
    throwOnError: true,
  });
  return data && <WatchedCase {...{ strike, result, onClose }} setup={data} from="Cost" />;
}
