/**
 * The build step that creates the first virtual machine. The user chooses where its files go, which determines whether
 * it can fail over.
 */
import { useState } from 'react';
import { GUESTS_OF } from '../../../../simulation/domain/new-datacenter/offers.ts';
import { can } from '../../../../simulation/domain/versions/versions.ts';
import { dataLuns } from '../../../view-models/advice/build-steps.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { useTables } from '../../../store/use-tables.ts';
import { Decision, type DecisionOption } from '../../../ui/controls/decision.tsx';
import { BuildStepDialog, type BuildStepAction, type BuildStepProps } from './step-dialog.tsx';

type Home = 'shared' | 'clustered' | 'local';

const NAME = 'VM-WEB01';

const partsOf = (tables: Tables) => {
  const [cluster] = tables.clusters.values();
  const nodes = [...tables.hosts.values()].filter((host) => host.cluster === cluster.id);
  const guest = GUESTS_OF[cluster.os]?.server;
  const template = [...tables.library.values()].find(
    ({ kind, system }) => kind === 'template' && (guest === undefined || system!.guest === guest),
  );
  const host = nodes.find(({ power }) => power.kind === 'on') ?? nodes[0];
  return { cluster, host, lun: dataLuns(tables)[0], source: template?.id ?? null };
};

type Parts = ReturnType<typeof partsOf>;

const optionsOf = ({ cluster, host, lun }: Parts): DecisionOption<Home>[] => {
  const shared: DecisionOption<Home> = {
    value: 'shared',
    label: 'On a Cluster Shared Volume',
    consequence: `All nodes use ${lun.name} at once. It holds many machines, and each fails over alone.`,
  };
  const others: DecisionOption<Home>[] = [
    {
      value: 'clustered',
      label: 'On a cluster disk of its own',
      consequence: `${lun.name} fails over with the machine. The next machine needs another LUN.`,
    },
    {
      value: 'local',
      label: `On a disk of ${host.name}`,
      consequence: `Only ${host.name} mounts ${lun.name}. The machine stays down with its host.`,
    },
  ];
  if (lun.kind === 'csv') return [shared];
  return can(cluster.os, 'sharedVolumes') ? [shared, ...others] : others;
};

/** Only a shared volume is presented first. The job that creates the machine presents any other LUN. */
const actionsFor = ({ cluster, host, lun, source }: Parts, home: Home): BuildStepAction[] => {
  const fromSource = { hardwareProfile: null, guestProfile: null, guest: null, app: null };
  const sizes = { ramMB: null, vcpus: null, diskMB: null, diskType: null };
  const place = { host: host.id, lun: lun.id, newLun: null, highlyAvailable: home !== 'local' };
  const create: BuildStepAction = {
    name: 'createVm',
    args: { name: NAME, source, ...fromSource, ...sizes, ...place, start: true },
  };
  return home === 'shared' && lun.kind !== 'csv'
    ? [{ name: 'presentLun', args: { lun: lun.id, cluster: cluster.id, host: null, kind: 'csv' } }, create]
    : [create];
};

export function MachineStep({ onClose }: BuildStepProps) {
  const tables = useTables();
  // Computed once, because the first action changes the LUN and would change the options.
  const [parts] = useState(() => partsOf(tables));
  const [home, setHome] = useState<Home | null>(null);
  return (
    <BuildStepDialog
      step="machine"
      description={`${NAME} is created on ${parts.host.name}, and started.`}
      button={`Create ${NAME}`}
      orders={home ? actionsFor(parts, home) : 'Choose where the files go.'}
      onClose={onClose}
    >
      <Decision legend="Where its files go" options={optionsOf(parts)} value={home} onChange={setHome} />
    </BuildStepDialog>
  );
}
