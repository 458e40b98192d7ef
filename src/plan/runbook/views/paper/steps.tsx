/** The steps of a runbook on paper: they run down, and time runs across. */
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { axisOf, type RunbookAxis } from '../../model/axis.ts';
import type { RunbookStep } from '../../model/runbook.ts';
import { returnText } from '../../../risks/model/table/text.ts';
import { spanText } from '../../../../simulation/domain/targets/time-text.ts';
import { VerdictMark } from './verdict.tsx';

const percent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

/** The most services that one line names. */
const MAX_NAMED = 3;

/** Services with the same verdict and time share a phrase. A step that brings none back says how long it takes. */
function Returns({ returns, fromMs, toMs, isAssumed }: RunbookStep) {
  if (returns.length === 0)
    return toMs > fromMs && <small>takes {(isAssumed ? '~' : '') + spanText(toMs - fromMs)}</small>;
  const groups = Map.groupBy(returns, (cell) => `${cell.verdict} ${returnText(cell)}`);
  return Array.from(groups, ([key, cells]) => (
    <span key={key} data-verdict={cells[0].verdict}>
      <VerdictMark verdict={cells[0].verdict} />{' '}
      <b>
        {listed(
          cells.map(({ service }) => service),
          MAX_NAMED,
        )}
      </b>{' '}
      after {returnText(cells[0])}
    </span>
  ));
}

function Timing({ step, axis: { placeOf, breaks } }: { step: RunbookStep; axis: RunbookAxis }) {
  const [from, to] = [placeOf(step.fromMs), placeOf(step.toMs)];
  // The words begin below an early bar, and end below a late one.
  const words =
    from < 0.3
      ? { paddingInlineStart: percent(from) }
      : { paddingInlineEnd: percent(Math.min(0.3, 1 - to)), textAlign: 'end' as const };
  return (
    <td>
      <div
        className="plan-paper-lane"
        role="img"
        aria-label={`From ${spanText(step.fromMs)} to ${spanText(step.toMs)} after the failure`}
      >
        <i
          data-own={step.own !== null || undefined}
          style={{ left: `min(${percent(from)}, 100% - 5px)`, width: percent(to - from) }}
        />
        {breaks.map(
          (place) => from < place && place < to && <s key={place} style={{ left: percent(place) }} />,
        )}
      </div>
      <p className="plan-paper-returns" style={words}>
        <Returns {...step} />
      </p>
    </td>
  );
}

const ROLES = { manager: 'Manager', administrator: 'Administrator', supplier: 'Supplier' };

/** Without an owner, the line is left for a pen. */
function Owner({ own, role, owner, phone }: RunbookStep) {
  if (owner !== null) return <small>{phone ? `${owner}, ${phone}` : owner}</small>;
  if (own === null && role === null) return <small>Automatic</small>;
  return <small data-blank>{role ? ROLES[role] : 'Owner'}:</small>;
}

/** A reminder has no time, so its words take the whole width. */
function StepRows({ step, number, axis }: { step: RunbookStep; number: number; axis: RunbookAxis }) {
  const { text, detail, isReminder } = step;
  return (
    <>
      <tr data-reminder={isReminder} data-continued={detail !== '' || undefined}>
        <td>{number}</td>
        <th scope="row" colSpan={isReminder && 2}>
          <span>{text}</span> <Owner {...step} />
        </th>
        {!isReminder && <Timing step={step} axis={axis} />}
        <td aria-label="Blank" />
      </tr>
      {detail && (
        <tr data-detail>
          <td aria-label="Blank" />
          <td colSpan={2}>{detail}</td>
          <td aria-label="Blank" />
        </tr>
      )}
    </>
  );
}

/** `shown` has the indexes of the steps on this sheet. */
export function Steps({ steps, shown }: { steps: readonly RunbookStep[]; shown: readonly number[] }) {
  const axis = axisOf(steps);
  return (
    <div className="plan-paper-wide">
      <table className="plan-paper-steps" aria-label="Steps">
        <thead>
          <tr>
            <th scope="col" colSpan={2}>
              Step, owner and phone
            </th>
            <th scope="col" aria-label="Time since the failure">
              <div className="plan-paper-ticks">
                {axis.ticks.map((ms) => (
                  <span key={ms} style={{ left: percent(axis.placeOf(ms)) }}>
                    {ms === 0 ? '0' : spanText(ms)}
                  </span>
                ))}
              </div>
            </th>
            <th scope="col">Done at</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((i) => (
            <StepRows key={i} step={steps[i]} number={i + 1} axis={axis} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
