/** Forecasts what would happen to a virtual machine if its host lost power now. */
import { useRestarts } from '../../../api-hooks/forecasts.ts';
import { becauseText } from '../../../view-models/forecasts/forecast-text.ts';
import { useHostLoss } from '../../../view-models/forecasts/host-loss.ts';
import { nextStep } from '../../../view-models/advice/next-step.ts';
import type { RestartForecast } from '../../../../simulation/domain/forecasts/forecast.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { isActive } from '../../../../simulation/domain/machines/vm-status.ts';
import { useDatacenter, useEntity, useNameOf } from '../../../store/hooks.tsx';
import { withheldForecast } from '../../../store/window/withheld-forecast.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';

type IfHostFailsProps = { vm: Vm; host: HostId } & Pick<ViewProps, 'goTo'>;

export function IfHostFails({ vm, host, goTo }: IfHostFailsProps) {
  const nameOf = useNameOf();
  const withheld = useDatacenter(withheldForecast);
  if (!isActive(vm.phase) && vm.outage?.planned === false) return <NextStep vm={vm} />;
  return (
    <div className="vm-answer vm-fate">
      <h3>If {nameOf(host)} fails</h3>
      {!isActive(vm.phase) ? (
        <p className="ui-muted">{vm.name} is not running, so it has no memory to lose.</p>
      ) : withheld ? (
        <p className="ui-muted">{withheld}</p>
      ) : (
        <Fate vm={vm} host={host} goTo={goTo} />
      )}
    </div>
  );
}

function StaysDown({
  vm,
  host,
  ...stay
}: Omit<IfHostFailsProps, 'goTo'> & Pick<RestartForecast, 'why' | 'barred' | 'otherSite'>) {
  const nameOf = useNameOf();
  const because = becauseText(stay, 1, useEntity('hosts', host)!, nameOf);
  return <StatusBadge status="warning" text={`${vm.name} goes down and stays down${because}.`} />;
}

function Fate({ vm, host, goTo }: IfHostFailsProps) {
  const nameOf = useNameOf();
  const loss = useHostLoss(host);
  const { forecast: restarts, isBeingReplaced } = useRestarts(host);
  const restart = restarts?.find((one) => one.vm === vm.id);
  if (restarts === null || restart?.outcome === 'unknown')
    return <p>{vm.name} loses what is in memory. Its downtime cannot be predicted.</p>;
  if (!restart) return <p className="ui-muted">Calculating the downtime…</p>;
  const { outcome, to, downtime, why, barred, otherSite } = restart;
  if (outcome === 'staysDown')
    return <StaysDown vm={vm} host={host} why={why} barred={barred} otherSite={otherSite} />;
  if (outcome === 'uncertain')
    return (
      <p>
        {vm.name} loses what is in memory and may stay down, depending on the timing and on where the others
        restart.
      </p>
    );
  return (
    <p aria-busy={isBeingReplaced}>
      {vm.name} loses what is in memory and restarts on{' '}
      {to ? (
        <LinkButton onClick={() => goTo('hosts', to)}>{nameOf(to)}</LinkButton>
      ) : (
        `another ${vm.esx ? 'host' : 'node'}`
      )}
      {downtime
        ? `. It is available again in ${loss.downtimeText(downtime)}.`
        : `, where users ${to ? 'cannot' : 'may not be able to'} reach it. Give all nodes the same virtual network and subnet.`}
    </p>
  );
}

/** Shows the next recovery step for a virtual machine that is already down. */
function NextStep({ vm }: { vm: Vm }) {
  const text = useDatacenter((state) => nextStep(vm, state));
  return (
    <div className="vm-answer">
      <h3>Recovery</h3>
      <p>{text}</p>
    </div>
  );
}
