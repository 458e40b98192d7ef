import { useMemo } from 'react';
import { useOlderOutages } from '../../../api-hooks/recent.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import { useClockText, type ClockText } from '../../../store/clock.ts';
import { useDatacenter, useNow } from '../../../store/hooks.tsx';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { useDerived } from '../../../store/selectors/rows.ts';
import { vmCondition, type VmCondition } from '../../../store/selectors/vms/vm-condition.ts';
import { formatPercent, formatQuantity } from '../../../../lib/format/format.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PropertyList, type Property } from '../../../ui/controls/property-list.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { downMs, downText, vmSpans } from '../../../view-models/dashboard/strips.ts';

const TONES: Record<VmCondition, Status> = {
  available: 'ok',
  frozen: 'warning',
  failed: 'error',
  recovering: 'error',
  changing: 'ok',
  stopped: 'ok',
};

const stateOf = (vm: Vm, condition: VmCondition, clock: ClockText): Property => {
  const { outage, pastOutages, phase } = vm;
  if (outage)
    return {
      name: 'Unavailable',
      value: (
        <StatusBadge
          status={TONES[condition]}
          text={`since ${clock(outage.from)}${condition === 'frozen' ? ': its I/O is paused' : ''}`}
        />
      ),
    };
  const since = pastOutages.at(0)?.to ?? ('guest' in phase ? phase.guest : phase).since;
  return { name: 'Available', value: isServing(vm) ? `since ${clock(since)}` : 'Not yet' };
};

/** Shows since when a virtual machine has been available or unavailable, and its availability. Planned downtime counts. */
export function VmService({ vm, goTo }: { vm: Vm } & Pick<ViewProps, 'goTo'>) {
  const now = useNow();
  const clock = useClockText();
  const condition = useDatacenter((state) => vmCondition(vm, state));
  const { outage } = vm;
  const older = useOlderOutages();
  const spans = useDerived(
    useMemo(() => stableValue((state) => vmSpans(vm.id, state, older)), [vm.id, older]),
  );
  const ms = downMs(spans, now);
  const hasRun = now > 0 && (isServing(vm) || outage !== null);
  const outages = formatQuantity(spans.length, 'outage');
  return (
    <PropertyList
      title="Service"
      properties={[
        stateOf(vm, condition, clock),
        {
          name: 'Availability',
          value: hasRun ? `${formatPercent(1 - ms / now, ms === 0 ? 0 : 3)} since ${clock(0)}` : '–',
        },
        {
          name: 'Downtime',
          word: 'downtime',
          value:
            ms > 0 ? (
              <>
                {downText(spans, now)} in{' '}
                <LinkButton onClick={() => goTo('outages', null, null, vm.id)}>{outages}</LinkButton>
              </>
            ) : (
              'None'
            ),
        },
      ]}
    />
  );
}
