/** The table of clusters. A cluster begins and ends with the hosts that name it. */
import { MODEL_NAMES, modelsOf } from '../../../../simulation/domain/clusters/quorum.ts';
import { lunPathsOf } from '../../../../simulation/domain/new-datacenter/mount-points.ts';
import { hasVolumes, type Volumes } from '../../../../simulation/domain/new-datacenter/values.ts';
import type { ScenarioCluster, ScenarioVm } from '../../../../simulation/domain/scenario.ts';
import { DEFAULT_OS } from '../../../../simulation/domain/versions/cluster-os.ts';
import { switchesOf, withSwitches } from '../../../../simulation/domain/setup/switches.ts';
import { count } from '../draft/amounts.ts';
import { choiceField, marked, numberField } from '../draft/fields.ts';
import { setQuorum } from '../draft/hosts.ts';
import { unstore } from '../draft/machines.ts';
import { nameColumn } from '../draft/names.ts';
import { removeUnusedVolumes, storageOf, volumeKindOf } from '../draft/storage.ts';
import type { Column, Table } from '../draft/table.ts';
import { confirm, type Workspace } from '../draft/workspace.ts';

const quorum: Column<ScenarioCluster> = {
  id: 'quorumModel',
  title: 'Quorum',
  kind: 'choice',
  width: 220,
  fileFields: ['witness', 'share'],
  field: (cluster, workspace) =>
    marked(
      cluster,
      'quorumModel',
      choiceField(
        MODEL_NAMES[cluster.quorumModel],
        () => modelsOf(cluster.os ?? DEFAULT_OS).map((it) => [it, MODEL_NAMES[it]] as const),
        (model) => setQuorum(workspace, cluster, model),
      ),
    ),
};

const VOLUMES: Record<Volumes, string> = {
  csv: 'Cluster Shared Volumes',
  luns: 'One LUN for each machine',
  'mount-points': 'LUNs with drive letters',
  'cluster-file-system': 'Cluster file system',
  smb: 'SMB shares',
};

/** Beyond the last letter, a LUN is mounted on that of another machine of its host, and the two then stay together. */
const giveLetters = (workspace: Workspace, cluster: ScenarioCluster, vms: readonly ScenarioVm[]): void => {
  const luns = new Map(storageOf(workspace, cluster)!.luns.map((lun) => [lun.name, lun]));
  const machines = vms.map(({ on, antiAffinity }) => ({
    on: cluster.nodes.indexOf(on),
    apart: antiAffinity.at(0),
  }));
  const paths = lunPathsOf(
    machines,
    vms.map((vm) => vm.luns[0]),
    luns.get(cluster.witness ?? '')?.letter ?? 'W',
  );
  for (const [i, vm] of vms.entries()) Object.assign(luns.get(vm.luns[0])!, paths[i]);
  if (paths.some(({ mountedUnder }) => mountedUnder)) for (const vm of vms) confirm(vm, 'on');
};

const setVolumes = (workspace: Workspace, cluster: ScenarioCluster, volumes: Volumes): void => {
  const vms = workspace.scenario.vms.filter(
    (it) => cluster.nodes.includes(it.on) && it.highlyAvailable !== false,
  );
  const former = new Set(vms.flatMap(({ luns }) => luns));
  for (const vm of vms) unstore(workspace, vm);
  removeUnusedVolumes(workspace, former);
  workspace.volumeKinds.set(cluster, volumes === 'luns' || volumes === 'mount-points' ? 'plain' : volumes);
  if (volumes === 'mount-points' && vms.length > 0)
    workspace.afterwards.push(() => giveLetters(workspace, cluster, vms));
};

const volumes: Column<ScenarioCluster> = {
  id: 'volumes',
  title: 'Volumes',
  kind: 'choice',
  width: 200,
  field: (cluster, workspace) => {
    const array = storageOf(workspace, cluster);
    const kind = volumeKindOf(workspace, cluster);
    const hasLetters = array?.luns.some(({ name, letter }) => letter && name !== cluster.witness);
    const text = VOLUMES[kind === 'plain' || kind === 'vmfs' ? (hasLetters ? 'mount-points' : 'luns') : kind];
    const choices = () =>
      (Object.entries(VOLUMES) as [Volumes, string][]).filter(([it]) =>
        hasVolumes(cluster.os ?? DEFAULT_OS, it),
      );
    return array?.pool
      ? { text }
      : marked(
          cluster,
          'volumes',
          choiceField(text, choices, (chosen) => setVolumes(workspace, cluster, chosen)),
        );
  },
};

const switches: Column<ScenarioCluster> = {
  id: 'switches',
  title: 'Switches',
  hint: 'The network switches through which users reach the machines.',
  kind: 'number',
  width: 70,
  field: (cluster, { scenario }) => {
    const present = switchesOf(scenario, cluster.nodes);
    if (present === 0) return null;
    return marked(
      cluster,
      'switches',
      numberField(present, count(1, 2), (wanted) => {
        const { hosts, networks } = withSwitches(scenario, cluster.nodes, wanted === 1 ? 1 : 2);
        Object.assign(scenario, { hosts, networks });
      }),
    );
  },
};

const COLUMNS = [
  nameColumn<ScenarioCluster>('cluster', { title: 'Cluster', width: 130 }),
  quorum,
  volumes,
  switches,
];

export const CLUSTERS: Table<ScenarioCluster> = {
  id: 'clusters',
  title: 'Clusters',
  subject: 'cluster',
  fileLists: ['clusters'],
  rows: ({ scenario }) => scenario.clusters,
  nameOf: ({ name }) => name,
  columns: () => COLUMNS,
};
