import { useDatacenter } from '../store/hooks.tsx';
import { useDerived } from '../store/selectors/rows.ts';
import { formatCount } from '../../lib/format/format.ts';
import { PhaseBar } from '../ui/controls/phase-bar.tsx';
import { currentOutage } from '../view-models/outages/outage.ts';
import { timeRows } from '../view-models/outages/time-rows.ts';
import './where-time-goes.css';

/**
 * The minimum scale during an outage, so that a failover's first seconds do not fill the whole width before its end can
 * be predicted.
 */
const MIN_SCALE_MS = 60_000;

/** Shows the steps of the current or last failover or migration, on one time scale for all its virtual machines. */
export function WhereTimeGoes() {
  const outage = useDerived(currentOutage);
  const { rows, more } = timeRows(
    useDatacenter((state) => state),
    outage,
  );
  const scaleMs = Math.max(
    outage?.overAt === null ? MIN_SCALE_MS : 0,
    ...rows.map(({ phases }) => phases.reduce((sum, { ms }) => sum + ms, 0)),
  );
  return (
    <section className="time-goes" aria-label="Where the time goes">
      <header>
        <h3>Where the time goes</h3>
        {more > 0 && rows.length > 0 && (
          <span className="ui-quiet">
            {rows.length} of {formatCount(rows.length + more)} virtual machines
          </span>
        )}
      </header>
      {rows.length === 0 ? (
        <p className="ui-muted">
          No recent failover or migration. The steps of the next one are shown here, with the time that each
          takes.
        </p>
      ) : (
        <ul>
          {rows.map(({ id, name, phases, elapsedMs, note }) => (
            <li key={id}>
              <b>{name}</b>
              <PhaseBar label={name} phases={phases} elapsedMs={elapsedMs} scaleMs={scaleMs} />
              <span className="ui-muted">{note}</span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
