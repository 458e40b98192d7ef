/** The current or last site failover: lost work (RPO), recovery time (RTO) and its steps. */
import type { Site } from '../../../simulation/domain/records/sites.ts';
import { disksText } from '../../../simulation/domain/array-replication/loss.ts';
import type { SiteFailover } from '../../../simulation/domain/sites/failover.ts';
import {
  outcomeText,
  failoverRecoveryMs,
  wholeSeconds,
} from '../../../simulation/domain/sites/outcome-text.ts';
import type { JobStep } from '../../../simulation/domain/records/management.ts';
import { textContextOf } from '../../view-models/text-context.ts';
import { useDatacenter, useEntity } from '../../store/hooks.tsx';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';

const SHAPES: Record<JobStep['state'], Status> = {
  waiting: 'idle',
  running: 'busy',
  completed: 'good',
  failed: 'error',
  canceled: 'stopped',
};

const stepTime = ({ state, since, endedAt }: JobStep): string =>
  since !== null && endedAt !== null && state === 'completed'
    ? wholeSeconds(endedAt - since)
    : `${state[0].toUpperCase()}${state.slice(1)}`;

export function LastFailover({ site, failover }: { site: Site; failover: SiteFailover }) {
  const words = textContextOf(useDatacenter((state) => state));
  const job = useEntity('jobs', failover.job);
  const { forced, to, startedAt, endedAt, workLostMs } = failover;
  // No RTO if machines were left off, because the time counts only those that were started.
  const ms = failover.leftOff.length > 0 ? null : failoverRecoveryMs(failover);
  const unknown = endedAt === null ? 'Not known yet' : 'Not reached';
  // The text omits RPO and RTO, which are shown above it.
  const remarks = outcomeText({ ...failover, availableAt: null, workLostMs: null }, words);
  return (
    <section className="sites-card" aria-label="Last failover">
      <header>
        <h3>
          {forced ? 'Forced' : 'Planned'} failover from {site.name} to {words.nameOf(to)}
        </h3>
        <span className="ui-muted">Started at {words.clock(startedAt)}</span>
      </header>
      {(workLostMs !== null || endedAt === null) && (
        <div className="sites-figures">
          <p>
            <b>{workLostMs === null ? unknown : workLostMs === 0 ? 'None' : wholeSeconds(workLostMs)}</b>
            Work lost (RPO)
          </p>
          <p>
            <b>{ms === null ? unknown : wholeSeconds(ms)}</b>
            Time until users worked again (RTO)
          </p>
        </div>
      )}
      {failover.missingDisks && (
        <p>
          <strong>The failover also lost {disksText(failover.missingDisks)}.</strong>
        </p>
      )}
      {remarks !== '' && <p>{remarks}</p>}
      {failover.twoTruths?.site === to && (
        <p className="ui-muted">
          The job is listed as failed because {site.name} never gave its virtual machines up. The forced nodes
          cannot know that, so the simulation assumes that they start a second set from the copies. The steps
          below and all lists show only the set in {site.name}.
        </p>
      )}
      <ol className="sites-steps">
        {job?.steps.map((step) => (
          <li key={step.name}>
            <StatusBadge status={SHAPES[step.state]} text={step.name} />
            <span className="ui-muted">{stepTime(step)}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}
