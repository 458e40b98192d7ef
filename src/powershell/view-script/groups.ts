/** Scripts for groups, their resources and the quorum. Source: TechNet, "Cluster group". */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { GroupId } from '../../simulation/domain/ids.ts';
import { configureGroup, configureResource } from './group-settings.ts';
import { inCluster } from './in-cluster.ts';
import { bringWitnessOnline, changeQuorum } from './quorum.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { noScriptForRemoved, nameOrId, type WriteScript, type ScriptWriter } from './script.ts';

/** The group cmdlets do not find the group of a Cluster Shared Volume, so its disk is addressed instead. */
const onGroup =
  (option: string, verb: string): WriteScript<{ group: GroupId }> =>
  (context, { group }) => {
    const known = context.tables.groups.get(group);
    if (!known) return noScriptForRemoved('service or application');
    const disk = nameOrId(context.tables.resources, known.resources[0]);
    return inCluster(context, known.cluster, {
      exe: [`group ${atPrompt(known.name)} ${option}`],
      cmdlets: (at) => [
        known.kind === 'csv'
          ? `Get-ClusterSharedVolume -Name ${quoted(disk)} ${at} | ${verb}-ClusterResource`
          : `${verb}-ClusterGroup -Name ${quoted(known.name)} ${at}`,
      ],
    });
  };

/** A Cluster Shared Volume is moved with its own cmdlet, which takes the name of the disk. */
const moveGroup: ScriptWriter<'moveGroup'> = (context, { group, to }) => {
  const { tables } = context;
  const known = tables.groups.get(group);
  if (!known) return noScriptForRemoved('service or application');
  const node = to === null ? null : nameOrId(tables.hosts, to);
  const [disk] = known.resources;
  const what =
    known.kind === 'csv'
      ? `Move-ClusterSharedVolume -Name ${quoted(nameOrId(tables.resources, disk))}`
      : `Move-ClusterGroup -Name ${quoted(known.name)}`;
  return inCluster(context, known.cluster, {
    exe: [`group ${atPrompt(known.name)} /moveto${node === null ? '' : `:${atPrompt(node)}`}`],
    cmdlets: (at) => [`${what}${node === null ? '' : ` -Node ${quoted(node)}`} ${at}`],
  });
};

export const GROUP_SCRIPTS = {
  moveGroup,
  offlineGroup: onGroup('/offline', 'Stop'),
  onlineGroup: onGroup('/online', 'Start'),
  configureGroup,
  configureResource,
  changeQuorum,
  bringWitnessOnline,
} satisfies { [N in CommandName]?: ScriptWriter<N> };
