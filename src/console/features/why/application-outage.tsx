/** Explains why the application of a node's guest cluster is unavailable, which it can be while the node runs. */
import { applicationNextText } from '../../../simulation/domain/diagnosis/promises.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { chainAmong } from '../../../simulation/domain/outages/causes.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter, useEntity, useNameOf, useNow } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { whySummary } from './why-summary.ts';

export function ApplicationOutage({ vm, goTo }: { vm: VmId; goTo: ViewProps['goTo'] | undefined }) {
  const cluster = useEntity('guestClusters', useEntity('vms', vm)?.guestCluster ?? null);
  const blocked = useDatacenter(({ diagnosis }) =>
    diagnosis.applications?.find(({ guestCluster }) => guestCluster === cluster?.id),
  );
  const events = useDatacenter((state) => state.events);
  const [nameOf, clock, now] = [useNameOf(), useClockText(), useNow()];
  if (!cluster?.outage || !blocked) return null;
  const { since, planned, reason } = blocked;
  const { from, because } = cluster.outage;
  // The wait may have begun with a freeze of another cause.
  const outage = {
    ...(since < from && { frozenUntil: from }),
    ...cluster.outage,
    from: since,
    circumstances: [],
  };
  const name = `The guest cluster ${cluster.name}`;
  return (
    <section className="why" aria-label={name}>
      <p className="why-summary">
        <StatusBadge pill status={planned ? 'info' : 'error'} text="Application down" />
        <span>
          {whySummary({ outage, causes: chainAmong(events, because) }, { name, nameOf, clock, now })}
        </span>
      </p>
      <p>
        <strong>Now:</strong> {reason} {applicationNextText(blocked, now)}{' '}
        {goTo && <LinkButton onClick={() => goTo('overview')}>Show the recovery plan</LinkButton>}
      </p>
    </section>
  );
}
