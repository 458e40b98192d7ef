/** The figure that takes the place of the cluster's reserve during a disaster. */
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { lastDisasterIn } from '../../view-models/disaster/current.ts';
import { disasterLossOf } from '../../view-models/disaster/lost-work.ts';
import { Figure } from './figure.tsx';

const loss = stableValue((state) => {
  const disaster = lastDisasterIn(state);
  const { all, maxMs } = disaster ? disasterLossOf(disaster, state) : { all: [], maxMs: null };
  return {
    count: all.length,
    time: maxMs === null ? null : maxMs === 0 ? 'None' : formatDuration(maxMs),
  };
});

export function WorkLost() {
  const { count, time } = useDerived(loss);
  const isSome = time !== null && time !== 'None';
  return count > 0 ? (
    <Figure name="Work lost" value="All" unit={`on ${formatQuantity(count, 'machine')}`} tone="error">
      {isSome && `up to ${time} on others`}
    </Figure>
  ) : (
    <Figure name="Work lost" value={time ?? '–'} tone={isSome ? 'warning' : 'zero'}>
      {isSome ? 'at most, on each machine' : time === null && 'Not known yet'}
    </Figure>
  );
}
