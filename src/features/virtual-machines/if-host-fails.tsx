/** What would become of a virtual machine if its host lost power now. */
import { useMemo } from 'react';
import { useHostLoss } from '../../explain/host-loss.ts';
import { killForecast } from '../../explain/kill-forecast.ts';
import { nextStep } from '../../explain/next-step.ts';
import { useRestarts } from '../../client/restarts.ts';
import { HIDDEN } from '../../domain/hidden.ts';
import type { HostId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { isActive } from '../../domain/machines/vm-status.ts';
import { hasHa } from '../../domain/vmware/esx.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { useDerived } from '../../store/rows.ts';
import { sampledValue } from '../../store/stable-rows.ts';
import { LinkButton } from '../../ui/link-button.tsx';
import { StatusBadge } from '../../ui/status-badge.tsx';
import type { ViewProps } from '../../ui/view-props.ts';

const whyNoRestart = (vm: Vm, host: HostId, tables: Tables): string => {
  if (vm.esx)
    return hasHa(vm, tables.hosts.get(host))
      ? 'no other ESX host can start it'
      : 'VMware HA does not protect it';
  if (vm.group === null) return 'it is not highly available';
  const { quorum, cluster, moving } = killForecast(tables, tables.hosts.get(host)!);
  if (quorum === 'lost' || quorum === 'alone') return `${cluster} loses quorum`;
  if (!tables.groups.get(vm.group)?.autoStart) return 'automatic start is off';
  return moving.includes(vm.id)
    ? 'no other node can start it, for example for lack of memory'
    : 'no other node can take it over';
};

type IfHostFailsProps = { vm: Vm; host: HostId } & Pick<ViewProps, 'goTo'>;

export function IfHostFails({ vm, host, goTo }: IfHostFailsProps) {
  const nameOf = useNameOf();
  const veiled = useDatacenter((state) => state.veiled);
  const isProtected = useDatacenter(({ tables }) => vm.group !== null || hasHa(vm, tables.hosts.get(host)));
  if (!isActive(vm.phase) && vm.outage?.planned === false) return <NextStep vm={vm} />;
  return (
    <div className="vm-answer vm-fate">
      <h3>If {nameOf(host)} fails</h3>
      {!isActive(vm.phase) ? (
        <p className="ui-muted">{vm.name} is not running, so it has no memory to lose.</p>
      ) : !isProtected ? (
        <StaysDown vm={vm} host={host} />
      ) : veiled ? (
        <p className="ui-muted">{HIDDEN.forecast}</p>
      ) : (
        <Fate vm={vm} host={host} goTo={goTo} />
      )}
    </div>
  );
}

function StaysDown({ vm, host }: Omit<IfHostFailsProps, 'goTo'>) {
  const why = useDerived(
    useMemo(() => sampledValue(({ tables }) => whyNoRestart(vm, host, tables)), [vm, host]),
  );
  return <StatusBadge status="warning" text={`${vm.name} goes down and stays down, because ${why}.`} />;
}

function Fate({ vm, host, goTo }: IfHostFailsProps) {
  const nameOf = useNameOf();
  const loss = useHostLoss(host);
  const restarts = useRestarts(host, loss);
  const restart = restarts?.find((one) => one.vm === vm.id);
  if (restarts === null || restart?.outcome === 'unknown')
    return <p>{vm.name} loses what is in memory. Its downtime cannot be predicted.</p>;
  if (!restart) return <p className="ui-muted">Calculating the downtime…</p>;
  const { outcome, to, downtime } = restart;
  if (outcome === 'staysDown') return <StaysDown vm={vm} host={host} />;
  return (
    <p>
      {vm.name} loses what is in memory and restarts on{' '}
      {to ? (
        <LinkButton onClick={() => goTo('hosts', to)}>{nameOf(to)}</LinkButton>
      ) : (
        `another ${vm.esx ? 'host' : 'node'}`
      )}
      {downtime
        ? `. It is available again in ${loss.downtimeText(downtime)}.`
        : outcome === 'unreachable'
          ? `, where users ${to ? 'cannot' : 'may not be able to'} reach it. Give all nodes the same virtual network and subnet.`
          : ', but only if the other virtual machines leave enough memory.'}
    </p>
  );
}

/** For a virtual machine that is already down. */
function NextStep({ vm }: { vm: Vm }) {
  const text = useDatacenter((state) => nextStep(vm, state));
  return (
    <div className="vm-answer">
      <h3>Recovery</h3>
      <p>{text}</p>
    </div>
  );
}
