/** The build step that sets up several hosts. The user chooses between one path to the array and all paths. */
import { useState } from 'react';
import { lacks } from '../../../../simulation/domain/hosts/bare.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { iscsiPorts, isReady } from '../../../view-models/advice/build-steps.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { useAll, useNameOf } from '../../../store/hooks.tsx';
import { Decision } from '../../../ui/controls/decision.tsx';
import { BuildStepDialog, type BuildStepAction, type BuildStepProps } from './step-dialog.tsx';

type Paths = 'one' | 'all';

/** Returns the setup actions for a host, skipping those already done, which the engine would refuse. */
const actionsFor = (record: Host, paths: Paths): BuildStepAction[] => {
  const host = record.id;
  const ports = iscsiPorts(record).slice(0, paths === 'one' ? 1 : undefined);
  const network = paths === 'one' ? (ports.at(0)?.network ?? null) : null;
  const actions: (BuildStepAction | false)[] = [
    (lacks(record, 'clustering') || lacks(record, 'multipath')) && {
      name: 'installFeatures',
      args: { host, clustering: true, multipath: ports.length > 0 },
    },
    lacks(record, 'switch') && { name: 'createVirtualSwitch', args: { host, name: null } },
    ports.some(({ session }) => session || lacks(record, 'claim')) && {
      name: 'connectIscsi',
      args: { host, network, multipath: true, persistent: true },
    },
  ];
  return actions.filter((action) => action !== false);
};

export function HostsStep({ onClose }: BuildStepProps) {
  const all = useAll('hosts');
  const nameOf = useNameOf();
  const [listed] = useState(() => all.filter((host) => !isReady(host)).map(({ id }) => id));
  const [chosen, setChosen] = useState(listed);
  const [paths, setPaths] = useState<Paths | null>(null);
  const hosts = all.filter(({ id }) => chosen.includes(id));
  const ports = hosts.map(iscsiPorts).find(({ length }) => length > 0) ?? [];
  const first = ports.length > 1 ? ports[0].network : null;
  const decided = first ? paths : 'all';
  const actions = decided
    ? hosts.flatMap((host) => actionsFor(host, decided))
    : 'Choose how many paths lead to the array.';
  return (
    <BuildStepDialog
      step="hosts"
      description={`Each host gets Failover Clustering and a virtual switch${ports.length > 0 ? ', and logs on to the array with Multipath I/O' : ''}.`}
      button={`Set up ${formatQuantity(hosts.length, 'host')}`}
      orders={hosts.length === 0 ? 'Choose at least one host.' : actions}
      onClose={onClose}
    >
      <fieldset className="ui-decision">
        <legend>Hosts</legend>
        <div className="build-hosts">
          {listed.map((id) => (
            <label key={id}>
              <input
                type="checkbox"
                checked={chosen.includes(id)}
                onChange={() =>
                  setChosen(listed.filter((other) => chosen.includes(other) !== (other === id)))
                }
              />
              {nameOf(id)}
            </label>
          ))}
        </div>
      </fieldset>
      {first && (
        <Decision
          legend="Paths to the array"
          value={paths}
          onChange={setPaths}
          options={[
            {
              value: 'one',
              label: 'One path',
              consequence: `Needs only the network ${nameOf(first)}. If that fails, no host reaches its disks.`,
            },
            {
              value: 'all',
              label: ports.length === 2 ? 'Two paths' : `${ports.length} paths`,
              consequence: 'Needs a network and a port for each. If one fails, I/O continues over another.',
            },
          ]}
        />
      )}
    </BuildStepDialog>
  );
}
