/** The category Cluster Configuration, which R2 added for existing clusters. */
import type { NetworkRole, VolumeAccess } from '../../../domain/records/hardware.ts';
import { can } from '../../../domain/versions/versions.ts';
import { quorum } from './quorum.ts';
import {
  failed,
  listedNames,
  checkResult,
  verb,
  warning,
  type Host,
  type ValidationChecks,
  type ValidationContext,
} from './context.ts';

const ROLES: Record<NetworkRole, string> = {
  0: 'not used by the cluster',
  1: 'cluster communication only',
  3: 'cluster communication and clients',
};

const groupsOf = (
  { world, cluster }: ValidationContext,
  ...kinds: ValidationContext['world']['groups'][string]['kind'][]
) => cluster.groups.map((id) => world.groups[id]).filter(({ kind }) => kinds.includes(kind));

const resourcesOf = ({ world, cluster }: ValidationContext) =>
  cluster.groups.flatMap((group) => world.groups[group].resources.map((id) => world.resources[id]));

const ownerOf = (
  { world }: ValidationContext,
  { owner }: ValidationContext['world']['groups'][string],
): string => (owner === null ? 'has no owner' : `is on ${world.nodes[owner].name}`);

const resourceStatus = (context: ValidationContext) => {
  const resources = resourcesOf(context);
  const of = (state: string) => resources.filter((resource) => resource.state === state);
  const [broken, offline] = [of('Failed'), of('Offline')];
  return checkResult('Every resource is Online or changing state.', [
    ...(broken.length > 0
      ? [
          failed(
            broken,
            `${listedNames(broken)} ${verb(broken, 'has', 'have')} failed.`,
            `Find the cause under Events and correct it, then bring the ${verb(broken, 'resource', 'resources')} online.`,
          ),
        ]
      : []),
    ...(offline.length > 0
      ? [
          warning(
            offline,
            `${listedNames(offline)} ${verb(offline, 'is', 'are')} Offline.`,
            `Bring ${verb(offline, 'it', 'them')} online, unless you took ${verb(offline, 'it', 'them')} offline on purpose.`,
          ),
        ]
      : []),
  ]);
};

const reaching = (hosts: readonly Host[], lun: string, how: VolumeAccess['how']): string => {
  if (how === 'waiting') return `I/O from ${listedNames(hosts)} to ${lun} is paused.`;
  if (how === 'lost') return `${listedNames(hosts)} ${verb(hosts, 'has', 'have')} lost access to ${lun}.`;
  return `${listedNames(hosts)} ${verb(hosts, 'has', 'have')} no direct path to ${lun}: I/O is redirected over the network through another node.`;
};

const volumes = ({ world, cluster }: ValidationContext) => {
  const shared = cluster.volumes.map((id) => world.luns[id]);
  const findings = shared.flatMap((lun) => {
    const indirect = lun.access.filter(({ how }) => how !== 'direct');
    return [...Map.groupBy(indirect, ({ how }) => how)].map(([how, some]) => {
      const hosts = some.map(({ host }) => world.hosts[host]);
      return warning(
        [...hosts, lun],
        reaching(hosts, lun.name, how),
        `Check the storage paths of ${listedNames(hosts)}, and make sure that the LUN is presented to ${verb(hosts, 'this node', 'these nodes')}.`,
      );
    });
  });
  return checkResult(
    shared.length === 0
      ? 'The cluster has no shared volumes.'
      : 'All nodes have direct access to all shared volumes.',
    findings,
  );
};

export const clusterConfiguration: ValidationChecks<'Cluster Configuration'> = {
  'List Cluster Core Groups': (context) =>
    checkResult(
      `${groupsOf(context, 'core', 'storage')
        .map((group) => `${group.name} ${ownerOf(context, group)}`)
        .join(', ')}.`,
    ),
  'List Cluster Network Information': ({ world, cluster }) =>
    checkResult(
      cluster.networks.length === 0
        ? 'The datacenter file does not define any networks.'
        : `${cluster.networks.map((id) => `${world.networks[id].name}: ${ROLES[world.networks[id].role]}`).join('; ')}.`,
    ),
  'List Cluster Resources': (context) => {
    const states = Map.groupBy(resourcesOf(context), ({ state }) => state);
    return checkResult(`${[...states].map(([state, some]) => `${some.length} ${state}`).join(', ')}.`);
  },
  'List Cluster Volumes': (context) => {
    const groups = groupsOf(context, 'csv');
    return checkResult(
      groups.length === 0
        ? 'The cluster has no Cluster Shared Volumes.'
        : `${groups.map((group) => `${group.name} ${ownerOf(context, group)}`).join(', ')}.`,
    );
  },
  'List Clustered Services and Applications': (context) =>
    checkResult(
      `${can(context.cluster.os, 'roles') ? 'Roles' : 'Services and applications'} with virtual machines: ${groupsOf(context, 'vm').length}.`,
    ),
  'Validate Quorum Configuration': quorum,
  'Validate Resource Status': resourceStatus,
  'Validate Volume Consistency': volumes,
};
