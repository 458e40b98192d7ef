/** Plays a failure of Continuity with its runbook on the Map, on a copy of the setup. */
import { WatchedMap } from '../../console/features/map/watched-map.tsx';
import { useWhatIf } from '../../console/store/compare/use-what-if.ts';
import { Part } from '../../console/ui/loading/part.tsx';
import { openFailure, PlayedFailure } from '../risks/views/played-failure.tsx';
import { runbookOf } from './model/runbook.ts';
import type { WatchedStrikeProps } from './views/continuity-view.tsx';
import { startWatching } from './worker/watch/client.ts';

export function WatchedStrike({ table, setup, strike, onClose }: WatchedStrikeProps) {
  const { title, headline } = runbookOf(table, strike);
  const state = useWhatIf(startWatching, title, async (whatIf, onProgress) =>
    openFailure(whatIf, await whatIf.ask('watch', { setup, strike }, onProgress)),
  );
  const map = (
    <Part name="The Map">
      <WatchedMap cluster={null} />
    </Part>
  );
  return (
    <PlayedFailure
      {...{ title, state, map, onClose }}
      result={<strong>{headline}</strong>}
      from="Continuity"
    />
  );
}
