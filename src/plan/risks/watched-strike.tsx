/** Plays a case of the table with its recovery on the Map, on a copy of the setup. */
import { WatchedMap } from '../../console/features/map/watched-map.tsx';
import { useWhatIf } from '../../console/store/compare/use-what-if.ts';
import { Part } from '../../console/ui/loading/part.tsx';
import { openFailure, PlayedFailure } from './views/played-failure.tsx';
import { startWatching } from './worker/table/watch/client.ts';
import type { WatchedStrikeProps } from './views/risks-view.tsx';
import { strikeTitle } from '../../simulation/domain/failures/strike.ts';
import { playHeadlineOf } from './model/table/headline.ts';

export function WatchedStrike({ table, setup, strike, from, onClose }: WatchedStrikeProps) {
  const [title, { headline }] = [strikeTitle(strike), playHeadlineOf(table, strike)];
  const state = useWhatIf(startWatching, title, async (whatIf, onProgress) =>
    openFailure(whatIf, await whatIf.ask('watch', { setup, strike }, onProgress)),
  );
  const map = (
    <Part name="The Map">
      <WatchedMap cluster={null} />
    </Part>
  );
  return <PlayedFailure {...{ title, state, map, from, onClose }} result={<strong>{headline}</strong>} />;
}
