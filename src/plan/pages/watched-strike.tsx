/** Plays a case of the table with its recovery on the Map, on a copy of the setup. */
import type { ReactNode } from 'react';
import { WatchedMap } from '../../console/features/map/watched-map.tsx';
import { useWhatIf } from '../../console/store/compare/use-what-if.ts';
import { Part } from '../../console/ui/loading/part.tsx';
import { openFailure, PlayedFailure } from '../risks/views/played-failure.tsx';
import { startWatching } from '../risks/worker/table/watch/client.ts';
import type { WatchedStrikeProps } from '../risks/views/risks-view.tsx';
import { strikeTitle } from '../../simulation/domain/failures/strike.ts';
import { playHeadlineOf } from '../risks/model/table/headline.ts';

export function WatchedCase({
  setup,
  strike,
  from,
  result,
  onClose,
}: Omit<WatchedStrikeProps, 'table'> & { result: ReactNode }) {
  const title = strikeTitle(strike);
  const state = useWhatIf(startWatching, title, async (whatIf, onProgress) =>
    openFailure(whatIf, await whatIf.ask('watch', { setup, strike }, onProgress)),
  );
  const map = (
    <Part name="The Map">
      <WatchedMap cluster={null} />
    </Part>
  );
  return <PlayedFailure {...{ title, state, map, from, result, onClose }} />;
}

export function WatchedStrike({ table, ...watched }: WatchedStrikeProps) {
  return (
    <WatchedCase {...watched} result={<strong>{playHeadlineOf(table, watched.strike).headline}</strong>} />
  );
}
