import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import { offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { vmHost } from '../../../../simulation/domain/machines/vm-status.ts';
import { whereIs } from '../../../view-models/picture/moves.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { useDatacenter, useEntity } from '../../../store/hooks.tsx';
import { useVerdict } from '../../../ui/menus/checked.ts';
import { ActionDialog } from '../../../components/action-dialog.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { DepartureTable, useEvacuationForecast } from './departure-table.tsx';

/** Names the stopped and saved machines of a host, except those that move with a running one of their group. */
const idleText = (host: HostId, tables: Tables): string | null => {
  const own = [...tables.vms.values()].filter((vm) => whereIs(vm, tables) === host);
  const moving = new Set(own.flatMap(({ phase, group }) => (vmHost(phase) && group) ?? []));
  const names = own
    .filter(({ phase, migration }) => vmHost(phase) === null && migration === null)
    .flatMap(({ name, group }) => (group !== null && moving.has(group) ? [] : name));
  if (names.length === 0) return null;
  return `The evacuation does not move ${listed(names, 3)}, which ${names.length === 1 ? 'is' : 'are'} not running.`;
};

/** Pauses and evacuates a node. Before the user confirms, it shows the target and downtime of each virtual machine. */
export function EvacuateDialog({ host, onClose }: { host: HostRow; onClose: () => void }) {
  const runAction = useRunAction();
  const refused = useVerdict(offerText('evacuateNode', host.id))?.reason;
  const emptying = useEvacuationForecast(host, 'move');
  const cluster = useEntity('clusters', host.cluster);
  const drains = can(cluster?.os, 'drain');
  const staying = useDatacenter(({ tables }) => {
    const vms = (tables.hosts.get(host.id)?.vms ?? []).flatMap((id) => tables.vms.get(id) ?? []);
    const names = vms.filter(({ group }) => group === null).map(({ name }) => name);
    if (names.length === 0) return null;
    return `${listed(names)} ${names.length === 1 ? 'is not highly available and stays' : 'are not highly available and stay'}`;
  });
  // A drain moves stopped and saved machines with the other roles.
  const idle = useDatacenter(({ tables }) => (drains ? null : idleText(host.id, tables)));
  const title = `${drains ? 'Drain' : 'Evacuate'} ${host.name}`;
  const how = drains ? 'in the order of their priority' : 'one at a time';
  const record = useEntity('hosts', host.id);
  const pause = useEntity('nodes', record?.node)?.paused ? 'is already paused' : 'will be paused';
  const { staysPaused } = emptying;
  const moves = record?.vms.length
    ? `The job tries to move its running virtual machines to other nodes ${how}.`
    : 'No virtual machine is running on it.';
  return (
    <ActionDialog
      title={title}
      topic="Evacuate node"
      word="evacuateNode"
      height={36}
      wide
      onClose={onClose}
      description={`${host.name} ${pause}. ${moves}${drains ? ' Its shared volumes and other roles leave last.' : ''}`}
      label={title}
      blocked={refused}
      onConfirm={() => runAction('evacuateNode', { host: host.id, forecast: emptying.forecast })}
    >
      {staying && (
        <StatusBadge
          status="warning"
          text={`${staying} on ${host.name}. What stays is unavailable while the host is down.`}
        />
      )}
      {refused ? (
        <StatusBadge
          status="warning"
          text={`${host.name} cannot be ${drains ? 'drained' : 'evacuated'} now. ${refused}`}
        />
      ) : (
        <DepartureTable
          host={host}
          emptying={emptying}
          afterwards={`run no ${staying ? 'highly available ' : ''}virtual machines`}
          otherwise={staysPaused ? 'will stay paused' : 'may not be empty afterward'}
        />
      )}
      {idle && <p>{idle}</p>}
      {staysPaused && (
        <p className="ui-muted">
          The node stays paused, even after a restart, and takes over no virtual machines until you resume it.
          {Boolean(record?.vms.length) &&
            ' You can then bring its virtual machines back; only groups that allow failback return automatically.'}
        </p>
      )}
      <ViewScript orders={() => [{ name: 'evacuateNode', args: { host: host.id } }]} />
    </ActionDialog>
  );
}
