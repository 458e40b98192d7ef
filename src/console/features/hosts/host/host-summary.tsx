/** The Summary of a host: its charts, what its failure would do or did, and its ports. */
import { useMemo } from 'react';
import { isUnknown } from '../../../../simulation/domain/terms/console-status.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { hostAppearance } from '../../../view-models/picture/host-rows.ts';
import { hostLinksOf } from '../../../view-models/picture/links.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { useEntity, useNameOf } from '../../../store/hooks.tsx';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useDerived } from '../../../store/selectors/rows.ts';
import { stableValue } from '../../../store/memo/stable-rows.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import type { Action } from '../../../ui/menus/action.ts';
import { SummaryFrame, type AbnormalProperty } from '../../../components/dashboard/summary.tsx';
import { EvacuationProgress } from './evacuation-progress.tsx';
import { IfItFails, WhatHappened } from './host-card.tsx';
import type { HostSlots } from '../slots.ts';
import { PURPOSES } from '../labels.ts';
import { lacks } from '../../../../simulation/domain/hosts/bare.ts';
import './host-summary.css';

const abnormalOf = (host: Host, state: DatacenterState): (AbnormalProperty | false)[] => {
  const { state: part, tone, text } = hostAppearance(host, state, null);
  const isOn = host.power.kind === 'on';
  const warnings = [
    ...hostLinksOf(host, state.tables).warnings,
    // A drill hides the faults behind these states, but Windows shows the states.
    isOn && !host.guestNetwork && !lacks(host, 'switch') && 'No virtual network',
    isOn && !host.esx && host.vmms === 'stopped' && 'Management service stopped',
    host.goingDown !== null && 'Shutting down',
    host.esx?.credentials === false && 'No credentials',
    !host.esx && !host.logo && 'Not supported in a cluster',
  ];
  return [
    isOn && part !== 'fine' && { status: tone, text },
    ...warnings.map(
      (warning): AbnormalProperty | false => warning !== false && { status: 'warning', text: warning },
    ),
  ];
};

function Ports({ host: { nics, power } }: { host: Host }) {
  const nameOf = useNameOf();
  const byNetwork = Map.groupBy(nics, ({ network, purpose }) =>
    network ? nameOf(network) : PURPOSES[purpose],
  );
  return Array.from(byNetwork, ([network, ports]) => (
    <span key={network}>
      {ports.map(({ name, link }) =>
        isUnknown(power) || (link === 'up' && power.kind === 'on') ? (
          <i
            key={name}
            role="img"
            aria-label={`${name}: ${isUnknown(power) ? 'unknown' : 'up'}`}
            title={name}
            data-unknown={isUnknown(power) || undefined}
          />
        ) : (
          <Icon key={name} name="close" size={12} title={`${name}: no link`} />
        ),
      )}
      {network}
    </span>
  ));
}

type HostSummaryProps = { row: HostRow; slots: HostSlots; actions: readonly Action[] | null };

export function HostSummary({ row, slots, actions }: HostSummaryProps) {
  const host = useEntity('hosts', row.id);
  const abnormal = useDerived(
    useMemo(() => stableValue((state) => (host ? abnormalOf(host, state) : [])), [host]),
  );
  if (!host) return null;
  const entries = actions?.flatMap((action) => action.items ?? action);
  const repair = entries?.find(({ icon }) => icon === 'heal') ?? entries?.find(({ id }) => id === 'start');
  return (
    // A host that is not running gets no alert here, because its card says what happened.
    <SummaryFrame of={host.power.kind === 'on' ? host.id : undefined} abnormal={abnormal}>
      <div className="summary-across">
        {slots.charts(host.id)}
        {host.power.kind !== 'on' ? (
          <WhatHappened
            host={host}
            repair={host.power.kind === 'off' && !isUnknown(host.power) ? repair : undefined}
          />
        ) : host.evacuation ? (
          <div className="host-card">
            <EvacuationProgress host={row} max={5} />
          </div>
        ) : (
          <IfItFails host={host} />
        )}
      </div>
      <div className="host-ports">
        <Ports host={host} />
        <span>
          {host.model} · {formatQuantity(host.logicalCpus, 'logical processor')} · {formatMB(host.ramMB)}
        </span>
      </div>
    </SummaryFrame>
  );
}
