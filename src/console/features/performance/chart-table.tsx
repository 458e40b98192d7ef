import { useGoToTime } from '../../api-hooks/timeline.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { useClockText, type ClockText } from '../../store/clock.ts';
import type { ChartRow } from './chart-rows.ts';
import type { ChartSpec } from './chart-specs.ts';
import { chartValueText } from './value-text.ts';

type ChartTableProps = { spec: ChartSpec; rows: readonly ChartRow[]; to: SimMs; timeText?: ClockText };

/** A chart's values as a table. Clicking a time between the start and now goes to that instant. */
export function ChartTable({ spec, rows, to, timeText }: ChartTableProps) {
  const defaultTimeText = useClockText();
  const clock = timeText ?? defaultTimeText;
  const goToTime = useGoToTime();
  return (
    <table className="performance-table">
      <caption className="ui-visually-hidden">{spec.title}</caption>
      <thead>
        <tr>
          <th scope="col">Time</th>
          {spec.lines.map(({ name }) => (
            <th scope="col" key={name}>
              {name}
            </th>
          ))}
          {spec.limit && <th scope="col">{spec.limit.name}</th>}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ at, values }) => (
          <tr key={at}>
            <th scope="row">
              {at === to || at < 0 ? (
                clock(at)
              ) : (
                <LinkButton onClick={() => void goToTime(at)}>{clock(at)}</LinkButton>
              )}
            </th>
            {spec.lines.map(({ name }, i) => (
              <td key={name}>{chartValueText(spec.unit, values[i])}</td>
            ))}
            {spec.limit && <td>{chartValueText(spec.unit, spec.limit.value)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
