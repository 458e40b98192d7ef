import { isUnknown } from '../../../../simulation/domain/terms/console-status.ts';
import { hostOs, OS_NAMES, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import { editionIn } from '../../../../simulation/domain/versions/limits.ts';
import { parentMB } from '../../../../simulation/domain/hosts/memory.ts';
import type { Host, Nic } from '../../../../simulation/domain/records/hardware.ts';
import { logoName } from '../../../../simulation/domain/hosts/logo.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { useClockText, type ClockText } from '../../../store/clock.ts';

import { useEntity, useNameOf, useNow } from '../../../store/hooks.tsx';
import type { MeasuredHost } from '../../../store/selectors/hosts/measured-hosts.ts';
import { elapsedText } from '../../../view-models/outages/recovery.ts';
import { formatDuration, formatMB } from '../../../../lib/format/format.ts';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { PropertyList, type Property } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { EsxDetails } from './esx-host.tsx';
import { EvacuationProgress } from './evacuation-progress.tsx';
import { HOST_STATUSES } from '../host-columns.tsx';
import { HostNode } from './host-node.tsx';
import { LoadBar } from '../load-bar.tsx';
import { HostPower } from './power.tsx';
import { StorageLink } from './storage-link.tsx';
import { PURPOSES } from '../labels.ts';

const OF_WINDOWS = new Set(['Maintenance mode', 'Management service', 'Installation', 'Edition', 'Logo']);

export function HostOverview({ row }: { row: MeasuredHost }) {
  const host = useEntity('hosts', row.id);
  const cluster = useEntity('clusters', row.cluster);
  const clock = useClockText();
  const now = useNow();
  if (!host) return null;
  const os = hostOs({ os: host.os, otherOs: false }, cluster);
  return (
    <div className="hosts-stack">
      <EvacuationProgress host={row} />
      <div className="hosts-halves">
        <div className="hosts-stack">
          <PropertyList
            title="Host"
            properties={
              [
                {
                  name: 'Host status',
                  value: <StatusBadge status={HOST_STATUSES[row.status]} text={row.status} />,
                },
                { name: 'Maintenance mode', word: 'maintenanceMode', value: maintenanceText(host, clock) },
                { name: 'Power', value: powerText(host, now, clock) },
                {
                  name: 'Virtual network',
                  value: isUnknown(host.power) ? (
                    'Unknown'
                  ) : host.guestNetwork ? (
                    'Present'
                  ) : (
                    <StatusBadge status="error" text="Missing" />
                  ),
                },
                {
                  name: 'Management service',
                  value:
                    host.power.kind !== 'on' ? (
                      'Unknown'
                    ) : host.vmms === 'running' ? (
                      'Running'
                    ) : (
                      <StatusBadge status="error" text="Stopped" />
                    ),
                },
                { name: 'Memory', value: <Memory row={row} host={host} os={os} /> },
                { name: 'Processor', value: processorText(host) },
                {
                  name: 'Installation',
                  value: `${OS_NAMES[os]}, ${row.install}`,
                },
                { name: 'Edition', value: editionIn(host.edition, os) },
                { name: 'Model', value: row.model },
                {
                  name: 'Logo',
                  value: host.logo ? (
                    logoName(os)
                  ) : (
                    <StatusBadge status="warning" text="None: not supported in a cluster" />
                  ),
                },
                { name: 'Shutdown timeout', value: timeoutText(host) },
              ].filter(({ name }) => !host.esx || !OF_WINDOWS.has(name)) as Property[]
            }
          />
          <HostPower host={host} />
        </div>
        <div className="hosts-stack">
          {host.esx ? <EsxDetails esx={host.esx} /> : <HostNode row={row} />}
          <StorageLink
            host={host}
            paths={isUnknown(host.power) ? 'Unknown' : `${row.paths} of ${row.ofPaths} working`}
          />
        </div>
      </div>
      <Adapters host={host} />
    </div>
  );
}

const timeoutText = ({ shutdownGraceMs, shutdownGraceIsSet }: Host): string =>
  `${formatDuration(shutdownGraceMs)} (${shutdownGraceIsSet ? 'set in the datacenter file' : 'default'})`;

const powerText = ({ power, goingDown }: Host, now: number, clock: ClockText): string => {
  const since = `since ${clock(power.since)} (${elapsedText(now - power.since)})`;
  switch (power.kind) {
    case 'on':
      return goingDown === null
        ? `On ${since}`
        : `Shutting down; powers off at ${clock(goingDown.until)} at the latest`;
    case 'booting':
      return `Booting ${since}, ready in about ${formatDuration(Math.max(0, power.until - now))}`;
    case 'off':
      return isUnknown(power) ? `Unknown: no response ${since}` : `Off ${since}`;
  }
};

const maintenanceText = ({ maintenance }: Host, clock: ClockText): string => {
  if (maintenance === null) return 'No';
  return maintenance.starting
    ? 'Starting: virtual machines are being migrated or saved'
    : `Since ${clock(maintenance.since)}: no virtual machines are placed on the host`;
};

const processorText = ({ cpu, logicalCpus }: Host): string =>
  `${cpu.vendor} ${cpu.family}, ${logicalCpus} logical processors`;

function Memory({ row, host, os }: { row: MeasuredHost; host: Host; os: ClusterOs }) {
  if (isUnknown(host.power)) return formatMB(row.ramMB);
  if (row.power !== 'on') return `${formatMB(row.ramMB)}, none in use`;
  return (
    <>
      <LoadBar fraction={row.usedMB / row.ramMB} text={`${formatMB(row.usedMB)} of ${formatMB(row.ramMB)}`} />
      <span className="ui-muted">
        {formatMB(row.availableMB)} available; {formatMB(parentMB(host))} is reserved for the{' '}
        {row.esx ? 'service console' : 'parent partition'}
        {can(os, 'automaticHostReserve') && ' (an estimate)'}
      </span>
    </>
  );
}

function Adapters({ host }: { host: Host }) {
  const nameOf = useNameOf();
  const columns: TableColumn<Nic>[] = [
    {
      title: 'Network adapter',
      cell: ({ name, team }) => (team === null ? name : `${name} (team ${team})`),
    },
    { title: 'Used for', cell: ({ purpose }) => PURPOSES[purpose] },
    { title: 'Network', cell: ({ network }) => (network === null ? 'Not connected' : nameOf(network)) },
    { title: 'Link', cell: (nic) => <Link power={host.power} nic={nic} /> },
  ];
  return (
    <PlainTable
      title="Network adapters"
      rows={host.nics}
      columns={columns}
      rowId={({ name }) => name}
      emptyText="This host has no network adapters."
    />
  );
}

function Link({ power, nic }: { power: Host['power']; nic: Nic }) {
  if (power.kind !== 'on')
    return <StatusBadge status="idle" text={isUnknown(power) ? 'Unknown' : 'No link'} />;
  return <StatusBadge status={nic.link === 'up' ? 'ok' : 'error'} text={nic.link === 'up' ? 'Up' : 'Down'} />;
}
