/** The cmdlets for Cluster Shared Volumes. */
import { OS_NAMES } from '../../simulation/domain/versions/cluster-os.ts';
import { can, versionWith } from '../../simulation/domain/versions/versions.ts';
import { cmdlet } from '../connection/definitions.ts';
import { NotSimulated } from '../language/errors.ts';
import { changeEach } from './acting.ts';
import { actOnGroup } from './groups.ts';
import { currentRecord, itemById, MODULE, type ClusterCall, type ClusterObject } from './items.ts';
import { Cluster, Force, name, namesParameter, Node, piped, Wait } from './parameters.ts';
import { clustersIn } from './scope.ts';
import { hostOfNodeName, selectItems, targets, type ItemSelection } from './select.ts';
import { RESOURCES_AND_VOLUMES, VOLUMES } from './sources.ts';
import { lunOf, VOLUME, VOLUME_ACCESS } from './types/volume.ts';

const ON_VOLUMES = {
  Name: namesParameter('resources'),
  Cluster,
  InputObject: { ...piped('nodes'), accepts: [VOLUME, 'nodes', 'clusters'] },
};

/** Warns that a cluster's version is too old to have shared volumes. */
const warnOfVersion = async (call: ClusterCall, args: ItemSelection): Promise<void> => {
  const clusters = await clustersIn(call, args);
  if (clusters.length === 1 && !can(clusters[0].os, 'sharedVolumes'))
    await call.warning(`Cluster Shared Volumes came with ${OS_NAMES[versionWith('sharedVolumes')]}.`);
};

const get = cmdlet({
  name: 'Get-ClusterSharedVolume',
  module: MODULE,
  summary: 'Gets the Cluster Shared Volumes of a cluster, or those that a node coordinates.',
  example: '(Get-ClusterSharedVolume).SharedVolumeInfo.Partition',
  parameters: ON_VOLUMES,
  outputs: [VOLUME],
  run: async (args, call) => {
    const volumes = await selectItems(call, VOLUMES, args);
    await warnOfVersion(call, args);
    return volumes.map((item) => VOLUME.of(item));
  },
});

const getState = cmdlet({
  name: 'Get-ClusterSharedVolumeState',
  module: MODULE,
  summary: 'Shows for each node whether its access to a Cluster Shared Volume is direct or redirected.',
  example: 'Get-ClusterSharedVolumeState | Format-Table Name, Node, StateInfo',
  parameters: { ...ON_VOLUMES, Node: { type: 'string', list: true, completes: 'nodes' } },
  outputs: [VOLUME_ACCESS],
  run: async (args, call) => {
    const c = call.context;
    await warnOfVersion(call, args);
    for (const volume of await selectItems(call, VOLUMES, args)) {
      const [lun, hosts] = [await lunOf(c, volume), await c.table('hosts')];
      const wanted =
        args.Node && (await Promise.all(args.Node.map((node) => hostOfNodeName(c, volume.of, node))));
      for (const { host, how } of lun.access.filter((it) => wanted?.includes(it.host) ?? true))
        await call.write(VOLUME_ACCESS.of({ volume, lun, how, node: hosts.get(host)!.name }));
    }
  },
});

const move = cmdlet({
  name: 'Move-ClusterSharedVolume',
  module: MODULE,
  summary: 'Makes another node the coordinator of a Cluster Shared Volume.',
  example: "Move-ClusterSharedVolume 'Disk Volume1' -Node HVNODE02",
  parameters: {
    Name: name('resources'),
    Node,
    Wait,
    Cluster,
    InputObject: { ...piped(), accepts: [VOLUME, 'clusters'] },
  },
  changes: true,
  outputs: [VOLUME],
  run: async (args, call) => {
    await warnOfVersion(call, args);
    await changeEach(call, await targets(call, VOLUMES, args), async (item) => {
      const { group } = await currentRecord(call.context, item);
      await actOnGroup(call, 'moveGroup', await itemById(call.context, item.of, 'groups', group), args);
      await call.write(VOLUME.of(item));
    });
  },
});

const setMaintenance = async (
  call: ClusterCall,
  item: ClusterObject<'resources'>,
  isOn: boolean,
): Promise<void> => {
  const c = call.context;
  const lun = (await currentRecord(c, item)).lun === null ? null : await lunOf(c, item);
  if (lun?.kind !== 'csv')
    throw new NotSimulated(
      `Maintenance of ${item.name} is not simulated, only that of a Cluster Shared Volume.`,
    );
  await c.run(isOn ? 'startVolumeMaintenance' : 'stopVolumeMaintenance', { lun: lun.id });
  await call.write(VOLUME.of(item));
};

const maintaining = (isOn: boolean) => async (args: ItemSelection, call: ClusterCall) =>
  changeEach(call, await targets(call, RESOURCES_AND_VOLUMES, args), (item) =>
    setMaintenance(call, item, isOn),
  );

const ON_RESOURCE = { Name: name('resources'), Cluster, InputObject: piped('resources') };

const suspend = cmdlet({
  name: 'Suspend-ClusterResource',
  module: MODULE,
  summary: 'Turns on maintenance for a Cluster Shared Volume, which takes its virtual machines Offline.',
  example: "Get-ClusterSharedVolume 'Disk Volume1' | Suspend-ClusterResource",
  parameters: { ...ON_RESOURCE, Force },
  changes: true,
  outputs: [VOLUME],
  run: maintaining(true),
});

const resume = cmdlet({
  name: 'Resume-ClusterResource',
  module: MODULE,
  summary: 'Turns off maintenance for a Cluster Shared Volume.',
  example: "Get-ClusterSharedVolume 'Disk Volume1' | Resume-ClusterResource",
  parameters: ON_RESOURCE,
  changes: true,
  outputs: [VOLUME],
  run: maintaining(false),
});

export const VOLUME_CMDLETS = [get, getState, move, suspend, resume];
