/** A failure of Risks on the Map, or beside its remedy, with the worker that plays it. */
import { FailureDialog } from '../../features/compare/failure-dialog.tsx';
import { RemedyDialog } from '../../features/compare/remedy-dialog.tsx';
import { SmallMap } from '../../features/map/small-map.tsx';
import { WatchedMap } from '../../features/map/watched-map.tsx';
import type { WatchedFailureProps } from '../../features/risks/use-watching.tsx';
import { startWatching } from '../../analysis/risks/watch/client.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Part } from '../../ui/loading/part.tsx';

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
