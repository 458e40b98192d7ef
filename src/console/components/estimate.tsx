/** The forecast of a duration with its range, emphasized in a sentence. */
import { formatDuration } from '../../lib/format/format.ts';
import { estimateText, type DurationEstimate } from '../../simulation/domain/forecasts/forecast.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { wholeFigures } from '../ui/text/whole-figures.ts';

type Props = { of: DurationEstimate | null; format?: (ms: SimMs) => string };

export function Estimate({ of, format = formatDuration }: Props) {
  return <strong>{of ? wholeFigures(estimateText(of, format)) : 'a time that cannot be predicted'}</strong>;
}
