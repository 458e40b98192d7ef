/** The button for a failover to another site or to replicas. Its dialog says which data would be lost. */
import type { DescribedPlan } from '../../domain/outages/recovery-plan.ts';
import { otherCopiesName } from '../../domain/replica/diagnosis-text.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { requestForm, type RequestedForm } from '../../store/window/requested-form.ts';
import { Button } from '../../ui/controls/button.tsx';
import type { NameOf } from '../../domain/outages/event-text.ts';
import { failoverLeads } from '../../view-models/problems/to-do.ts';
import { useToDo } from './use-to-do.ts';

type Offer = { label: string; form: RequestedForm };

/** Returns the failovers that the plan names, the site first. */
export const failoversOf = (
  { failover: site, replicaFailover: way }: DescribedPlan,
  nameOf: NameOf,
): Offer[] => {
  const offers: Offer[] = [];
  if (site)
    offers.push({
      label: `Fail over to ${nameOf(site.to)}…`,
      form: { command: 'failOverSite', on: site.site },
    });
  if (way)
    offers.push({
      label: `${way.turnOff.length > 0 ? 'Turn off and fail' : 'Fail'} over to ${otherCopiesName(way.back, way.former)}…`,
      form: {
        command: 'failOverVm',
        vms: way.back,
        replica: way.former?.length === way.back.length ? 'former' : 'unplanned',
        connect: way.connect,
      },
    });
  return offers;
};

/** Shown only if the failover ends the wait sooner than the repairs. */
export function FailoverButton() {
  const { plan, answer } = useToDo();
  const nameOf = useNameOf();
  const readOnly = useReadOnly();
  if (!plan || !failoverLeads(plan)) return null;
  const [{ label, form }] = failoversOf(plan, nameOf);
  return (
    <Button
      look="primary"
      disabled={readOnly !== undefined || answer.isOutdated}
      title={readOnly}
      onClick={() => requestForm(form)}
    >
      {label}
    </Button>
  );
}
