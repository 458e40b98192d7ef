/** Years ahead: what a thousand years of ordinary failures do to the open datacenter. A part of Averages in Options. */
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { DEFAULT_YEARS, type YearsForecast, type PlayYears } from '../model/forecast.ts';
import { failuresText, largestCauses, yearsNotesOf, SERVICE_COLUMNS } from '../model/forecast-text.ts';
import { serviceCells, yearsSummaryText } from '../model/forecast-text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import { useYears } from './use-years.ts';
import '../../../console/ui/controls/plain-table.css';
import './years.css';

const YEARS = `${formatCount(DEFAULT_YEARS)} years`;

const alignOf = (column: number) =>
  column > 0 && column < SERVICE_COLUMNS.length - 1 ? 'ui-numeric' : undefined;

function ServiceTable({ outlook }: { outlook: YearsForecast }) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls sideways in a narrow window.
    <div className="years-table" role="region" aria-label="Availability and cost per service" tabIndex={0}>
      <table className="ui-table">
        <thead>
          <tr>
            {SERVICE_COLUMNS.map((title, column) => (
              <th key={title} scope="col" className={alignOf(column)}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {serviceCells(outlook).map(([name, ...cells]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td key={SERVICE_COLUMNS[i + 1]} className={alignOf(i + 1)}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Result({ outlook }: { outlook: YearsForecast }) {
  return (
    <>
      <p className="years-summary">{yearsSummaryText(outlook)}</p>
      <div className="years-causes">
        <h4 id="years-causes">Largest causes</h4>
        <ol aria-labelledby="years-causes">
          {largestCauses(outlook).map((cause) => (
            <li key={cause}>{cause}</li>
          ))}
        </ol>
      </div>
      <ServiceTable outlook={outlook} />
      <p className="years-notes">{[...yearsNotesOf(outlook), failuresText(outlook)].join(' ')}</p>
    </>
  );
}

export function YearsAhead({ play }: { play: PlayYears }) {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { run, isOutdated, start, cancel } = useYears(play);
  const { outlook = null, error = null } = run && !isOutdated ? run : {};
  const isRunning = run?.isRunning === true;
  const played = `${formatCount(outlook?.years ?? 0)} of ${YEARS}`;
  const status = () => {
    if (isRedacted) return HIDDEN.anything;
    if (isRunning || !run || error) return '';
    if (isOutdated) return run.outlook ? 'The datacenter has changed since the last run.' : '';
    return outlook?.years === DEFAULT_YEARS ? `Finished ${YEARS}.` : `Canceled after ${played}.`;
  };
  return (
    <div className="years">
      <p className="years-intro">
        Simulates this datacenter, with everything repaired, through {YEARS} of random failures at the rates
        that Averages uses. The open datacenter does not change.
      </p>
      <div className="years-controls">
        <Button
          look={isRunning || outlook ? 'plain' : 'primary'}
          disabled={isRedacted}
          onClick={isRunning ? cancel : start}
        >
          {isRunning ? 'Cancel' : `Simulate ${YEARS}`}
        </Button>
        {isRunning && (
          <ProgressBar
            fraction={(outlook?.years ?? 0) / DEFAULT_YEARS}
            label="Years simulated"
            text={played}
          />
        )}
        <output>{status()}</output>
      </div>
      {error && <p role="alert">The years could not be simulated. {error}</p>}
      {outlook && <Result outlook={outlook} />}
    </div>
  );
}
