/** A failure of Risks on the Map, or beside its remedy, with the worker that plays it. */
import { FailureDialog } from '../risks/views/failure-dialog.tsx';
import { RemedyDialog } from '../risks/views/remedy-dialog.tsx';
import { SmallMap } from '../../console/features/map/small-map.tsx';
import { WatchedMap } from '../../console/features/map/watched-map.tsx';
import type { WatchedFailureProps } from '../risks/views/use-watching.tsx';
import { startWatching } from '../risks/worker/watch/client.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { Part } from '../../console/ui/loading/part.tsx';

export function WatchedFailure({ remedy, fix, ...watched }: WatchedFailureProps) {
  const original = useDatacenter(({ tables }) => tables);
  const trial = remedy?.found;
  const map = (
    <Part name="The Map">
      {trial ? <SmallMap original={original} /> : <WatchedMap cluster={watched.failure.cluster} />}
    </Part>
  );
  const shared = { ...watched, start: startWatching, map };
  return remedy && trial && fix ? (
    <RemedyDialog {...shared} remedy={remedy} trial={trial} fix={fix} />
  ) : (
    <FailureDialog {...shared} />
  );
}
